/**
 * Decides how many pairs are measured. After every second pair the gate looks at the data, and ends the round if the answer holds
 * with 99 % confidence. These early looks are stricter than the last one, so that they add few errors (Haybittle 1971, Peto 1976).
 * `gameday bench gate` counts the errors.
 */
import type { Side, Trial, Trials } from '../record.ts';
import {
  CROSSED_SHARE_MAX,
  crossedByHead,
  isCoarse,
  isLarge,
  isOpen,
  looksWorse,
  type Measure,
  measuresOf,
} from './measures.ts';
import { disturbance } from './outcome.ts';
import { compareCost, mergeRounds } from './statistics.ts';

export const PAIRS_MIN = 4;
export const PAIRS_MAX = 10;
/** The time limit of a round, chosen so that two rounds and the calibration fit into ten minutes. */
const ROUND_MS_MAX = 280_000;
const EARLY_RISK = 0.01;
/** Further pairs will hardly decide on a route with fewer answers in a trial. */
const HOPELESS_ANSWERS = 5;

export interface SequenceOptions {
  /** Measures one trial for each of these sides, in their order. `hasTwin` says that a pair in the opposite order follows. */
  readonly measure: (sides: readonly Side[], hasTwin: boolean) => Promise<readonly Trial[]>;
  /** Trials of the base from an earlier run. Then only the head is measured. */
  readonly stored?: readonly Trial[];
  /** A fixed number of pairs for each round, with no early stop. */
  readonly pairs?: number;
  readonly now?: () => number;
  readonly onPair?: (trials: Trials, isRepeat: boolean) => void;
}

/** Returns the keys of the measures, and the thresholds, that would fail the gate if a repeat agreed. */
export function suspects(trials: Trials, risk?: number): string[] {
  const worse = measuresOf(trials, risk).filter(looksWorse);
  return [...worse.map(({ key }) => key), ...crossedByHead(trials)];
}

export async function measureRounds(options: SequenceOptions): Promise<Trials[]> {
  const first = await measureRound(options);
  return suspects(first).length === 0 || disturbance(first) ? [first] : [first, await measureRound(options, first)];
}

async function measureRound(options: SequenceOptions, first?: Trials): Promise<Trials> {
  const { measure, stored, pairs, onPair, now = () => performance.now() } = options;
  const trials = { isPaired: stored === undefined, base: [...(stored ?? [])], head: [] as Trial[] };
  const sides: Side[] = trials.isPaired ? ['base', 'head'] : ['head'];
  const begunMs = now();
  for (let count = 1; ; count++) {
    // Alternating the order (AB, BA) cancels any advantage of going first.
    const order = count % 2 === 1 ? sides : sides.toReversed();
    const measured = await measure(order, count % 2 === 1 && count !== pairs);
    for (const [place, trial] of measured.entries()) trials[order[place]!].push(trial);
    onPair?.(trials, first !== undefined);
    if (count === pairs) return trials;
    if (pairs !== undefined || count < PAIRS_MIN || count % 2 === 1) continue;
    const usedUp = Math.max((count + 2) / PAIRS_MAX, ((now() - begunMs) * (count + 2)) / count / ROUND_MS_MAX);
    // A round that nothing else would decide may take the time of the repeat, too.
    if (isClear(trials, first) || usedUp > (first === undefined && needsMore(trials) ? 2 : 1)) return trials;
  }
}

function needsMore(trials: Trials): boolean {
  return trials.isPaired && suspects(trials).length === 0 && measuresOf(trials).some((measure) => isOpen(measure));
}

function isClear(trials: Trials, first: Trials | undefined): boolean {
  const suspected = first && suspects(first);
  if (suspects(trials, EARLY_RISK).some((key) => suspected?.includes(key) ?? true)) return true;
  const all = first ? mergeRounds([first, trials]) : trials;
  if (crossedByHead(all, CROSSED_SHARE_MAX).length > 0) return false;
  // A coarse figure takes further pairs only while it is probably over its limit, so that its noise does not make a gate longer.
  const isUndecided = (measure: Measure) =>
    isCoarse(measure)
      ? isLarge(measure) && compareCost(all, measure.costOf)!.lower > 0
      : isOpen(measure, HOPELESS_ANSWERS);
  return !measuresOf(all, EARLY_RISK).some(isUndecided);
}
