/**
 * The figures of a small record, and whether two of them differ by more than two runs of the same thing do. Pure.
 *
 * Two single runs have two kinds of noise. The samples of a run show how far its figure moves by itself: that is the range of a
 * `Measure`. They cannot show what shifts a whole run, such as another program on the machine. So a difference counts
 * only if the two ranges lie apart, and if it is larger than the yardstick of its figure.
 */
import { compare, type Yardstick } from '../../model/comparison.ts';
import { formatValue } from '../../model/format.ts';
import type { RequestTally } from '../../model/requests/tally.ts';
import type { HistoryEntry, Measure, MemberUsage, Served } from './entry.ts';

export interface Quantity<Of> extends Yardstick {
  readonly name: string;
  readonly unit: string;
  readonly isHigherBetter?: true;
  of(measured: Of): Measure | undefined;
}

/** One stall delays all requests that are under way, so a second of load has at most this many independent samples. */
const INDEPENDENT_PER_SECOND = 30;
const STANDARD_ERRORS = 2;
/** With fewer requests, nothing is said about their latency. */
const TIMED_MIN = 10;
/** The range of a percentile whose histogram is unknown, as a factor. */
const UNKNOWN_RANGE = 1.25;
/** In seconds. */
const TIME_SLICE = 0.003;

/** The load is cut into this many periods, to see how a figure wanders within one run. */
export const PERIODS = 8;

/** Requests, in all and in each period. */
export interface Samples {
  readonly tally: RequestTally;
  readonly periods: readonly RequestTally[];
}

/**
 * Gives a percentile its range. That covers the ranks between which the true percentile lies, and the percentile of each
 * period but the fastest and the slowest.
 */
export function withRange(value: number, share: number, { tally, periods }: Samples, seconds: number): Measure {
  const samples = Math.min(tally.timed, INDEPENDENT_PER_SECOND * seconds);
  const margin = STANDARD_ERRORS * Math.sqrt((share * (1 - share)) / samples);
  const byChance =
    samples === 0
      ? [value / UNKNOWN_RANGE, value * UNKNOWN_RANGE]
      : [tally.quantile(Math.max(0, share - margin))!, tally.quantile(Math.min(1, share + margin))!];
  const overTime = periods.flatMap((period) => period.quantile(share) ?? []).sort((one, other) => one - other);
  const all = [value, ...byChance, ...overTime.slice(1, -1)];
  return [rounded(value), rounded(Math.min(...all), 3), rounded(Math.max(...all), 3)];
}

/** By default it keeps so many digits that the figure is printed as in the report. */
export function rounded(value: number, digits = 9): number {
  return Number(value.toPrecision(digits));
}

/** A count of independent events has a standard error of 0.5 in its square root. The range is three of them. */
function ofCount(count: number, per: number): Measure {
  const root = Math.sqrt(count);
  return [count / per, Math.max(0, root - 1.5) ** 2 / per, (root + 1.5) ** 2 / per];
}

const exactly = (value: number | undefined): Measure | undefined =>
  value === undefined ? undefined : [value, value, value];

function percentile(name: 'p50' | 'p95' | 'p99', factor: number, least: number): Quantity<Served> {
  const of = ({ [name]: measure, count }: Served): Measure | undefined =>
    measure && count < TIMED_MIN ? [measure[0], 0, Number.POSITIVE_INFINITY] : measure;
  return { name, unit: 's', factor, least, of };
}

export const P50 = percentile('p50', 1.2, 0.001);
export const P95 = percentile('p95', 1.5, 0.01);
export const P99 = percentile('p99', 2, 0.025);

/** Whether other programs took so much of the CPUs that requests had to wait for them. */
export function wasBusy({ othersShare = 0 }: HistoryEntry): boolean {
  return othersShare >= 0.5;
}

/**
 * The load of other programs differs more between two runs than within one. A latency that depends on it wanders within
 * its run, too, so its range reaches twice as far. A request may also wait for a time slice of the scheduler.
 */
