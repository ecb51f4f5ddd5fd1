/** Reads what the clients did from the counts that k6 pushes to Prometheus once a second. Unlike samples, they suit any load. */

import { groupBy } from '../../../basics/group_by.ts';
import type { RunRecord } from '../../model/record.ts';
import type { MatrixSeries, PromApi } from '../../programs/prometheus/api.ts';
import type { Ended } from './outages.ts';
import {
  checkName,
  IS_SERVED,
  operationName,
  requestName,
  type Tags,
  type Tallies,
  type Tally,
  type Users,
} from './tallies.ts';

type LoadRecord = NonNullable<RunRecord['load']>;

const OF_LOAD = 'group!~"::(setup|teardown)(::.*)?"';
/** k6 may push its first counts before the run notes that the load has begun. */
const EARLY_MS = 5000;
export const PUSH_MS = 1000;
/** Each series has the time of its own last request, so the series of one push are gathered by rounding up to this. */
const GRID_MS = 500;

/** A read looks this far behind the last one, since a push may arrive late. */
const OVERLAP_MS = 10_000;

type Histogram = MatrixSeries['histograms'][number][1];

/** For each metric, whether a series counts what was served. Null for one that only tells how long requests took. */
type Sources = Readonly<Record<string, ((tags: Tags) => boolean) | null>>;

const OPERATIONS: Sources = { k6_operations_total: IS_SERVED.operation, k6_operation_duration_seconds: null };
const REQUESTS: Sources = {
  k6_http_reqs_total: IS_SERVED.http,
  k6_http_req_duration_seconds: null,
  k6_grpc_req_duration_seconds: IS_SERVED.grpc,
  k6_ws_sessions_total: IS_SERVED.ws,
};

interface Push {
  readonly at: number;
  readonly count: number;
  readonly histogram?: Histogram;
}

/** Reads the operations of Gameday's k6 library, or else the script's requests. */
export class PushedRequests {
  readonly #api: Pick<PromApi, 'samples'>;
  readonly #namedStatuses: readonly number[];
  readonly #lastPushes = new Map<string, Push>();
  #readAt: number;
  hasOperations = false;

  constructor(api: Pick<PromApi, 'samples'>, { from, namedStatuses = [] }: LoadRecord) {
    this.#api = api;
    this.#namedStatuses = namedStatuses;
    this.#readAt = from;
  }

  /** Returns what was pushed since the last call. */
  async read(): Promise<Ended[]> {
    const now = Date.now();
    const read = (sources: Sources) => {
      const selector = `{__name__=~"${Object.keys(sources).join('|')}",${OF_LOAD}}`;
      return this.#api.samples(selector, now, now - this.#readAt + OVERLAP_MS);
    };
    const found = await read(this.hasOperations ? OPERATIONS : { ...OPERATIONS, ...REQUESTS });
    this.hasOperations ||= found.some(({ labels }) => labels.__name__ === 'k6_operations_total' && 'outcome' in labels);
    this.#readAt = now;
    return found.flatMap((series) => this.#added(series));
  }

  #added({ labels, points, histograms }: MatrixSeries): Ended[] {
    const isServed = (this.hasOperations ? OPERATIONS : REQUESTS)[labels.__name__!];
    if (isServed === undefined) return [];
    const key = JSON.stringify(labels);
    const name = this.hasOperations ? operationName(labels) : requestName(labels);
    const isRejected = isServed?.(labels) === false && this.#namedStatuses.includes(Number(labels.status));
    const all: Push[] = [
      ...points.map(([at, count]) => ({ at, count })),
      ...histograms.map(([at, histogram]) => ({ at, count: Number(histogram.count), histogram })),
    ];
    return all.flatMap((push) => {
      const { at, count, histogram } = push;
      const known = this.#lastPushes.get(key);
      if (known !== undefined && at <= known.at) return [];
      this.#lastPushes.set(key, push);
      // Each k6 process counts from 0.
      const last = known !== undefined && known.count <= count ? known : undefined;
      const added = count - (last?.count ?? 0);
      if (added === 0) return [];
      const from = at - (histogram === undefined ? 0 : Math.round(longestMs(histogram, last?.histogram)));
      const good = isServed?.(labels) ? added : 0;
      return { name, from, at, good, bad: isServed === null ? 0 : added - good, isRejected };
    });
  }
}

/** Returns the upper bound of the highest bucket that has grown. */
function longestMs(histogram: Histogram, last: Histogram | undefined): number {
  const earlier = new Map(last?.buckets?.map(([, , seconds, count]) => [seconds, count]));
  return 1000 * Number(histogram.buckets?.findLast(([, , seconds, count]) => earlier.get(seconds) !== count)?.[2] ?? 0);
}

const onGrid = (at: number) => Math.ceil(at / GRID_MS) * GRID_MS;

export async function readTallies(api: Pick<PromApi, 'samples'>, load: LoadRecord): Promise<Tallies> {
  const now = Date.now();
  const read = (metric: string) => api.samples(`${metric}{${OF_LOAD}}`, now, now - load.from + EARLY_MS);
  const requests = await new PushedRequests(api, load).read();
  return {
    requests: requests.filter(({ good, bad }) => good + bad > 0).map((tally) => ({ ...tally, at: onGrid(tally.at) })),
    checks: (await read('k6_checks_rate')).flatMap((series) => checksOf(series, load)),
    users: (await read('k6_vus')).flatMap(({ points }) => points.map(([at, count]) => ({ at, count }))),
    iterations: (await read('k6_iteration_duration_seconds')).flatMap((series) => iterationsOf(series, load)),
  };
}

/** Returns each point with the value before it, and the number of points before it. Each k6 process begins anew. */
function pushes<Value>(points: readonly (readonly [number, Value])[], load: LoadRecord) {
  // Processes that overlap have series of their own.
  const { segmentEnds = [] } = load.segmentStarts === undefined ? load : {};
  const byProcess = groupBy(points, ([at]) => segmentEnds.slice(0, -1).filter((end) => end < at).length);
  return [...byProcess.values()].flatMap((some) =>
    some.map(([at, value], place) => ({
      at: onGrid(at),
      value,
      last: some[place - 1]?.[1],
      place,
    })),
  );
}

/**
 * k6 pushes only the share of a check that has passed so far. So each push counts as one check, and how much of it failed is
 * estimated from how far that share fell. A share that rises shows no failure.
 */
function checksOf({ labels, points }: MatrixSeries, load: LoadRecord): Tally[] {
  return pushes(points, load).map(({ at, value, last = 1, place }) => {
    const bad = value > last ? 0 : Math.min(1, 1 - value + (last - value) * place);
    return { name: checkName(labels), at, good: 1 - bad, bad };
  });
}

/** Takes the iterations of each push as one, which lasts as long and keeps as many users busy as they can have. */
function iterationsOf({ labels, histograms }: MatrixSeries, load: LoadRecord): Users['iterations'] {
  return pushes(histograms, load).map(({ at, value, last }) => {
    const added = (field: 'count' | 'sum') => Number(value[field]) - Number(last?.[field] ?? 0);
    const from = at - GRID_MS - PUSH_MS - longestMs(value, last);
    return { name: labels.scenario ?? '', from, to: at, users: Math.ceil(Math.min(added('count'), added('sum'))) };
  });
}
