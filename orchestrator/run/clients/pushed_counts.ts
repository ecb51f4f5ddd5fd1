/** Reads what the clients did from the counts that k6 pushes to Prometheus once a second. Unlike samples, they suit any load. */

import { groupBy } from '../../../basics/group_by.ts';
import type { RunRecord } from '../../model/index.ts';
import type { MatrixSeries, PromApi } from '../../programs/index.ts';
import { checkName, IS_SERVED, operationName, requestName, type Tallies, type Tally, type Users } from './tallies.ts';

type LoadRecord = NonNullable<RunRecord['load']>;

const OF_LOAD = '{group!~"::(setup|teardown)(::.*)?"}';
/** k6 may push its first counts before the run notes that the load has begun. */
const EARLY_MS = 5000;
const PUSH_MS = 1000;
/** Each series has the time of its own last request, so the series of one push are gathered by rounding up to this. */
const GRID_MS = 500;

const COUNTERS = {
  k6_http_reqs_total: IS_SERVED.http,
  k6_grpc_req_duration_seconds: IS_SERVED.grpc,
  k6_ws_sessions_total: IS_SERVED.ws,
};

export async function readTallies(api: Pick<PromApi, 'samples'>, load: LoadRecord): Promise<Tallies> {
  const now = Date.now();
  const read = (metric: string) => api.samples(`${metric}${OF_LOAD}`, now, now - load.from + EARLY_MS);
  const hasOperations = (await read('k6_operations_total')).length > 0;
  const requests: Tally[] = [];
  const counters = hasOperations ? { k6_operations_total: IS_SERVED.operation } : COUNTERS;
  for (const [metric, isServed] of Object.entries(counters)) {
    for (const { labels, points, histograms } of await read(metric)) {
      const name = hasOperations ? operationName(labels) : requestName(labels);
      const isRejected = !isServed(labels) && load.namedStatuses?.includes(Number(labels.status));
      const counts = [...points, ...histograms.map(([at, { count }]) => [at, Number(count)] as const)];
      for (const { at, value, last = 0 } of pushes(counts, load)) {
        const good = isServed(labels) ? value - last : 0;
        if (value > last) requests.push({ name, at, good, bad: value - last - good, isRejected });
      }
    }
  }
  return {
    requests,
    checks: (await read('k6_checks_rate')).flatMap((series) => checksOf(series, load)),
    users: (await read('k6_vus')).flatMap(({ points }) => points.map(([at, count]) => ({ at, count }))),
    iterations: (await read('k6_iteration_duration_seconds')).flatMap((series) => iterationsOf(series, load)),
  };
}

/** Returns each point with the value before it, and the number of points before it. Each k6 process begins anew. */
function pushes<Value>(points: readonly (readonly [number, Value])[], { segmentEnds = [] }: LoadRecord) {
  const byProcess = groupBy(points, ([at]) => segmentEnds.slice(0, -1).filter((end) => end < at).length);
  return [...byProcess.values()].flatMap((some) =>
    some.map(([at, value], place) => ({
      at: Math.ceil(at / GRID_MS) * GRID_MS,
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
    const earlier = new Map(last?.buckets?.map(([, , seconds, count]) => [seconds, count]));
    const longest = value.buckets?.findLast(([, , seconds, count]) => earlier.get(seconds) !== count)?.[2] ?? 0;
    const added = (field: 'count' | 'sum') => Number(value[field]) - Number(last?.[field] ?? 0);
    const from = at - GRID_MS - PUSH_MS - Number(longest) * 1000;
    return { name: labels.scenario ?? '', from, to: at, users: Math.ceil(Math.min(added('count'), added('sum'))) };
  });
}
