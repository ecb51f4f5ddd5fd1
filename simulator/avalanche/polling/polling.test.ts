import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { overturn, settle } from './attacks.ts';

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
