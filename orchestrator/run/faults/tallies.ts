/** Reads from the run's Prometheus how many of k6's requests and checks were served and failed in each push. */

import type { RunRecord } from '../../model/index.ts';
import type { PromApi } from '../../programs/index.ts';
import type { Tallies, Tally } from './way_back.ts';

type LoadRecord = NonNullable<RunRecord['load']>;
type Labels = Readonly<Record<string, string | undefined>>;
type Points = readonly (readonly [at: number, value: number])[];

const OF_LOAD = '{group!~"::(setup|teardown)(::.*)?"}';
/** k6 may push its first counts before the run notes that the load has begun. */
const EARLY_MS = 5000;
/** Each series has the time of its own last request, so the series of one push are gathered by rounding up to this. */
const GRID_MS = 500;

/** For each protocol, k6's counter and whether its labels are those of a served request. */
const COUNTERS: Readonly<Record<string, (labels: Labels) => boolean>> = {
  k6_http_reqs_total: ({ status = '', expected_response: expected }) =>
    status !== '0' && (expected === undefined ? !/^[45]/.test(status) : expected === 'true'),
  k6_grpc_req_duration_seconds: ({ status = '0' }) => status === '0',
  k6_ws_sessions_total: ({ status }) => status === '101',
};

/** Gameday's library says itself whether an operation was served. It may retry a request, or expect a status such as 404. */
const OPERATIONS: typeof COUNTERS = { k6_operations_total: ({ outcome }) => outcome === 'ok' };

export async function readTallies(api: Pick<PromApi, 'samples'>, load: LoadRecord): Promise<Tallies> {
  const now = Date.now();
  const read = (metric: string) => api.samples(`${metric}${OF_LOAD}`, now, now - load.from + EARLY_MS);
  const requests: Tally[] = [];
  const hasOperations = (await read('k6_operations_total')).length > 0;
  for (const [metric, isServed] of Object.entries(hasOperations ? OPERATIONS : COUNTERS)) {
    for (const { labels, points, histograms } of await read(metric)) {
      // A status that the script names may be one that it provokes.
      if (!isServed(labels) && load.namedStatuses?.includes(Number(labels.status))) continue;
      const counts = [...points, ...histograms.map(([at, { count }]) => [at, Number(count)] as const)];
      const name = hasOperations ? `the operation ${labels.operation}` : requestName(labels);
      for (const [at, count] of changes(counts, load, 0))
        requests.push({
          name,
          at,
          ...(isServed(labels) ? { served: count, failed: 0 } : { served: 0, failed: count }),
        });
    }
  }
  // k6 pushes only the share of a check that has passed so far. It falls, or stays 0, while the check fails.
  const checks = (await read('k6_checks_rate')).flatMap(({ labels, points }) =>
    changes(points, load, 1).map(([at, change], place): Tally => {
      const failed = Number(change < 0 || points[place]![1] === 0);
      return { name: `the check "${labels.check}"`, at, served: 1 - failed, failed };
    }),
  );
  const byTime = (one: Tally, other: Tally) => one.at - other.at;
  return { requests: requests.sort(byTime), checks: checks.sort(byTime) };
}

/** Returns how much a series has changed at each point. Each k6 process begins anew at `initial`. */
function changes(points: Points, { segmentEnds = [] }: LoadRecord, initial: number): Points {
  return points.map(([at, value], place) => {
    const [lastAt = at, last = initial] = points[place - 1] ?? [];
    const isNew = segmentEnds.slice(0, -1).some((end) => lastAt <= end && end < at);
    return [Math.ceil(at / GRID_MS) * GRID_MS, value - (isNew ? initial : last)];
  });
}

/** Leaves out the address and the query, which may hold secrets, and the parts of the path that differ from request to request. */
function requestName({ method = '', name, url = '' }: Labels): string {
  const path = (name ?? url).replace(/^\w+:\/\/[^/]*|\?.*/g, '').replace(/(?<=\/)[^/]*\d[^/]*/g, '#');
  return `${method} ${path}`.trim();
}
