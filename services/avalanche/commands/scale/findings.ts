/** Computes results across runs: peaks, fits, and the series that the rules judge. */

import {
  mean,
  processesOf,
  type Resource,
  type SimulationFigures,
  type WrittenSeries,
} from '../../../../orchestrator/index.ts';
import { HARDWARE } from '../../../../simulator/cluster/hardware.ts';
import type { MadeRun, ScaleRun } from './runs.ts';

export type Point = readonly [x: number, y: number];

export interface Fit {
  readonly points: readonly Point[];
  readonly slope: number;
  readonly intercept: number;
  readonly r2: number;
}

export interface Fits {
  /** Peak throughput against the number of processes. It is not judged: every process works on every transaction. */
  readonly throughput?: Fit;
  /** Peak throughput against the cores of each process. */
  readonly throughputByCores?: Fit;
  /** p95 to accepted against the decimal logarithm of the number of nodes. */
  readonly latency?: Fit;
  /** The same to confirmed. It is not judged: it is the time of the slowest 3 % of the processes. */
  readonly confirmedLatency?: Fit;
}

const PEAK_SECONDS = 10;
/** A line through two points always fits, so a fit needs three. */
const POINTS_MIN = 3;

export function madeOf(runs: readonly ScaleRun[], group?: string): MadeRun[] {
  return runs.filter((run): run is MadeRun => run.made !== undefined && run.group === (group ?? run.group));
}

/** The best ten seconds in a row, and the share of each resource that was in use then. */
export function peakOf({ timeline }: SimulationFigures): {
  readonly perSecond: number;
  readonly used: Record<Resource, number>;
} {
  const windows = timeline
    .slice(0, Math.max(1, timeline.length - PEAK_SECONDS + 1))
    .map((_, from) => timeline.slice(from, from + PEAK_SECONDS));
  const rates = windows.map((seconds) => mean(seconds.map(({ served }) => served)));
  const best = windows[rates.indexOf(Math.max(...rates))]!;
  const resources = Object.keys(best[0]!.used) as Resource[];
  const used = resources.map((resource) => [resource, mean(best.map((second) => second.used[resource]))]);
  return { perSecond: Math.max(...rates), used: Object.fromEntries(used) };
}

/** Fits a line by least squares; undefined for too few points. */
export function fitLine(points: readonly Point[]): Fit | undefined {
  if (points.length < POINTS_MIN) return undefined;
  const meanX = mean(points.map(([x]) => x));
  const meanY = mean(points.map(([, y]) => y));
  const xy = mean(points.map(([x, y]) => (x - meanX) * (y - meanY)));
  const xx = mean(points.map(([x]) => (x - meanX) ** 2));
  const yy = mean(points.map(([, y]) => (y - meanY) ** 2));
  return { points, slope: xy / xx, intercept: meanY - (xy / xx) * meanX, r2: yy === 0 ? 1 : xy ** 2 / (xx * yy) };
}

/** The largest y / x of the further points, compared with that of the first. Below 1, y grows more slowly than x at every size. */
export function growthOf({ points }: Fit): number {
  const [first, ...others] = points.toSorted(([a], [b]) => a - b).map(([x, y]) => y / x);
  return Math.max(...others) / first!;
}

/** R² of a line against N itself, for a fit against log N. If it is higher, the growth is not that of a logarithm, however small it is. */
export function linearFitOf({ points }: Fit): number {
  return fitLine(points.map(([x, y]) => [10 ** x, y]))!.r2;
}

export function coresOf({ made }: MadeRun): number {
  return made.record.scenario.simulator?.cores ?? HARDWARE.cores;
}

export function fitsOf(runs: readonly ScaleRun[]): Fits {
  const ramps = madeOf(runs, 'LT-002');
  const processes = ramps.map(({ made }) => processesOf(made.record.scenario));
  const fewest = ramps.filter((_, i) => processes[i] === Math.min(...processes));
  return {
    throughput: fitLine(
      ramps
        .filter((run) => coresOf(run) === HARDWARE.cores)
        .map(({ made }) => [processesOf(made.record.scenario), peakOf(made.figures).perSecond]),
    ),
    throughputByCores: fitLine(fewest.map((run) => [coresOf(run), peakOf(run.made.figures).perSecond])),
    latency: latencyFitOf(runs, 'accepted'),
    confirmedLatency: latencyFitOf(runs, 'confirmed'),
  };
}

function latencyFitOf(runs: readonly ScaleRun[], answer: 'accepted' | 'confirmed'): Fit | undefined {
  return fitLine(
    madeOf(runs, 'LT-003').flatMap(({ nodes, made: { figures } }): Point[] => {
      const p95 = figures[answer]?.p95 ?? null;
      return p95 === null ? [] : [[Math.log10(nodes), p95]];
    }),
  );
}

/** The series that `alerts/scale.rules.yml` judges. */
export function seriesOf(runs: readonly ScaleRun[], fits: Fits, timeMs: number): WrittenSeries[] {
  const gauge = (name: string, labels: Record<string, string>, value: number | null | undefined): WrittenSeries[] =>
    value === null || value === undefined
      ? []
      : [{ labels: { __name__: name, ...labels }, samples: [{ timeMs, value }] }];
  const ofRuns = madeOf(runs).flatMap(({ name: run, nodes, isComparison, made: { figures } }) => {
    const labels = (figure: string) => ({ figure, run, nodes: String(nodes) });
    return isComparison
      ? []
      : [
          ...gauge('gameday_scale_memory_bytes_per_node', labels('memory'), figures.memoryBytesPerNode),
          ...gauge(
            'gameday_scale_network_ratio',
            labels('bandwidth'),
            mean(figures.timeline.map(({ used }) => used.network)),
          ),
          ...gauge('gameday_scale_recovery_seconds', labels('recovery'), figures.recoverySeconds),
        ];
  });
  const { throughputByCores: throughput, latency } = fits;
  return [
    ...ofRuns,
    // A throughput that does not rise has not scaled, however straight it is.
    ...gauge(
      'gameday_scale_fit_ratio',
      { figure: 'throughput' },
      throughput && (throughput.slope > 0 ? throughput.r2 : 0),
    ),
    ...gauge('gameday_scale_fit_ratio', { figure: 'latency' }, latency?.r2),
    ...gauge('gameday_scale_growth_ratio', { figure: 'latency' }, latency && growthOf(latency)),
    ...gauge('gameday_scale_linear_fit_ratio', { figure: 'latency' }, latency && linearFitOf(latency)),
  ];
}
