/** Made-up noise for the coarse figures, which the recorded pairs lack. Both sides draw from the same distributions. */

import type { Prng } from '../../basics/prng.ts';
import type { Trial } from '../../orchestrator/gate/index.ts';

const ROUTES = ['a', 'b', 'c', 'd', 'e'];

/** Returns the coarse figures of one trial. */
export type Noise = (random: Prng) => Trial;

/** Returns a factor whose logarithm is about normal, with this standard deviation. */
function scatter(random: Prng, deviation: number): number {
  return Math.exp(2 * deviation * (random.float() + random.float() + random.float() - 1.5));
}

function trialWith(tail: () => number, others: Trial): Trial {
  return { ...others, p99: tail(), parts: { p99: Object.fromEntries(ROUTES.map((route) => [route, tail()])) } };
}

export const NOISES: Readonly<Record<string, Noise>> = {
  // As on a busy machine, with a runtime whose heap grows differently each time.
  scattered: (random) =>
    trialWith(() => 0.05 * scatter(random, 0.4), {
      bytes: 5000 * scatter(random, 0.1),
      memory: 300e6 * scatter(random, 0.25),
      ready: 5 * scatter(random, 0.25),
    }),
  // The worst case: one response in a hundred is ten times as slow, so that each p99 jumps. So do the heap and a health check.
  jumping: (random) => {
    const either = (low: number, high: number) => (random.float() < 0.5 ? low : high) * scatter(random, 0.1);
    return trialWith(() => either(0.03, 0.3), { memory: either(200e6, 400e6), ready: either(6, 11) });
  },
};
