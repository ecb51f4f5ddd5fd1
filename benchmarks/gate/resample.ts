/** Runs the gate's own sequence, with its early looks and its repeat, on pairs that are drawn from recorded ones. */

import { setImmediate as turn } from 'node:timers/promises';
import { Prng } from '../../basics/prng.ts';
import {
  decideOutcome,
  type Measure,
  measureRounds,
  type Side,
  suspects,
  type Trial,
  type Trials,
} from '../../orchestrator/gate/index.ts';
import type { Noise } from './noise.ts';

export interface Slowdown {
  readonly measure: Measure;
  /** The factor by which the same work takes longer. */
  readonly factor: number;
}

/** @returns the share of each result, and the mean number of pairs */
export async function resample(
  recorded: Trials,
  count: number,
  slowdown?: Slowdown,
  noise?: Noise,
): Promise<Record<'fail' | 'inconclusive' | 'pairs', number>> {
  const random = new Prng(1);
  const ofNoise = new Prng(2);
  const sides = {
    base: recorded.base,
    head: recorded.head.map((trial) => (slowdown ? slowed(trial, slowdown) : trial)),
  };
  let calls = 0;
  let block = 0;
  let fail = 0;
  let inconclusive = 0;
  // Two neighbouring pairs are drawn together, which keeps the order AB BA and what they have in common.
  const measure = async (order: readonly Side[]) => {
    if (calls % 2 === 0) block = random.integer(0, Math.floor(sides.head.length / 2));
    const pair = 2 * block + (calls++ % 2);
    return order.map((side) => ({ ...sides[side][pair]!, ...noise?.(ofNoise) }));
  };
  for (let gate = 0; gate < count; gate++) {
    const rounds = await measureRounds({ measure });
    const [first, repeat = []] = rounds.map((round) => suspects(round));
    const { result } = decideOutcome(
      rounds,
      first!.filter((figure) => repeat.includes(figure)),
    );
    if (result === 'fail') fail++;
    if (result === 'inconclusive') inconclusive++;
    // For Ctrl-C.
    if (gate % 1000 === 0) await turn();
  }
  return { fail: fail / count, inconclusive: inconclusive / count, pairs: calls / count };
}

function slowed(trial: Trial, { measure: { key, name, costOf }, factor }: Slowdown): Trial {
  const cost = factor * costOf(trial)!;
  const route = trial.routes?.[name];
  if (route !== undefined) return { ...trial, routes: { ...trial.routes, [name]: { ...route, seconds: cost } } };
  return { ...trial, [key]: key === 'throughput' ? 1 / cost : cost };
}
