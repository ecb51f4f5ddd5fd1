/**
 * Decides how many pairs are measured. After every second pair the gate looks at the data, and ends the round if the answer holds
 * with 99 % confidence. These early looks are stricter than the last one, so that they add few errors (Haybittle 1971, Peto 1976).
 * `gameday bench gate` counts the errors.
 */
import type { Estimate, Figure, Side, Trial, Trials } from '../record.ts';
import { disturbance, isCleared, judgedFigures } from './outcome.ts';
import { estimate } from './statistics.ts';

export const PAIRS_MIN = 4;
export const PAIRS_MAX = 10;
/** The time limit of a round, chosen so that two rounds and the calibration fit into ten minutes. */
const ROUND_MS_MAX = 280_000;

export interface SequenceOptions {
  /** Measures one trial for each of these sides, in their order. */
  readonly measure: (sides: readonly Side[]) => Promise<readonly Trial[]>;
  /** Trials of the base from an earlier run. Then only the head is measured. */
  readonly stored?: readonly Trial[];
  /** A fixed number of pairs for each round, with no early stop. */
  readonly pairs?: number;
  readonly now?: () => number;
  readonly onPair?: (trials: Trials, isRepeat: boolean) => void;
}

/** Applies the condition of `RegressionOver10Percent` to one round. Here it only decides whether to go on measuring. */
function looksWorse({ change, lower }: Estimate): boolean {
  return change >= 0.1 && lower > 0;
}

export function suspects(trials: Trials): Figure[] {
  return judgedFigures(trials).filter((figure) => looksWorse(estimate(trials, figure)));
}

export async function measureRounds(options: SequenceOptions): Promise<Trials[]> {
  const first = await measureRound(options);
  const suspected = suspects(first);
  return suspected.length === 0 || disturbance(first) ? [first] : [first, await measureRound(options, suspected)];
}

async function measureRound(options: SequenceOptions, suspected?: readonly Figure[]): Promise<Trials> {
  const { measure, stored, pairs, onPair, now = () => performance.now() } = options;
  const trials = { isPaired: stored === undefined, base: [...(stored ?? [])], head: [] as Trial[] };
  const sides: Side[] = trials.isPaired ? ['base', 'head'] : ['head'];
  const begunMs = now();
  for (let count = 1; ; count++) {
    // Alternating the order (AB, BA) cancels any advantage of going first.
    const order = count % 2 === 1 ? sides : sides.toReversed();
    for (const [place, trial] of (await measure(order)).entries()) trials[order[place]!].push(trial);
    onPair?.(trials, suspected !== undefined);
    if (count === (pairs ?? PAIRS_MAX)) return trials;
    if (pairs !== undefined || count < PAIRS_MIN || count % 2 === 1) continue;
    const isLate = ((now() - begunMs) * (count + 2)) / count > ROUND_MS_MAX;
    if (isLate || isClear(trials, suspected)) return trials;
  }
}

function isClear(trials: Trials, suspected?: readonly Figure[]): boolean {
  const figures = judgedFigures(trials).filter((figure) => suspected?.includes(figure) ?? true);
  const estimates = figures.map((figure) => estimate(trials, figure, 99));
  return estimates.some(looksWorse) || estimates.every(isCleared);
}
