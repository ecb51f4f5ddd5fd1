import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { type Cast, overturn } from './attacks.ts';
import { PollingNetwork } from './network.ts';
import type { Side } from './snowflake.ts';

/**
 * No messages are held back: honest nodes begin evenly split, and the adversary votes for the rival that fewer of them prefer.
 * @returns rounds until all have accepted, or null; and whether two of them accepted different ones
 */
function settle(
  { parameters, nodes, adversaries }: Cast,
  rounds: number,
  random: Prng,
): { readonly rounds: number | null; readonly isBroken: boolean } {
  const network = new PollingNetwork(parameters, nodes, adversaries, Math.floor((nodes - adversaries) / 2), random);
  const everybody = Array.from({ length: network.honest }, (_, node) => node);
  const accepted = (side: Side) => everybody.filter((node) => network.hasAccepted(node, side)).length;
  for (let round = 1; round <= rounds; round++) {
    const fewer = adversaries === 0 ? null : network.support(0) * 2 < network.honest ? 0 : 1;
    for (const node of everybody) network.poll(node, fewer);
    network.endRound();
    const first = accepted(0);
    const second = accepted(1);
    if (first + second === network.honest) return { rounds: round, isBroken: first > 0 && second > 0 };
  }
  return { rounds: null, isBroken: accepted(0) > 0 && accepted(1) > 0 };
}

const nodes = 300;

test("with avalanchego's parameters an even split ends after as many rounds as there", () => {
  const avalanchego = { sampleSize: 20, alphaPreference: 15, alphaConfidence: 15, beta: 20 };
  const { rounds, isBroken } = settle({ parameters: avalanchego, nodes, adversaries: 0 }, 100, new Prng(1));
  expect(isBroken).toBe(false);
  // `snow/consensus/snowball` itself takes 28 to 38.
  expect(rounds).toBeGreaterThanOrEqual(28);
  expect(rounds).toBeLessThanOrEqual(38);
});

test("with avalanchego's parameters 30 % make two nodes accept rivals, and 10 % do not", () => {
  const avalanchego = { sampleSize: 20, alphaPreference: 15, alphaConfidence: 15, beta: 20 };
  const attack = (adversaries: number, majority: number) =>
    overturn({ parameters: avalanchego, nodes, adversaries }, majority, 80, 1000, new Prng(1));
  expect([attack(90, 0.66), attack(30, 0.53)]).toEqual([expect.any(Number), null]);
});
