/** Reads the raw series of a run at even ticks, one for each scrape, and tells how each kind of series goes on. */

import type { Grid } from '../../model/verdict.ts';
import type { HistogramBucket, MatrixSeries } from '../../programs/prometheus/api.ts';
import { keyOf } from '../../programs/prometheus/pieces.ts';

/**
 * A `counter` repeats its increments and a `gauge` its values. A `clock` is a timestamp that was set to the time of day
 * during the run: it is set again in each repetition.
 */
export type TrackKind = 'counter' | 'gauge' | 'clock';

/** One number over the ticks of a run. */
export interface Track {
  readonly labels: Readonly<Record<string, string>>;
  /** Set for a part of a native histogram. */
  readonly part?: 'count' | 'sum' | HistogramBucket;
  readonly kind: TrackKind;
  /** The value at each tick. Where the series is absent it has the value before, and a counter begins at 0. */
  readonly values: Float64Array;
  readonly isPresent: Uint8Array;
  /** The first tick at which the series is present. */
  readonly bornAt: number;
  /** For a counter: the sum of its increments up to each tick, over all resets. */
  readonly totals: Float64Array;
  /** For each tick, the last one up to it at which a counter was reset or a clock was set; −1 if there is none. */
  readonly lastSetAt: Int32Array;
  /** For a clock: its units in a millisecond. */
  readonly perMs: number;
  /** Set if a rule expects negative values, so that a falling gauge does not stop at 0. */
  readonly isSigned?: true;
  /** Set for a pushed series: the time between two of its samples at home. */
  readonly pushedAtHomeMs?: number;
  /** Whether the run was on Kubernetes, where the series `container_*` are those of cAdvisor. */
  readonly isOfCluster?: boolean;
}

export interface KindHints {
  /** The metrics whose `# TYPE` differs from what their name suggests, and whether each is a counter. */
  readonly isCounter: Readonly<Record<string, boolean>>;
  /** The metrics that a rule gives to a function for counters, such as `rate`. */
  readonly rated: ReadonlySet<string>;
}

/** The ticks after `from`, up to and including `to`. */
export interface Window {
  readonly from: number;
  readonly to: number;
}

/** The ticks of a run, with tick 0 at `fromMs`. */
export class Ticks {
  readonly grid: Grid;
  readonly count: number;

  constructor(grid: Grid) {
    this.grid = grid;
    this.count = Math.floor((grid.toMs - grid.fromMs) / grid.stepMs) + 1;
  }

  /** The tick that is nearest to the time. */
  at(timeMs: number): number {
    return Math.min(this.count - 1, Math.max(0, Math.round((timeMs - this.grid.fromMs) / this.grid.stepMs)));
  }

  timeOf(tick: number): number {
    return this.grid.fromMs + tick * this.grid.stepMs;
  }
}

/** Turns the result of a range query over the ticks into tracks. A native histogram has one for each of its numbers. */
export function toTracks(series: MatrixSeries, ticks: Ticks, hints: KindHints): Track[] {
  const { labels, points, histograms } = series;
  if (histograms.length === 0) return [toTrack(labels, points, ticks, hints)];
  const edges = ([inclusion, left, right]: HistogramBucket) => `${inclusion} ${left} ${right}`;
  const buckets = new Map(histograms.flatMap(([, { buckets = [] }]) => buckets.map((each) => [edges(each), each])));
  const parts = ['count', 'sum', ...[...buckets.values()].sort((a, b) => Number(a[1]) - Number(b[1]))] as const;
  return parts.map((part) => {
    const numbers = histograms.map(([time, histogram]) => {
      const text =
        typeof part === 'string'
          ? histogram[part]
          : histogram.buckets?.find((each) => edges(each) === edges(part))?.[3];
      return [time, Number(text ?? 0)] as const;
    });
    return { ...toTrack(labels, numbers, ticks, hints, 'counter'), part };
  });
}

function toTrack(
  labels: Track['labels'],
  points: MatrixSeries['points'],
  ticks: Ticks,
  hints: KindHints,
  known?: TrackKind,
): Track {
  const name = labels.__name__ ?? '';
  const perMs = known === undefined ? clockUnit(name, points) : 0;
  const kind = known ?? (perMs > 0 ? 'clock' : isCounter(name, points, hints) ? 'counter' : 'gauge');
  const values = new Float64Array(ticks.count);
  const isPresent = new Uint8Array(ticks.count);
  const totals = new Float64Array(ticks.count);
  const lastSetAt = new Int32Array(ticks.count).fill(-1);
  for (const [time, value] of points) {
    values[ticks.at(time)] = value;
    isPresent[ticks.at(time)] = 1;
  }
  if (!isPresent[0] && kind !== 'counter') values[0] = points[0]![1];
  for (let tick = 1; tick < ticks.count; tick++) {
    const before = values[tick - 1]!;
    if (!isPresent[tick]) values[tick] = before;
    const value = values[tick]!;
    const isSet = kind === 'clock' ? value !== before : kind === 'counter' && value < before;
    lastSetAt[tick] = isSet ? tick : lastSetAt[tick - 1]!;
    totals[tick] = totals[tick - 1]! + ((isSet ? value : value - before) || 0);
  }
  return { labels, kind, values, isPresent, bornAt: ticks.at(points[0]![0]), totals, lastSetAt, perMs };
}

/** A timestamp that is set during a run is at most this far from the time of the scrape. */
const CLOCK_OFF_MS_MAX = 10 * 60_000;

/** The units in a millisecond of a series whose every new value is about the time of day; 0 for any other series. */
function clockUnit(name: string, points: MatrixSeries['points']): number {
  const set = points.filter(([, value], i) => i > 0 && value !== points[i - 1]![1]);
  if (set.length === 0 || /_bytes(_total)?$/.test(name)) return 0;
  const fits = (perMs: number) => set.every(([time, value]) => Math.abs(value / perMs - time) < CLOCK_OFF_MS_MAX);
  return [1e-3, 1, 1e3, 1e6].find(fits) ?? 0;
}

/**
 * Exporters declare some counters as gauges or not at all, so the way in which the rules read a metric counts, too. The
 * name decides only if nothing else does.
 */
function isCounter(name: string, points: MatrixSeries['points'], hints: KindHints): boolean {
  if (hints.isCounter[name] === true || /uptime/i.test(name)) return true;
  // A counter may be reset in a run, but what falls again and again is a gauge.
  const falls = points.filter(([, value], i) => i > 0 && value < points[i - 1]![1]).length;
  if (hints.rated.has(name)) return hints.isCounter[name] === undefined || falls <= 1;
  return hints.isCounter[name] === undefined && falls <= 1 && /_(total|count|sum|bucket)$/.test(name);
}

/** A key that the series of one histogram or summary share. */
export function familyOf({ labels: { __name__: name = '', le: _, ...labels } }: Track): string {
  return `${name.replace(/_(bucket|sum|count)$/, '')} ${keyOf(labels)}`;
}

/** The increments of a counter in the ticks after `from`, up to and including `to`. */
export function increments({ totals }: Track, from: number, to: number): number[] {
  const gains: number[] = [];
  for (let tick = from; tick < to; tick++) gains.push(totals[tick + 1]! - totals[tick]!);
  return gains;
}
