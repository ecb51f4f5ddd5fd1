import { beforeEach, describe, expect, test } from '@jest/globals';
import { Chain } from './chain.ts';
import { Conflicts } from './conflicts.ts';
import { Graph } from './graph.ts';
import { LIMITS } from './limits.ts';
import { report, transaction, vertex } from './testing/content.ts';
import type { Vertex } from './types.ts';

let chain: Chain;
let conflicts: Conflicts;
let graph: Graph;
const ids = (vertices: readonly Vertex[]) => vertices.map(({ id }) => id);

beforeEach(() => {
  chain = new Chain(LIMITS);
  conflicts = new Conflicts(LIMITS);
  graph = new Graph(LIMITS, chain, conflicts);
});

describe('Graph', () => {
  test('a vertex waits for its parents, however far below they are', () => {
    const third = vertex('3', [transaction('c', 'z', 0)], ['2']);
    expect(ids(graph.add(third))).toEqual([]);
    expect(ids(graph.add(vertex('2', [transaction('b', 'y', 0)], ['1'])))).toEqual([]);
    expect(graph.missing()).toEqual(['1']);
    expect(graph.isKnown('3')).toBe(false);
    expect(ids(graph.add(vertex('1', [transaction('a', 'x', 0)])))).toEqual(['1', '2', '3']);
    expect([graph.missing(), graph.isKnown('3'), graph.tips()]).toEqual([[], true, ['3']]);
  });

  test('nobody builds on a vertex with a transaction that is not preferred; the others in it and above it are loose', () => {
    graph.add(vertex('1', [transaction('a', 'x', 0)]));
    graph.add(vertex('2', [transaction('rival', 'x', 0), transaction('good', 'y', 0)]));
    graph.add(vertex('3', [transaction('above', 'z', 0)], ['2']));
    expect(graph.tips()).toEqual(['1']);
    expect([...graph.loose().values()]).toEqual([
      { vertex: '2', index: 1 },
      { vertex: '3', index: 0 },
    ]);
    conflicts.restore('rival', false);
    expect(graph.tips()).toEqual(['3']);
    expect(graph.loose().size).toBe(0);
  });

  test('forgets what is settled, and what nobody has decided for too long', () => {
    graph.add(vertex('1', [transaction('a', 'x', 0)]));
    graph.add(vertex('2', [transaction('b', 'y', 0)]));
    chain.spend(transaction('a', 'x', 0));
    conflicts.remove(conflicts.get('a')!);
    for (let height = 1; height <= 8; height++) {
      chain.advance(`${height}`, { contested: [], settled: height === 1 ? ['1'] : [] });
      expect(graph.settle([]).orphans.map(({ id }) => id)).toEqual(height === 7 ? ['b'] : []);
      expect(graph.size).toBe(height < 7 ? 1 : 0);
    }
    expect(conflicts.size).toBe(0);
    // A child of what is void need not wait for it.
    expect(ids(graph.add(vertex('3', [transaction('c', 'z', 0)], ['2'], 7)))).toEqual(['3']);
  });

  test('what an issuer makes beyond all measure is there for those who show it; votes on it count once a checkpoint speaks of it', () => {
    for (let i = 0; i < 2048; i++) graph.add(vertex(`${i}`, [transaction(`of ${i}`, `${i}`, 0)]));
    graph.add(vertex('guest', [transaction('a', 'x', 0)]));
    graph.add({ ...vertex('child', [transaction('b', 'y', 0)], ['guest']), issuer: 1 });
    expect([graph.isKnown('guest'), graph.votes('guest')]).toEqual([true, 0]);
    expect([graph.tips().length, graph.loose().size]).toEqual([2048, 1]);
    chain.advance('1', { contested: [], settled: [] });
    expect(ids(graph.settle([]).attached)).toEqual([]);
    expect(ids(graph.settle([report(0, ['child'])]).attached)).toEqual(['guest']);
    for (const id of conflicts.takeRemembered()) conflicts.stored(id);
    expect([graph.votes('guest'), graph.tips().length, graph.loose().size]).toEqual([1, 2049, 0]);
  });

  test('a guest gets no vote, even for a transaction that is preferred because of another vertex', () => {
    graph = new Graph({ ...LIMITS, verticesVoted: 1 }, chain, conflicts);
    graph.add(vertex('first', [transaction('a', 'x', 0)]));
    graph.add(vertex('guest', [transaction('a', 'x', 0)]));
    expect({ first: graph.votes('first'), guest: graph.votes('guest') }).toEqual({ first: 1, guest: 0 });
  });

  test('after a vertex was left out, a later vertex gets a vote for a known transaction only when that is stored', () => {
    graph.add(vertex('first', [transaction('a', 'x', 0)]));
    chain.advance('1', { contested: [], settled: [] });
    conflicts.leftOut();
    graph.add(vertex('later', [transaction('a', 'x', 0)], [], 1));
    expect(graph.votes('later')).toBe(0);
    expect(conflicts.takeRemembered()).toEqual(['a']);
    conflicts.stored('a');
    expect(graph.votes('later')).toBe(1);
  });

  test('a transaction that is too far ahead waits for the checkpoint that this node has not seen yet', () => {
    graph.add(vertex('1', [transaction('a', 'x', 64)]));
    expect(graph.isAttached('1')).toBe(false);
    chain.spend(transaction('b', 'x', 0));
    chain.advance('1', { contested: [], settled: [] });
    expect(ids(graph.settle([]).attached)).toEqual(['1']);
  });
});
