import { describe, expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { divide, sidesOf, type TargetNode, targetsOf } from './target.ts';

const node = (index: number, leads = false, state: TargetNode['state'] = 'running'): TargetNode => ({
  index,
  state,
  hasRole: async (role) => role === 'leader' && leads,
});

const THREE = [node(0), node(1, true), node(2)];

async function chosen(target: string, nodes = THREE, seed = 1): Promise<number[]> {
  return (await targetsOf({ kind: 'kill', target }, nodes, new Prng(seed))).map(({ index }) => index);
}

describe('a target', () => {
  test.each([
    ['leader', [1]],
    ['followers', [0, 2]],
    ['all', [0, 1, 2]],
    ['node:2', [2]],
  ])('%s', async (target, expected) => {
    expect(await chosen(target)).toEqual(expected);
  });

  test('a share is whole processes, spread evenly and rounded down, and all of them must run', async () => {
    const nodes = (length: number) => Array.from({ length }, (_, index) => node(index));
    expect(await chosen('34%', nodes(12))).toEqual([2, 5, 8, 11]);
    expect(await chosen('33%', nodes(12))).toEqual([3, 7, 11]);
    for (const count of [29, 33, 34, 100]) expect(new Set(await chosen(`${count}%`, nodes(100))).size).toBe(count);
    expect(await chosen('34%', nodes(12).with(5, node(5, false, 'stopped')))).toEqual([]);
  });

  test('any and follower are chosen by the seed, and every one can be', async () => {
    const seeds = Array.from({ length: 40 }, (_, seed) => seed);
    const any = new Set((await Promise.all(seeds.map((seed) => chosen('any', THREE, seed)))).flat());
    const follower = new Set((await Promise.all(seeds.map((seed) => chosen('follower', THREE, seed)))).flat());
    expect([...any].sort()).toEqual([0, 1, 2]);
    expect([...follower].sort()).toEqual([0, 2]);
    expect(await chosen('any', THREE, 5)).toEqual(await chosen('any', THREE, 5));
  });

  test('a backing service by its name: all servers, or one; they are no nodes', async () => {
    const server = (index: number, state: TargetNode['state'] = 'running') => ({
      ...node(index, false, state),
      service: 'nats',
    });
    const all = [...THREE, server(3), server(4)];
    expect(await chosen('nats', all)).toEqual([3, 4]);
    expect(await chosen('nats:1', all)).toEqual([4]);
    expect(await chosen('nats:2', all)).toEqual([]);
    expect(await chosen('all', all)).toEqual([0, 1, 2]);
    expect(await chosen('nats', [...THREE, server(3, 'stopped')])).toEqual([]);
  });

  test('a group, one of it, or those of a role in it', async () => {
    const brokers = THREE.map((each) => ({ ...each, place: { group: each.index === 0 ? 'seed' : 'broker' } }));
    const controllers = [3, 4, 5].map((index) => ({ ...node(index, index === 5), service: 'controller' }));
    const all = [...brokers, ...controllers];
    expect(await chosen('broker', all)).toEqual([1, 2]);
    expect(await chosen('broker:1', all)).toEqual([2]);
    expect(await chosen('leader', all)).toEqual([1]);
    expect(await chosen('controller:leader', all)).toEqual([5]);
    expect(await chosen('controller:followers', all)).toEqual([3, 4]);
    expect(await chosen('controller:majority', all)).toHaveLength(2);
    const minority = { kind: 'partition', target: 'controller:minority', parameters: {} } as const;
    expect(sidesOf(minority, [all[4]!], all)).toEqual([[4], [0, 1, 2, 3, 5]]);
  });

  test('the majority of a service keeps the other containers', () => {
    const all = [...THREE, { ...node(3), service: 'db', isAuxiliary: true }];
    const fault = { kind: 'partition', target: 'api:majority', candidates: [0, 1, 2], parameters: {} } as const;
    expect(sidesOf(fault, all.slice(0, 2), all)).toEqual([[0, 1, 3], [2]]);
  });

  test('only nodes that run are struck, and `all` means all of them', async () => {
    const two = [node(0, false, 'stopped'), node(1, true), node(2)];
    expect(await chosen('node:0', two)).toEqual([]);
    expect(await chosen('all', two)).toEqual([]);
    expect(await chosen('followers', two)).toEqual([]);
    expect(await chosen('follower', two)).toEqual([2]);
  });

  test('shares are filled by the seed, each node once', () => {
    const divided = divide(
      [
        { share: 0.6, size: 3 },
        { share: 0.4, size: 2 },
      ],
      5,
      new Prng(4),
    );
    expect(divided.map((group) => group.length)).toEqual([3, 2]);
    expect(divided.flat().sort()).toEqual([0, 1, 2, 3, 4]);
    const others = [5, 6, 7].map((seed) => divide([{ share: 0.5, size: 2 }], 5, new Prng(seed))[0]);
    expect(new Set(others.map(String)).size).toBeGreaterThan(1);
  });
});

describe('a minority and a majority', () => {
  const nodes = (count: number) => Array.from({ length: count }, (_, index) => node(index));

  test.each([
    [3, 1, 2],
    [4, 1, 3],
    [5, 2, 3],
  ])('of %d nodes are %d and %d', async (count, minority, majority) => {
    expect(await chosen('minority', nodes(count))).toHaveLength(minority);
    expect(await chosen('majority', nodes(count))).toHaveLength(majority);
  });

  test('are drawn by the seed', async () => {
    const draws = () => Promise.all([1, 2, 3, 4, 5, 6].map((seed) => chosen('minority', nodes(5), seed)));
    expect(await draws()).toEqual(await draws());
    expect(new Set((await draws()).map(String)).size).toBeGreaterThan(1);
  });
});

test('a lost node is a target only where no other can be meant', async () => {
  const five = [node(0, true), node(1), node(2, true), node(3), node(4)];
  const among = async (target: string, members = five, seed = 1) =>
    (await targetsOf({ kind: 'kill', target }, members, new Prng(seed), new Set([0]))).map(({ index }) => index);
  expect(await among('leader')).toEqual([2]);
  expect(await among('leader', five.slice(0, 2))).toEqual([0]);
  expect(await among('followers')).toEqual([1, 3, 4]);
  expect(await among('minority')).toHaveLength(1);
  for (const seed of [1, 2, 3, 4]) expect(await among('any', five.slice(0, 2), seed)).toEqual([1]);
});

test('a power failure of all includes the backing servers, and a kill does not', async () => {
  const members = [...THREE, { ...node(3), service: 'nats' }];
  expect(await targetsOf({ kind: 'power_failure', target: 'all' }, members, new Prng(1))).toEqual(members);
  expect(await targetsOf({ kind: 'kill', target: 'all' }, members, new Prng(1))).toEqual(THREE);
});