export function whenBusy(percentile: Quantity<Served>): Quantity<Served> {
  const widened = ([value, low, high]: Measure): Measure =>
    value === 0 ? [value, low, high] : [value, low ** 2 / value, high ** 2 / value];
  const of = (served: Served) => {
    const measure = percentile.of(served);
    return measure && widened(measure);
  };
  return { ...percentile, least: Math.max(percentile.least, TIME_SLICE), of };
}

export const ERRORS: Quantity<Served> = {
  name: 'Errors',
  unit: 'percentunit',
  // Failures come in bursts, whose lengths vary.
  factor: 1.5,
  least: 0,
  of: ({ failed, count }) => (failed === undefined || count === 0 ? undefined : ofCount(failed, count)),
};
export const THROUGHPUT: Quantity<Served> = {
  name: 'Throughput',
  unit: '/s',
  isHigherBetter: true,
  factor: 1.15,
  least: 0,
  of({ perSecond, count, failed = 0 }) {
    const margin = 1 / Math.sqrt(Math.max(1, count - failed));
    return [perSecond, perSecond * (1 - margin), perSecond * (1 + margin)];
  },
};
export const CPU: Quantity<MemberUsage> = {
  name: 'CPU',
  unit: 'cores',
  factor: 1.5,
  least: 0.05,
  of: ({ cores }) => exactly(cores),
};
export const MEMORY: Quantity<Pick<MemberUsage, 'memoryBytes'>> = {
  name: 'Memory',
  unit: 'bytes',
  factor: 1.25,
  least: 16 * 2 ** 20,
  of: ({ memoryBytes }) => exactly(memoryBytes),
};
/** A recovery is one sample, and depends on timeouts that are drawn at random. */
export const RECOVERY: Quantity<number> = { name: 'Recovery', unit: 's', factor: 2, least: 2, of: exactly };

export type Direction = 'better' | 'worse' | null;

/** Whether `a` is better or worse than `b`. Null within the noise. */
export function trendOf<Of>(quantity: Quantity<Of>, a: Of | undefined, b: Of | undefined): Direction {
  const [one, other] = [a, b].map((each) => (each === undefined ? undefined : quantity.of(each)));
  if (one === undefined || other === undefined || (one[1] <= other[2] && other[1] <= one[2])) return null;
  const level = ([amount]: Measure) => ({ amount, units: 1 });
  if (!compare([[level(other), level(one)]], quantity).hasChanged) return null;
  return one[0] > other[0] === (quantity.isHigherBetter ?? false) ? 'better' : 'worse';
}

export function valueIn<Of>(quantity: Quantity<Of>, measured: Of | undefined): number | undefined {
  return measured === undefined ? undefined : quantity.of(measured)?.[0];
}

/** Formats a value as the report of its run does. */
export function valueText(value: number | null | undefined, unit: string): string {
  if (value == null) return '–';
  if (unit === '/s') return `${formatValue(value, 'none')}/s`;
  // 100 % must mean all of them.
  return formatValue(unit === 'percentunit' && value < 1 ? Math.min(value, 0.999) : value, unit);
}

/** Each is null if the run did not measure it. */
export interface MainFigures {
  /** What was served per second. */
  readonly throughput: number | null;
  /** This percentile and the next two are in seconds. */
  readonly p50: number | null;
  readonly p95: number | null;
  readonly p99: number | null;
  /** The share that failed, from 0 to 1. */
  readonly errors: number | null;
  /** The sum of the members' peaks. */
  readonly memoryBytes: number | null;
}

export function mainFiguresOf({ served, memoryBytes }: Partial<HistoryEntry> = {}): MainFigures {
  const of = (quantity: Quantity<Served>) => valueIn(quantity, served) ?? null;
  return {
    throughput: of(THROUGHPUT),
    p50: of(P50),
    p95: of(P95),
    p99: of(P99),
    errors: of(ERRORS),
    memoryBytes: memoryBytes ?? null,
  };
}

export function figureText<Of>(quantity: Quantity<Of>, measured: Of | undefined): string {
  return valueText(valueIn(quantity, measured), quantity.unit);
}
