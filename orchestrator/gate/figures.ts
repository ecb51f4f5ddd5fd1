/** The one list of what the gate compares. The judging, the tables, `gate.json` and the manual derive from it. */

/** For a figure that is measured to a few percent. A pass has to show that it has not got worse. */
interface FineLimit {
  readonly kind: 'fine';
  /** The change that fails the gate: 0.1 is 10 % worse. */
  readonly change: number;
  /** A pass needs an upper bound below this. */
  readonly upperMax: number;
}

/** For a figure that is noisy, or that sound changes move. Only a large change fails, and wide bounds do not prevent a pass. */
interface CoarseLimit {
  readonly kind: 'coarse';
  readonly change: number;
  /** A failure also needs this difference, in the figure's unit. */
  readonly least: number;
}

export type Limit = FineLimit | CoarseLimit;

export interface FigureKind {
  readonly name: string;
  /** More is worse, except for `ops`, which is operations per second. */
  readonly unit: 'ops' | 's' | 'bytes';
  /** How it is measured, for the manual. */
  readonly meaning: string;
  /** Without one, the figure is only shown. */
  readonly limit?: Limit;
}

/** A smaller change of a fine figure does not fail the gate. `RegressionOver10Percent` has the same number. */
export const CHANGE_MIN = 0.1;
/** A coarse figure has certainly got worse if its lower bound is above this. `RegressionOverLimit` has the same number. */
export const CERTAIN_CHANGE = 0.2;
/** A certain change below the limit is named from this share of the limit's `least`. */
const NOTABLE_SHARE = 0.25;

const FINE = { kind: 'fine', change: CHANGE_MIN, upperMax: 0.15 } as const;

const LIST = {
  throughput: {
    name: 'throughput',
    unit: 'ops',
    meaning: 'Operations per second at full speed.',
    limit: FINE,
  },
  cpu: {
    name: 'CPU time per operation',
    unit: 's',
    meaning: 'Of all services, at full speed. With think time, at the fixed rate.',
    limit: FINE,
  },
  p50: {
    name: 'median latency',
    unit: 's',
    meaning: 'Of an operation at the fixed rate.',
    limit: FINE,
  },
  p95: {
    name: 'p95 latency',
    unit: 's',
    meaning: 'Of an operation at the fixed rate.',
  },
  mean: {
    name: 'mean latency',
    unit: 's',
    meaning: 'Of an operation at the fixed rate. It replaces the throughput if the script has think time.',
    limit: FINE,
  },
  p99: {
    name: 'p99 of responses',
    unit: 's',
    meaning: 'The slow tail of all successful responses, and of each frequent route.',
    // A trial has only a few responses beyond its p99, and a busy machine delays those by some milliseconds.
    limit: { kind: 'coarse', change: 1, least: 0.02 },
  },
  bytes: {
    name: 'bytes per response',
    unit: 'bytes',
    meaning: 'What k6 receives, with headers and before it is decompressed, averaged over all routes.',
    // A new header or field is no regression.
    limit: { kind: 'coarse', change: 0.5, least: 2 ** 10 },
  },
  memory: {
    name: 'memory',
    unit: 'bytes',
    meaning: 'Of all services and of each one, after the loads, without cached files.',
    // A garbage collector grows its heap in steps of tens of MiB.
    limit: { kind: 'coarse', change: 0.5, least: 64 * 2 ** 20 },
  },
  ready: {
    name: 'time to be ready',
    unit: 's',
    meaning: 'From the start of the first process or container until the system serves, without the build.',
    // A health check that passes one interval later does not quite double it.
    limit: { kind: 'coarse', change: 1, least: 2 },
  },
} satisfies Record<string, FigureKind>;

export type Figure = keyof typeof LIST;

export const FIGURES: Readonly<Record<Figure, FigureKind>> = LIST;
export const FIGURE_KEYS = Object.keys(LIST) as Figure[];

/** Each route's latency has a table of its own. A route has only a part of the requests, so its bounds are wider. */
export const ROUTE_LATENCY = {
  name: 'latency by route',
  unit: 's',
  meaning: 'The geometric mean of its successful responses at the fixed rate.',
  limit: { ...FINE, upperMax: 0.25 },
} satisfies FigureKind;

/** Turns a value into a cost, which is worse if it is higher, and a cost back into a value. */
export function asCost({ unit }: Pick<FigureKind, 'unit'>, value: number): number {
  return unit === 'ops' ? 1 / value : value;
}

/** Returns the smallest difference that is worth naming. */
export function notableDifference(limit: Limit): number {
  return limit.kind === 'fine' ? 0 : NOTABLE_SHARE * limit.least;
}

/** Returns the change from this value of the base that reaches the limit. */
export function changeLimit(limit: Limit, base: number): number {
  return limit.kind === 'fine' ? limit.change : Math.max(limit.change, limit.least / base);
}
