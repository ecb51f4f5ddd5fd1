// @needs prometheus

/** The rates of the live page, asked of a real Prometheus that has what k6 pushes for a script of the user's own. */
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import type { Prometheus } from '../../programs/prometheus/server.ts';
import { store } from '../../programs/prometheus/write_series.ts';
import { startJudge } from '../../testing/prometheus.ts';
import { findTraffic, latencyQuery, type Traffic, trafficOfLoad } from './traffic.ts';

const NOW = Math.floor(Date.now() / 1000) * 1000;
const at = (second: number) => NOW + second * 1000;
const CANDIDATES = trafficOfLoad(3_600_000);
const [, HTTP, GRPC] = CANDIDATES as [Traffic, Traffic, Traffic];
const SECONDS = Array.from({ length: 31 }, (_, place) => place - 30);

let prometheus: Prometheus;

function requests(labels: Record<string, string>, counts: readonly (readonly [second: number, count: number])[]) {
  const samples = counts.map(([second, value]) => ({ timeMs: at(second), value }));
  return { labels: { __name__: 'k6_http_reqs_total', ...labels }, samples };
}

/** Calls that each took between 0.5 and 1 s. */
function calls(status: string, perSecond: number): WrittenSeries {
  const empty = { schema: 0, zeroThreshold: 0, zeroCount: 0, negativeSpans: [], negativeCounts: [] };
  const samples = SECONDS.map((second) => {
    const count = perSecond * (second + 31);
    const buckets = { positiveSpans: [{ offset: 0, length: 1 }], positiveCounts: [count] };
    return { timeMs: at(second), histogram: { ...empty, ...buckets, count, sum: count } };
  });
  return { labels: { __name__: 'k6_grpc_req_duration_seconds', status }, samples };
}

async function valueAt(expr: string, second: number): Promise<number | undefined> {
  return (await prometheus.api.query(expr, at(second)))[0]?.value;
}

// Hooks run in this order, so Prometheus stops before its folder is removed.
afterAll(() => prometheus?.stop());
const directory = temporaryFolder();
beforeAll(async () => {
  prometheus = await startJudge(directory);
});

test('gRPC calls count by their status, and a request of setup() does not make the load one of HTTP', async () => {
  const setUp = requests({ gameday_address: 'setup', expected_response: 'true' }, [[0, 1]]);
  await store([calls('0', 10), calls('14', 2), setUp], prometheus.api);
  expect(await findTraffic(prometheus.api, CANDIDATES)).toBe(GRPC);
  expect(await valueAt(GRPC.succeeded(4000), -2)).toBeCloseTo(10);
  expect(await valueAt(GRPC.failed!(4000), -2)).toBeCloseTo(2);
  expect(await valueAt(latencyQuery(GRPC, 0.5, 4000), -2)).toBeCloseTo(Math.SQRT1_2);
});

test('requests count although their series is new, has one sample, or has rested for a quarter of an hour', async () => {
  const ok = { expected_response: 'true' };
  const failed = { expected_response: 'false' };
  await store(
    [
      requests({ ...failed, status: '503' }, [
        [-900, 1000],
        [-10, 1008],
      ]),
      requests({ ...failed, status: '0' }, [[-20, 40]]),
      requests(
        { ...ok, url: '/steady' },
        SECONDS.map((second) => [second, 50 * (second + 31)]),
      ),
      requests({ ...ok, url: '/items/7' }, [[-5, 4]]),
    ],
    prometheus.api,
  );
  expect(await findTraffic(prometheus.api, CANDIDATES)).toBe(HTTP);
  const failures = await Promise.all([-19, -14, -9, -2].map((second) => valueAt(HTTP.failed!(4000), second)));
  expect(failures).toEqual([10, 0, 2, 0]);
  const successes = await Promise.all([-10, -4, 0].map((second) => valueAt(HTTP.succeeded(4000), second)));
  expect(successes).toEqual([50, 51, 50]);
});
