import { expect, test } from '@jest/globals';
import type { Elsewhere } from '../../../api/system.ts';
import { networkFaults } from '../../faults/network/faults.ts';
import type { Strike } from '../../faults/types.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { hookNetwork, shapeRefusal } from './network.ts';

function setUp(kind: 'cut' | 'disconnect', ...failing: string[]) {
  const calls: string[] = [];
  const call = async (text: string) => {
    calls.push(text);
    if (failing.includes(text)) throw new Error('ssh failed');
  };
  const hooks: Partial<Elsewhere> =
    kind === 'cut'
      ? { cut: (links) => call(links.map(({ from, to }) => `${from}>${to}`).join(' ')) }
      : { disconnect: (index) => call(`disconnect ${index}`), connect: (index) => call(`connect ${index}`) };
  const { partition } = networkFaults(hookNetwork({ targets: [], ...hooks }, 3), 3);
  const common = { parameters: {}, signal: new AbortController().signal, note() {} };
  const inject = (targets: number[], more: Partial<Strike> = {}) =>
    partition.inject({ ...common, nodes: targets.map((index) => ({ index })), ...more } as Strike);
  return { calls, inject };
}

test('the smaller side of a partition is disconnected, until the last fault on it is healed', async () => {
  const { calls, inject } = setUp('disconnect');
  const [first, second] = [await inject([], { groups: [[2], [0, 1]] }), await inject([2])];
  await first();
  expect(calls).toEqual(['disconnect 2']);
  await second();
  expect(calls).toEqual(['disconnect 2', 'connect 2']);
});

test('nodes that should still reach each other, or be reached in one direction, cannot be disconnected', async () => {
  const { calls, inject } = setUp('disconnect');
  const refusal = 'needs the hook `elsewhere.cut`';
  await expect(inject([0, 1], { peers: [2] })).rejects.toThrow(refusal);
  await expect(inject([0], { parameters: { direction: 'in' } })).rejects.toThrow(refusal);
  expect(calls).toEqual([]);
});

test('`cut` gets each link of all faults in force once', async () => {
  const { calls, inject } = setUp('cut');
  const heals = [await inject([0], { peers: [1] })];
  heals.push(await inject([0], { parameters: { direction: 'in', clients: true } }));
  for (const heal of heals) await heal();
  expect(calls).toEqual(['0>1 1>0', '0>1 1>0 2>0 clients>0', '1>0 2>0 clients>0', '']);
});

test.each([
  ['cut', '0>1 0>2 1>0 2>0', ''],
  ['disconnect', 'disconnect 0', 'connect 0'],
] as const)('what a failed `%s` may have done is undone', async (kind, failing, undoing) => {
  const { calls, inject } = setUp(kind, failing);
  await expect(inject([0])).rejects.toThrow('ssh failed');
  expect(calls).toEqual([failing, undoing]);
});

test('a cut that can be neither made nor undone warns of what may be left', async () => {
  const { inject } = setUp('disconnect', 'disconnect 0', 'connect 0');
  await expect(inject([0])).rejects.toThrow('Links may still be cut');
});

test('of two faults that begin together, the one whose hook fails is not in force', async () => {
  const { calls, inject } = setUp('disconnect', 'disconnect 1');
  const results = await Promise.allSettled([inject([0]), inject([1])]);
  expect(results.map(({ status }) => status)).toEqual(['fulfilled', 'rejected']);
  expect(calls).toEqual(['disconnect 0', 'disconnect 1', 'connect 1']);
});

const picks = (shape: string) => ({
  groups: shape.split(' | ').map((group) => ({ nodes: [], picks: group.split(' ') })),
});

test.each<[number, Partial<FaultPlan>, boolean]>([
  [3, { target: 'minority' }, false],
  [5, { target: 'minority' }, true],
  [3, picks('leader any:0 | rest'), false],
  [4, picks('leader any:0 | rest'), true],
  [3, picks('leader rest | any:0 rest'), true],
  [3, { parameters: { direction: 'in' } }, true],
  [3, { parameters: { clients: true } }, true],
])('of %i nodes, %j is refused beforehand without `cut`: %s', (nodes, shape, isRefused) => {
  const scenario = { nodes, faults: [{ kind: 'partition', target: 'any', parameters: {}, ...shape }] };
  const refuses = (elsewhere: object) => shapeRefusal({ manifest: { elsewhere }, scenario } as never) !== undefined;
  expect([refuses({}), refuses({ cut() {} })]).toEqual([isRefused, false]);
});
