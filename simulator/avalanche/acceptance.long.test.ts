import { expect, test } from '@jest/globals';
import { LIMITS } from '../../services/avalanche/core/limits.ts';
import { pollParameters } from '../../services/avalanche/core/parameters.ts';
import { CALMS, reduce } from '../reduction.ts';
import { generateAvalanchePlan } from './plan.ts';
import { avalancheSystem } from './system.ts';
import { USUAL_HOST_SETUP } from './testing/usual_host.ts';
import type { AvalanchePlan } from './types.ts';

const NODES = 40;
const SEEDS = [1, 2, 3];

/** One double spend in fair weather, with the usual threshold, against an adversary that steers. */
function doubleSpend(seed: number, percent: number, hostNodes: number): AvalanchePlan {
  const plan = generateAvalanchePlan(seed, { kind: 'steered', nodes: NODES });
  const calm = reduce(plan, { faults: [], calm: CALMS, healAtUs: 500_000 });
  const spend = { atUs: 100_000, account: 0, sequences: [0], watchers: 0 };
  const operations = [0, 1].map((payload) => ({ ...spend, payload, nth: seed + payload }));
  const stakes = Array<number>(NODES).fill(1);
  const core = {
    ...plan.setup.core,
    stakes,
    limits: LIMITS,
    ...pollParameters(NODES),
    vertexTicks: 1,
    checkpointTicks: 20,
    viewTicks: 25,
  };
  const nodes = [...stakes.keys()].slice(0, (percent * NODES) / 100);
  const adversary = { ...plan.setup.adversary!, nodes, aim: undefined };
  return { ...calm, operations, setup: { ...calm.setup, ...USUAL_HOST_SETUP, core, hostNodes, adversary } };
}

async function run(seed: number, percent: number, hostNodes: number, bug: string | null = null) {
  const { failure, stats } = await avalancheSystem.run(doubleSpend(seed, percent, hostNodes), { bug });
  return {
    broken: failure?.invariant ?? null,
    kept: stats['checked.acceptedAmongRivals'],
    reversed: stats['checked.reversed'],
  };
}

test.each(SEEDS)('15 %% that steer have a bait accepted, and it becomes final (seed %i)', async (seed) => {
  expect(await run(seed, 15, seed)).toEqual({ broken: null, kept: 1, reversed: 0 });
});

test.each(SEEDS)('30 %% that steer reverse it, while nothing final conflicts (seed %i)', async (seed) => {
  expect(await run(seed, 30, seed)).toMatchObject({ broken: null, reversed: 1 });
});

test('15 % reverse it if the threshold is one unit lower', async () => {
  expect(await run(1, 15, 1, 'threshold-too-low')).toMatchObject({ broken: 'acceptance', reversed: 1 });
});

test('if polls ask a sample, the order of messages reverses it without any hostile node', async () => {
  expect(await run(1, 0, 1, 'asking-a-sample')).toMatchObject({ broken: 'acceptance', reversed: 1 });
  expect(await run(1, 0, 1)).toEqual({ broken: null, kept: 1, reversed: 0 });
});
