import { afterEach, expect, jest, test } from '@jest/globals';
import { LIMITS } from '../../services/avalanche/core/limits.ts';
import { CALMS, reduce } from '../reduction.ts';
import { generateAvalanchePlan } from './plan.ts';
import { plantedAvalancheBugs } from './planted.ts';
import { avalancheSystem } from './system.ts';
import { USUAL_HOST_SETUP } from './testing/usual_host.ts';
import type { AvalanchePlan } from './types.ts';

const quorumOfTwoThirds = plantedAvalancheBugs.find(({ name }) => name === 'quorum-of-two-thirds')!;
afterEach(() => void jest.restoreAllMocks());

/** 99 nodes, of which 33 show one half of the others one thing and the other half another. */
function ninetyNine(): AvalanchePlan {
  const plan = generateAvalanchePlan(1, { kind: 'twins', nodes: 99 });
  const { setup } = plan;
  const calm = reduce(plan, { faults: [], operations: [0, 1, 2], calm: CALMS, healAtUs: 800_000 });
  return {
    ...calm,
    setup: {
      ...setup,
      ...USUAL_HOST_SETUP,
      core: { ...setup.core, limits: LIMITS, viewTicks: 50, checkpointTicks: 5, pollTicks: 50 },
    },
  };
}

test('with 33 of 99 that equivocate, two thirds that decide finalize contradictions', async () => {
  jest.replaceProperty(quorumOfTwoThirds, 'variation', { ...quorumOfTwoThirds.variation, overlooks: 'quorum' });
  const { failure } = await avalancheSystem.run(ninetyNine(), { bug: quorumOfTwoThirds.name });
  expect(failure).toMatchObject({ kind: 'safety', invariant: 'agreement' });
});

test('more than two thirds do not: nothing becomes final until they are honest again', async () => {
  const { failure, stats } = await avalancheSystem.run(ninetyNine(), { bug: null });
  expect(failure).toBeNull();
  expect(stats['checked.final']).toBeGreaterThan(0);
});

test('more than a third that equivocates can finalize contradictions, and honest nodes keep the proof', async () => {
  let forks = 0;
  let proofs = 0;
  for (let seed = 1; seed <= 5; seed++) {
    const { failure, stats } = await avalancheSystem.run(generateAvalanchePlan(seed, { kind: 'fork' }), { bug: null });
    // At rest means here that no honest node that could see the fork is without a proof.
    expect({ seed, failure }).toEqual({ seed, failure: null });
    forks += stats['rare.fork']!;
    proofs += stats['evidence.certificates']!;
  }
  expect(forks).toBeGreaterThan(0);
  expect(proofs).toBeGreaterThan(0);
});
