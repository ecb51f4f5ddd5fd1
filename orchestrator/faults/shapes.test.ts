/** Partitions whose groups name roles. */
import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import type { FaultParameters } from '../model/scenario.ts';
import { lossFields, targetFields } from './aiming.ts';
import { linksOf } from './network/links.ts';
import { groupsAt, type TargetNode } from './target.ts';
import type { Strike } from './types.ts';

const cluster = (count: number, leader: number | undefined, stopped: readonly number[] = []): TargetNode[] =>
  Array.from({ length: count }, (_, index) => ({
    index,
    state: stopped.includes(index) ? 'stopped' : 'running',
    hasRole: async () => index === leader,
  }));

function resolve(shape: string, nodes: readonly TargetNode[], seed = 1) {
  const groups = shape.split(' | ').map((group) => ({ nodes: [], picks: group.split(' ') }));
  return groupsAt(groups, nodes, nodes.slice(0, 1), new Prng(seed), new Set());
}

async function cutLinks(shape: string, nodes: readonly TargetNode[], parameters: FaultParameters = {}, seed = 1) {
  const strike = { nodes, parameters, groups: await resolve(shape, nodes, seed) } as unknown as Strike;
  return linksOf('partition', strike, nodes.length).map(({ from, to }) => `${from}>${to}`);
}

test.each([
  ['both', ['1>2', '2>1']],
  ['out', ['2>1']],
  ['in', ['1>2']],
] as const)('one link between the leader and a running follower is cut: %s', async (direction, links) => {
  for (const seed of [1, 2, 3, 4])
    expect(await cutLinks('leader rest | any:0 rest', cluster(3, 2, [0]), { direction }, seed)).toEqual(links);
});

test('in a ring of five, each node loses two others', async () => {
  const links = await cutLinks('leader any:0 | any:0 any:1 | any:1 any:2 | any:2 any:3 | any:3 leader', cluster(5, 3));
  expect(links.map((link) => link[0]).join('')).toBe('0011223344');
});

test('there are no groups without a leader, or if two words mean one node', async () => {
  expect(await resolve('leader | rest', cluster(3, undefined))).toBeUndefined();
  expect(await resolve('leader rest | same rest', cluster(3, 0))).toBeUndefined();
  expect(await resolve('leader rest | same rest', cluster(3, 1))).toEqual([
    [1, 2],
    [0, 2],
  ]);
});

test('`rest` has the containers that are in no group of the manifest, and other shapes may leave them out', async () => {
  const [first, second, third] = cluster(3, 0);
  const members = [first!, second!, { ...third!, service: 'db', isAuxiliary: true }];
  expect(await resolve('leader | rest', members)).toEqual([[0], [1, 2]]);
  expect(await resolve('leader | follower', members)).toEqual([[0], [1]]);
});

test('such containers make no side the majority', async () => {
  const nodes = cluster(5, 0).map((node) => (node.index < 3 ? node : { ...node, service: 'job', isAuxiliary: true }));
  const aim = { nodes, groups: await resolve('leader any:0 | rest', nodes) } as never;
  const [, minority] = targetFields(aim).groups!;
  expect(minority).toHaveLength(1);
  expect(lossFields({ kind: 'partition' } as never, aim).lost).toEqual(minority);
});
