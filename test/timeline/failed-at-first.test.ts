import { expect, it } from 'vitest';
import { of } from './support/derived-of.ts';
import { Logs } from './support/logs.ts';

/** One endpoint, asked for its health once a minute. */
function answered(...healthy: readonly boolean[]): readonly (readonly string[])[] {
  const log = new Logs(400);
  for (const [i, one] of healthy.entries())
    log.say('cp-1', 'etcdctl', 'endpoint.health', 100 + 60 * i, {
      endpoint: 'https://192.0.2.1:2379',
      healthy: one,
      took: null,
      error: one ? null : 'context deadline exceeded',
    });
  return of(log.history(), 'member.failed-at-first').map(({ data }) => data.endpoints);
}

it('an endpoint failed at first only where it passes its last check', () => {
  expect(answered(false, true)).toEqual([['192.0.2.1:2379']]);
  expect(answered(true, true)).toEqual([]);
  expect(answered(false, true, false)).toEqual([]);
});

it('an endpoint that passes on another machine still fails from the first', () => {
  const log = new Logs(400);
  for (const [i, host] of ['cp-2', 'cp-3'].entries()) {
    log.say('cp-1', 'etcdctl', 'command.given', 100 + 60 * i, { host, program: 'etcdctl', tool: true, operation: null });
    const error = i === 0 ? 'context deadline exceeded' : null;
    log.say('cp-1', 'etcdctl', 'endpoint.health', 101 + 60 * i, { endpoint: 'https://192.0.2.1:2379', healthy: error === null, took: null, error });
  }
  expect(of(log.history(), 'member.fails-from').map(({ data }) => data)).toEqual([{ unreached: ['192.0.2.1:2379'], asker: 'cp-2', other: 'cp-3' }]);
  expect(of(log.history(), 'member.failed-at-first')).toEqual([]);
});
