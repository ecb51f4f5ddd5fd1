/** Two figures that others have published. */
import { setImmediate as turn } from 'node:timers/promises';
import { Prng } from '../../basics/prng.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { overturn } from '../../simulator/avalanche/polling/attacks.ts';
import { PROFILES } from '../../simulator/cluster/profiles.ts';
import { alone, beside, type Findings, median } from '../bench.ts';

export const PUBLISHED_METRICS = ['avalanche_2000_p50_seconds', 'polls_until_broken_3000'];

const ATTACKS = 10;
/** About the largest majority, as a share of the honest nodes, that a quarter of all nodes can overturn. */
const MAJORITY = 0.64;

/** Avalanche's own parameters. */
const SAMPLED = { size: 10, alpha: 8, beta: 11, atOnce: 2, transactions: 1000 };

/** The time until β polls of a sample have had α answers each. */
function sampledMedianSeconds(): number {
  const { roundTripMs } = PROFILES.get('multi-region')!;
  const { size, alpha, beta, atOnce, transactions } = SAMPLED;
  const random = new Prng(1);
  const times = Array.from({ length: transactions }, () => {
    const fromHere = random.pick(roundTripMs);
    const endsMs = Array<number>(atOnce).fill(0);
    for (let poll = 0; poll < beta; poll++) {
      const answersMs = Array.from({ length: size }, () => random.pick(fromHere)).sort((a, b) => a - b);
      endsMs[endsMs.indexOf(Math.min(...endsMs))]! += answersMs[alpha - 1]!;
    }
    return Math.max(...endsMs) / 1000;
  });
  return median(times);
}

export async function measurePublished({ onProgress, signal }: BenchContext): Promise<Findings> {
  onProgress("Avalanche's parameters");
  const cast = {
    nodes: 3000,
    adversaries: 750,
    parameters: { sampleSize: 20, alphaPreference: 15, alphaConfidence: 15, beta: 20 },
  };
  const broken: number[] = [];
  for (let seed = 1; seed <= ATTACKS; seed++) {
    broken.push(...[overturn(cast, MAJORITY, 1000, 1500, new Prng(seed))].filter((polls) => polls !== null));
    await turn();
    signal.throwIfAborted();
  }
  return {
    metrics: [
      beside('avalanche_2000_p50_seconds', sampledMedianSeconds(), 'seconds', 'arXiv 1906.08936', 1.35),
      alone('polls_until_broken_3000', broken.reduce((sum, polls) => sum + polls, 0) / broken.length, 'polls'),
    ],
    notes: [
      'avalanche_2000_p50_seconds: k = 10, α = 8, β = 11, in 10 cities; only the round trips of the network multi-region, two polls at a time, where the paper counts the polls of later vertices',
      `polls_until_broken_3000: the mean of the ${broken.length} of ${ATTACKS} attacks that made two nodes accept rivals; a quarter is hostile, (k, α, α, β) = (20, 15, 15, 20), arXiv 2409.02217`,
    ],
  };
}
