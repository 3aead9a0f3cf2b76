import { isHexId, type ClusterId, type MemberId } from './ids.ts';
import type { Translated } from './lang.ts';
import type { EpochMicros, Micros } from './time.ts';

/** The kind of a field's value; it determines the units allowed in a condition and how the value is shown. A list contains the only allowed texts. */
export type FieldKind =
  | 'text'
  | 'error'
  | 'errors'
  | 'texts'
  | 'member'
  | 'members'
  | 'flag'
  | 'count'
  | 'duration'
  | 'bytes'
  | 'fraction'
  | 'percent'
  | 'time'
  | 'other'
  | readonly string[];

/** One field of a fact: its kind for rules, its type for the compiler, and a check for facts read from a file that anybody can write. */
export interface Field<Value = unknown> {
  readonly kind: FieldKind;
  readonly holds: (value: unknown) => value is Value;
}

interface OptionalField<Value> extends Field<Value> {
  readonly optional: true;
}

/** The key of a declaration's label, which says what a cited line shows. */
export const label: unique symbol = Symbol('label');

/** The declaration of a fact: its fields, and a label if a built-in rule cites it directly. */
export interface Declaration {
  readonly [name: string]: Field;
  readonly [label]?: Translated;
}

/** Facts by their names, `<subject>.<happened>`. */
export type Declarations = Readonly<Record<string, Declaration>>;

type Names<Fields> = keyof Fields & string;
type OptionalNames<Fields> = { [Name in Names<Fields>]: Fields[Name] extends OptionalField<unknown> ? Name : never }[Names<Fields>];
type Values<Fields, Name extends keyof Fields> = { readonly [Key in Name]: ValueOf<Fields[Key]> };
/** flattens an intersection into one plain type, which editors show more readably */
type Plain<Type> = { [Key in keyof Type]: Type[Key] } & {};

export type ValueOf<Of> = Of extends Field<infer Value> ? Value : never;

/** The type of a fact's data, by its declaration. */
export type DataOf<Fields> =
  Names<Fields> extends never
    ? Record<string, never>
    : Plain<Values<Fields, Exclude<Names<Fields>, OptionalNames<Fields>>> & Partial<Values<Fields, OptionalNames<Fields>>>>;

/** The data of each of several facts. */
export type FactsOf<Declared> = { [Type in keyof Declared]: DataOf<Declared[Type]> };

const isText = (value: unknown): value is string => typeof value === 'string';
const isNumber = (value: unknown): value is number => typeof value === 'number' && Number.isFinite(value);
const isId = <Id extends string>(value: unknown): value is Id => isText(value) && isHexId(value);
const number = (kind: FieldKind): Field<number> => ({ kind, holds: isNumber });

export const text: Field<string> = { kind: 'text', holds: isText };
/** an error message printed by a program; shown as an explanation in sentences */
export const error: Field<string> = { kind: 'error', holds: isText };
export const flag: Field<boolean> = { kind: 'flag', holds: (value) => typeof value === 'boolean' };
export const count = number('count');
export const bytes = number('bytes');
/** from 0 to 1 */
export const fraction = number('fraction');
/** from 0 to 100 */
export const percent = number('percent');
export const duration: Field<Micros> = number('duration');
export const time: Field<EpochMicros> = { kind: 'time', holds: (value): value is EpochMicros => isNumber(value) };
export const member: Field<MemberId> = { kind: 'member', holds: isId<MemberId> };
/** a member's name; used when several facts tell whose id it is */
export const memberName: Field<string> = { kind: 'member', holds: isText };
export const cluster: Field<ClusterId> = { kind: 'text', holds: isId<ClusterId> };

export function oneOf<Word extends string>(...words: readonly Word[]): Field<Word> {
  return { kind: words, holds: (value): value is Word => words.some((word) => word === value) };
}

/** For values that the evidence may not contain. */
export function orNull<Value>(field: Field<Value>): Field<Value | null> {
  return { kind: field.kind, holds: (value): value is Value | null => value === null || field.holds(value) };
}

/** For values that are left out when they do not matter. */
export function optional<Value>(field: Field<Value>): OptionalField<Value> {
  return { ...field, optional: true };
}

export function list<Value>(of: Field<Value>): Field<readonly Value[]> {
  const kind = of.kind === 'member' ? 'members' : of.kind === 'error' ? 'errors' : of.kind === 'texts' ? 'other' : 'texts';
  return { kind, holds: (value): value is readonly Value[] => Array.isArray(value) && value.every(of.holds) };
}

/** Several values grouped into an object. */
export function group<const Fields extends Declaration>(fields: Fields): Field<DataOf<Fields>> {
  return { kind: 'other', holds: (value): value is DataOf<Fields> => hasShape(fields, value) };
}

/** True when all fields are present and valid. */
export function hasShape<Fields extends Declaration>(fields: Fields, data: unknown): data is DataOf<Fields> {
  if (typeof data !== 'object' || data === null) return false;
  return Object.entries<Field>(fields).every(([name, field]) => {
    const value: unknown = Reflect.get(data, name);
    return (value === undefined && 'optional' in field) || field.holds(value);
  });
}
