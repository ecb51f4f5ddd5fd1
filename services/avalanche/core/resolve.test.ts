import { describe, expect, test } from '@jest/globals';
import { Chain } from './chain.ts';
import { LIMITS } from './limits.ts';
import { resolve } from './resolve.ts';
import { report, transaction, vertex } from './testing/content.ts';
import type { Report, Vertex } from './types.ts';

const stakes = [1, 1, 1, 1, 1, 1, 1];
const ids = (transactions: readonly { readonly id: string }[]) => transactions.map(({ id }) => id).sort();

function run(vertices: readonly Vertex[], reports: readonly Report[], chain = new Chain(LIMITS)) {
  const byId = new Map(vertices.map((each) => [each.id, each]));
  const resolution = resolve(reports, chain, stakes, (id) => byId.get(id));
  chain.advance(`checkpoint ${chain.height + 1}`, resolution);
  return {
    final: ids(resolution.final),
    contested: ids(resolution.contested),
    settled: [...resolution.settled].sort(),
  };
}

describe('resolve', () => {
  test('what more than half of the reports show is final, with all that is below their tips', () => {
    const vertices = [
      vertex('v1', [transaction('a', 'x', 0)]),
      vertex('v2', [transaction('b', 'y', 0)], ['v1']),
      vertex('v3', [transaction('c', 'z', 0)]),
    ];
    const reports = [0, 1, 2, 3, 4].map((node) => report(node, node < 3 ? ['v2'] : ['v3']));
    expect(run(vertices, reports)).toEqual({ final: ['a', 'b'], contested: [], settled: ['v1', 'v2'] });
  });

  test('rivals without a majority are contested, and the next checkpoint decides them by stake', () => {
    const vertices = [
      vertex('v1', [transaction('a', 'x', 0)]),
      vertex('v2', [transaction('b', 'x', 0)]),
      vertex('v3', [transaction('c', 'x', 0)]),
    ];
    const tips = ['v1', 'v1', 'v2', 'v2', 'v3'];
    const chain = new Chain(LIMITS);
    const first = run(
      vertices,
      tips.map((tip, node) => report(node, [tip])),
      chain,
    );
    expect(first).toEqual({ final: [], contested: ['a', 'b', 'c'], settled: [] });
    const later = ['v1', 'v2', 'v2', 'v3', 'v3'].map((tip, node) => report(node, [tip], [], 2));
    expect(run(vertices, later, chain)).toEqual({ final: ['b'], contested: [], settled: ['v1', 'v2', 'v3'] });
    expect(chain.stateOf(transaction('a', 'x', 0))).toBe('spent');
  });

  test('one report does not count for either of two rivals that it shows', () => {
    const vertices = [vertex('v1', [transaction('a', 'x', 0)]), vertex('v2', [transaction('b', 'x', 0)])];
    const reports = [
      report(0, ['v1']),
      report(1, ['v1']),
      report(2, ['v2']),
      report(3, ['v2']),
      report(4, ['v1', 'v2']),
    ];
    expect(run(vertices, reports)).toMatchObject({ final: [], contested: ['a', 'b'] });
  });

  test('a transaction whose vertex is not virtuous counts by its place', () => {
    const vertices = [vertex('v1', [transaction('a', 'x', 0), transaction('good', 'y', 0)])];
    const reports = [0, 1, 2, 3, 4].map((node) => report(node, [], [{ vertex: 'v1', index: 1 }]));
    expect(run(vertices, reports)).toEqual({ final: ['good'], contested: [], settled: [] });
  });

  test('what is spent, too far ahead or void has no part in it', () => {
    const chain = new Chain(LIMITS, {
      height: 8,
      last: 'c',
      settled: [],
      contested: [],
      accounts: [['x', 1, [3]]],
    });
    const vertices = [
      vertex('spent', [transaction('a', 'x', 0), transaction('b', 'x', 3)], [], 8),
      vertex('ahead', [transaction('c', 'x', 65)], [], 8),
      vertex('void', [transaction('d', 'y', 0)], [], 1),
      vertex('good', [transaction('e', 'x', 64)], ['void'], 2),
    ];
    const reports = [0, 1, 2, 3, 4].map((node) => report(node, ['spent', 'ahead', 'good'], [], 9));
    expect(run(vertices, reports, chain)).toEqual({ final: ['e'], contested: [], settled: ['good', 'spent'] });
  });
});
