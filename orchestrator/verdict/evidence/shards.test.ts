import { expect, test } from '@jest/globals';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import type { ShardMap } from '../../model/shards.ts';
import { shardFindings } from './shards.ts';

const holder = (shard: string, to?: number) => ({
  role: 'leader',
  hasRole: true,
  calls: [],
  shards: { [shard]: 'leader' },
  held: { [shard]: { from: 0, to } },
});
const ROUTER = { role: 'router', hasRole: true, calls: [] };
/** Node 2 gave shard a away before the fault. */
const KNOWN: ShardMap = {
  routes: false,
  hasShardOf: true,
  nodes: [holder('a'), holder('b'), holder('a', 500), ROUTER],
  used: { a: { from: 100, to: 9000, calls: 50 } },
  troubles: [],
};
const BLIND: ShardMap = { ...KNOWN, routes: true, hasShardOf: false, used: {} };

function judged(shards: ShardMap, injections: Partial<FaultRecord>[], ownKeys?: Record<string, number>) {
  const plan = { name: 'hit', kind: 'kill', target: 'any' };
  const faults = injections.map((each) => ({ ...plan, injectedAt: 1000, healedAt: 2000, ...each }));
  const record = { shards, scenario: { faults: [plan] }, faults, checkers: { ownKeys } } as unknown as RunRecord;
  return shardFindings(record).map(({ result }) => result);
}

test.each<[string, Partial<FaultRecord>[], string[]]>([
  ['a holder of the data', [{ node: 0 }], ['pass']],
  ['another shard', [{ node: 1 }], ['inconclusive']],
  ['a former holder', [{ node: 2 }], ['inconclusive']],
  ['one injection of several', [{ node: 1 }, { node: 0 }, { node: 1 }], ['pass']],
  ['the smaller side of a partition', [{ groups: [[0, 2, 3], [1]] }], ['inconclusive']],
  ['a router', [{ node: 3 }], []],
  ['a server', [{}], []],
])('a fault on %s', (_, injections, results) => {
  expect(judged(KNOWN, injections)).toEqual(results);
});

test("without shardOf, a node's own keys tell, or else the calls that failed", () => {
  const troubled = { ...BLIND, troubles: [{ from: 1500, to: 1600 }] };
  expect(judged(BLIND, [{ node: 0 }])).toEqual(['inconclusive']);
  expect(judged({ ...BLIND, troubles: [{ from: 100, to: 200 }] }, [{ node: 0 }])).toEqual(['inconclusive']);
  expect(judged(troubled, [{ node: 0 }])).toEqual(['pass']);
  expect(judged(BLIND, [{ node: 0 }], { 0: 7 })).toEqual(['pass']);
  expect(judged(troubled, [{ node: 0 }], { 0: 0 })).toEqual(['inconclusive']);
});

test('without shardOf, a fault on a controller or a backing server needs no failed call', () => {
  expect(judged(BLIND, [{ node: 4 }])).toEqual([]);
});
