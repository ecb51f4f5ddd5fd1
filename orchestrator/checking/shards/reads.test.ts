import { describe, expect, test } from '@jest/globals';
import { historyOf } from '../../../checkers/history/history.ts';
import type { FinalState } from '../final_reads.ts';
import { convergenceTerms } from '../replicas/terms.ts';
import { Layout } from './layout.ts';
import { assertNowhereElse } from './lost_keys.ts';
import { readRoutedEntries } from './routed_entries.ts';
import { logsLookSharded, ofUndeclaredShards } from './undeclared.ts';

/** The keys a to f were acknowledged in this order. */
const history = historyOf(
  [...'abcdef'].map((key, at) => ({
    process: 1,
    operation: 'create',
    key,
    value: '1',
    start: 10 * at,
    end: 10 * at + 1,
    outcome: 'ok',
    node: 0,
  })),
);
const nodesOf = (held: readonly unknown[]) =>
  held.map((_, index) => ({ index, url: String(index), isReady: async () => true }));
const keysOf = (states: readonly { entries: ReadonlyMap<string, string> }[]) =>
  states.map(({ entries }) => [...entries.keys()].sort().join(''));

describe('without `shardOf` and `routes`', () => {
  function judged(held: string) {
    const states = held
      .split(' ')
      .map(
        (keys, node): FinalState => ({ node, start: 0, end: 1, entries: new Map([...keys].map((key) => [key, '1'])) }),
      );
    const checkers = { model: 'set', async *readAll() {} } as const;
    return ofUndeclaredShards({ checkers, history, nodes: nodesOf(states) }, states, states);
  }

  test.each(['ace bdf', 'ace ace bdf bdf', 'abde bcef acdf'])('nodes with %s look sharded', (held) => {
    expect(() => judged(held)).toThrow(/looks sharded.*`shardOf`.*`routes: true`/);
  });

  test.each([
    ['two leaders', 'abce abdf'],
    ['a node that was wiped', 'abcdef def'],
    ['a node that is empty', 'abcdef '],
    ['one node with the early writes and one with the late ones', 'abc def'],
  ])('replicas do not: %s', (_, held) => {
    expect(judged(held)).toBeUndefined();
  });

  test('a write that no node has is lost all the same', () => {
    expect(keysOf(judged('ae bdf')!.states!)).toEqual(['abdef']);
  });

  test('logs look sharded if no node has them all', () => {
    const logs = (...sizes: number[][]) => sizes.map((copies) => copies.map((size, node) => ({ node, size })));
    expect(logsLookSharded(logs([5, 0], [0, 7]))).toBe(true);
    expect(logsLookSharded(logs([5, 0], [7, 0]))).toBe(false);
    expect(logsLookSharded(logs([5, 5], [0, 0]))).toBe(false);
  });
});

describe('with `routes` alone', () => {
  /** Each word is a node's role and its keys, or `!` if it cannot be read. */
  function read(text: string) {
    const nodes = text.split(' ').map((word) => word.split(':') as [string, string]);
    async function* readAll(url: string) {
      if (nodes[Number(url)]![1] === '!') throw new Error('LOADING');
      for (const key of nodes[Number(url)]![1]) yield { key, value: '1' };
    }
    const times = { equalWithinMs: 20, quietMs: 5, pollMs: 1, signal: new AbortController().signal };
    const reading = {
      checkers: { model: 'set', readAll },
      known: 6,
      select: (entries: FinalState['entries']) => entries,
    } as const;
    return readRoutedEntries({
      ...times,
      ...reading,
      history,
      nodes: nodesOf(nodes),
      readable: nodes.length,
      roles: async () => nodes.map(([role]) => role),
    });
  }

  test.each([
    ['leader:ace follower:ac leader:bdf', 'abcdef'],
    ['leader:ac follower:ac leader:bdf', 'abcdf'],
    ['leader:abcdf leader:abcdf leader:!', 'abcdf'],
  ])('%s holds %s', async (nodes, keys) => {
    expect(keysOf((await read(nodes)).states!)).toEqual([keys]);
  });

  test('a node without keys is said to have had none only if no write is missing', async () => {
    expect((await read('leader:abcdef leader:')).ownKeys).toEqual({ 0: 6, 1: 0 });
    expect((await read('leader:ace leader:')).ownKeys).toEqual({ 0: 3 });
  });

  test.each([
    ['leader:ace leader:!', '1 node could not be read and may hold them'],
    ['leader:ace follower:bdf', 'node 1 has 3 keys that no leader has'],
    ['leader:ace leader:ac leader:bdf', 'node 0 and node 1 share keys but differ'],
  ])('%s has no result', async (nodes, why) => {
    await expect(read(nodes)).rejects.toThrow(why);
  });
});

test.each([
  ['have left the cluster', 2, undefined],
  ['are dead members', 4, 'only 2 of 4 nodes answer'],
])('the replicas of a shard, two of which %s', (_, memberCount, excuse) => {
  const holder = { role: 'leader', hasRole: true, calls: [], shards: { a: 'leader' } };
  const map = { routes: false, hasShardOf: true, nodes: Array(4).fill(holder), used: {}, troubles: [] };
  const cluster = { nodes: nodesOf([0, 1]), memberCount };
  const terms = convergenceTerms({ ...cluster, claims: {}, equalWithinMs: 0 });
  const layout = new Layout(map, { ...cluster, terms, signal: new AbortController().signal });
  expect(layout.shard('a').terms.excuse([0, 1], [0])).toBe(excuse);
});

test('a write that only a former holder of its shard has is lost, and one at a stranger shows a wrong `shardOf`', async () => {
  const strays = (held: object) => {
    const layout = { map: { nodes: [{ shards: {}, held }] }, offering: () => nodesOf([0]), shardOf: () => 'x' };
    async function* readAll() {
      yield { key: 'a', value: '1' };
    }
    const reading = { checkers: { model: 'set', readAll }, known: 6, select: (entries: unknown) => entries };
    const options = { ...reading, history, signal: new AbortController().signal };
    return assertNowhereElse(options as never, layout as never, ['a']);
  };
  await expect(strays({ x: { from: 0, to: 5 } })).resolves.toBeUndefined();
  await expect(strays({ y: { from: 0 } })).rejects.toThrow('correct `shardOf`');
});

test('a deleted entry that has come back is a loss, although the nodes of other shards lack it', async () => {
  const write = { process: 1, key: 'a', outcome: 'ok', node: 0 } as const;
  const deleted = historyOf([
    { ...write, operation: 'create', value: '1', start: 0, end: 1 },
    { ...write, operation: 'clear', value: null, start: 2, end: 3 },
  ]);
  async function* readAll(url: string) {
    if (url === '1') yield { key: 'a', value: '1' };
  }
  const reading = { checkers: { model: 'set', readAll }, known: 1, select: (entries: unknown) => entries };
  const options = { ...reading, history: deleted, equalWithinMs: 0, signal: new AbortController().signal };
  const layout = { map: { nodes: [{ held: { y: {} } }] }, offering: () => nodesOf([0]), shardOf: () => 'x' };
  await expect(assertNowhereElse(options as never, layout as never, ['a'])).resolves.toBeUndefined();
  const routed = { ...options, nodes: nodesOf([0, 1]), readable: 2, roles: async () => ['follower', 'leader'] };
  expect(keysOf((await readRoutedEntries(routed as never)).states!)).toEqual(['a']);
});
