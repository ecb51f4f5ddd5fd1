/** Finds the signals that are far from what they were before a fault. Pure. */

import { compare, type Yardstick } from '../../model/comparison.ts';
import { halves, isRate, meanIn, type Range, type Signal, secondsIn, sumIn, valuesIn } from './signal.ts';
import type { Windows } from './windows.ts';
import { AFTER_HEAL_MS } from './work.ts';

export interface Shift {
  readonly signal: Signal;
  readonly before: number;
  readonly after: number;
  /** Whether it is worth a line also in a run that passes. */
  readonly isGrave: boolean;
  /** Whether these are logged errors that the time before the fault did not have. */
  readonly isFailure: boolean;
}

const OF_ERRORS: Yardstick = { factor: 5, least: 3 };
/** An error that comes too rarely to have been in so many cells before the fault may have nothing to do with it. */
const BUSY_CELLS_MIN = 2.5;
const OF_COUNTS: Yardstick = { factor: 3, least: 20 };
/** The least rise of what a member uses or a client waits, by the signal's title. A fall is no finding. */
const OF_COSTS: Readonly<Record<string, Yardstick>> = {
  'CPU time': { factor: 5, least: 0.4 },
  memory: { factor: 3, least: 2 ** 28 },
  'open descriptors': { factor: 3, least: 100 },
  threads: { factor: 3, least: 100 },
  connections: { factor: 3, least: 100 },
  latency: { factor: 5, least: 0.2 },
};

export function shiftOf(signal: Signal, windows: Windows): Shift | undefined {
  const { cells, before, late } = windows;
  const cost = signal.source === 'usage' || signal.source === 'route' ? OF_COSTS[signal.title] : undefined;
  const isCount = signal.unit === 'count/s';
  const measure = (range: Range) =>
    isCount
      ? { amount: sumIn(signal, range), units: secondsIn(signal, range, cells) }
      : { amount: meanIn(signal, range, cells), units: 1 };
  const [early, later] = [halves(before), halves(late)];
  const pairs = [0, 1].map((half) => [measure(early[half]!), measure(later[half]!)] as const);
  const yardstick = cost ? { ...cost, least: 2 * cost.least } : yardstickOf(signal, before);
  const found = yardstick && compare(pairs, yardstick);
  if (!found?.hasChanged || pairs.flat().some(({ units }) => units === 0)) return undefined;
  const hasRisen = found.after! > found.before!;
  const isError = isCount && signal.isError === true;
  if (((cost || isError) && !hasRisen) || (isError && hasEnded(signal, found.after!, windows))) return undefined;
  const busyShare = valuesIn(signal, late).filter((value) => value > 0).length / cells.secondsOf(late);
  const isGrave = cost !== undefined || (isError && busyShare * cells.secondsOf(before) >= BUSY_CELLS_MIN);
  const isFailure = isGrave && signal.isFailure === true && beganWithFault(signal, windows);
  return { signal, before: found.before!, after: found.after!, isGrave, isFailure };
}

function beganWithFault({ values }: Signal, { cells, before, fault }: Windows): boolean {
  const first = values.findIndex((value) => value > 0);
  return first >= before.to - 1 && cells.edges[first]! <= (fault.recoveredAt ?? fault.healedAt) + AFTER_HEAL_MS;
}

/** Whether the last event is longer ago than the rate and the delay of a sample explain. */
function hasEnded({ values }: Signal, perSecond: number, { cells, late }: Windows): boolean {
  const quietSeconds = cells.secondsOf({ from: values.findLastIndex((value) => value > 0) + 1, to: late.to });
  return quietSeconds > 2 + 3 / perSecond;
}

/** The scatter of a level before the fault is its yardstick. One that rose all the time, such as a size, has none. */
function yardstickOf(signal: Signal, before: Range): Yardstick | undefined {
  if (signal.unit === 'count/s') return signal.isError ? OF_ERRORS : OF_COUNTS;
  if (signal.source !== 'metric' || isRate(signal)) return undefined;
  const usual = valuesIn(signal, before);
  const scatter = Math.max(...usual) - Math.min(...usual);
  const hasRisen = usual.every((value, place) => place === 0 || value > usual[place - 1]!);
  return hasRisen ? undefined : { factor: 3, least: 2 * Math.max(1, 3 * scatter) };
}
