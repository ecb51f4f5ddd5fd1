import { expect, jest, test } from '@jest/globals';
import type { ClusterNode } from '../../members/types.ts';
import { howToSeeCalls } from '../../programs/call_watcher/permissions.ts';
import { arm, describeMiss } from './points.ts';

const NOTHING = { matched: 0, sinceMs: 0, calls: [], outside: 0, hidden: 0, isStopped: false };
const SYNCS = { call: 'fsync', file: 'wal/*', count: 90 } as const;

test.each([
  [
    {},
    'no rename of snap/* within 5.0 s, nor any other call on its data: raise `within`, and make sure that the load writes',
  ],
  [
    { matched: 2, calls: [SYNCS, { call: 'rename', file: 'snap/*.db', count: 2 } as const] },
    '2 calls to rename of snap/*, and `nth` is 3, within 5.0 s. Its calls were rename of snap/*.db (2) and fsync of wal/* (90): name',
  ],
  [{ outside: 7 }, "It made 7 calls on other files: a node's data must be in `node.dataDirectory`"],
  [{ hidden: 1, calls: [SYNCS] }, `Gameday had no permission to see the files of 1 call: ${howToSeeCalls()}`],
])('a point that is missed after %j says why', (seen, text) => {
  const point = { call: 'rename', file: 'snap/*', nth: 3 } as const;
  expect(describeMiss({ name: 'node 1' }, point, { ...NOTHING, ...seen }, 5000)).toContain(text);
});

test.each([
  ['running', 1],
  ['paused', 0],
  ['stopped', 0],
])('a node that is held at a point and is %s is resumed %i times when that is disarmed', async (state, times) => {
  const resume = jest.fn();
  const watcher = { arm: async () => ({ disarm: async () => ({ ...NOTHING, isStopped: true }) }) };
  const point = await arm({ state, resume, calls: { watcher } } as unknown as ClusterNode, { call: 'fsync' });
  await Promise.all([point.disarm(), point.disarm()]);
  expect(resume).toHaveBeenCalledTimes(times);
});
