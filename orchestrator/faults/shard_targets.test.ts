import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { serveRelease } from '../../tools/testing/release_server.ts';
import { leaderSeries } from '../members/bridge/leaders.ts';
import { rivalsIn } from '../model/shards.ts';
import { shardTargets } from './shard_targets.ts';

const SHARDS: Record<string, string>[] = [
  { a: 'leader', b: 'follower' },
  { b: 'leader', a: 'follower' },
  { a: 'follower', c: 'follower' },
  { c: 'leader' },
];
const mapOf = (all = SHARDS) => ({
  nodes: all.map((shards) => ({ role: 'leader', hasRole: true, calls: [], shards })),
});

test.each([
  ['leader', 'b', ['1']],
  ['leader', 'ab', ['0', '1']],
  // Node 1 follows in shard a, but leads shard b.
  ['follower', 'ab', ['2']],
  ['followers', 'a', ['1,2']],
  ['any', 'c', ['2', '3']],
])('%s of the shards %s', async (target, shards, expected) => {
  const used = Object.fromEntries([...shards].map((shard) => [shard, 1]));
  const map = JSON.stringify({ ...mapOf(), hasShardOf: true, used });
  await using bridge = await serveRelease(new Map([['shards', Buffer.from(map)]]));
  const nodes = SHARDS.map((_, index) => ({ index, state: 'running' as const, bridgeUrl: bridge.url }));
  const chosen = await Promise.all(
    Array.from({ length: 30 }, (_, seed) => shardTargets(target, nodes, new Prng(seed))),
  );
  expect([...new Set(chosen.map((each) => each!.map(({ index }) => index).join()))].sort()).toEqual(expected);
});

test('only the leaders of one shard are rivals', () => {
  expect(rivalsIn(mapOf(), [0, 1, 3])).toBeUndefined();
  expect(rivalsIn(mapOf([...SHARDS, { b: 'leader' }]), [0, 1, 3, 4])).toEqual({ rivals: [1, 4], shard: 'b' });
});

test('the metric of leaders has a series for each shard of a node, which is 0 while the node is silent', () => {
  expect(leaderSeries({ roles: ['leader', null, 'leader'], shards: [SHARDS[0]!, SHARDS[3]!, null] })).toEqual([
    { index: 0, shard: 'a', leads: true },
    { index: 0, shard: 'b', leads: false },
    { index: 1, shard: 'c', leads: false },
  ]);
});
