// @needs prometheus

import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
/** The rates of the live page, recorded from a real Prometheus that has what k6 pushes for a script of the user's own. */
import { Recorder } from '../../load/recorder.ts';
import type { RunRecord } from '../../model/record.ts';
import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import type { Prometheus } from '../../programs/prometheus/server.ts';
import { store } from '../../programs/prometheus/write_series.ts';
import { startJudge } from '../../testing/prometheus.ts';
import { trafficOfLoad } from './traffic.ts';

const NOW = Math.floor(Date.now() / 1000) * 1000;
const at = (second: number) => NOW + second * 1000;
const SECONDS = Array.from({ length: 31 }, (_, place) => place - 30);

let prometheus: Prometheus;

/** Requests that each took between 0.92 and 1 s. */
function requests(labels: Record<string, string>, counts: readonly (readonly number[])[]): WrittenSeries {
  const empty = { schema: 3, zeroThreshold: 0, zeroCount: 0, negativeSpans: [], negativeCounts: [] };
  const samples = counts.map(([second = 0, count = 0]) => {
    const buckets = { positiveSpans: [{ offset: 0, length: 1 }], positiveCounts: [count] };
    return { timeMs: at(second) - 1, histogram: { ...empty, ...buckets, count, sum: count } };
  });
  return { labels: { __name__: 'k6_http_req_duration_seconds', ...labels }, samples };
}

const steady = (perSecond: number) => SECONDS.map((second) => [second, perSecond * (second + 31)]);

const run = temporaryFolder();
// Hooks run in this order, so Prometheus stops before its folder is removed.
afterAll(() => prometheus?.stop());
const directory = temporaryFolder();
beforeAll(async () => {
  prometheus = await startJudge(directory);
});

test('requests count although their series is new, has one sample, or has rested since before a resume', async () => {
  const record = (startedAt: number) =>
    new Recorder(run, { startedAt, scenario: { load: {} } } as RunRecord, prometheus.api).record(() => {});
  await store([requests({ status: '503' }, [[-200, 1000]])], prometheus.api);
  await record(at(-300));
  const grpc = { __name__: 'k6_grpc_req_duration_seconds' };
  await store(
    [
      requests({ status: '503' }, [[-10, 1008]]),
      requests({ status: '0' }, [[-20, 40]]),
      requests({ status: '200', url: '/items/7' }, [[-3, 4]]),
      requests({ status: '200', gameday_address: 'setup' }, [[-15, 400]]),
      requests({ ...grpc, status: '0' }, steady(50)),
      requests({ ...grpc, status: '14' }, steady(2)),
    ],
    prometheus.api,
  );
  await record(at(-3000));
  const traffic = (await trafficOfLoad(run)(prometheus.api))!;
  const rates = await traffic.rates(prometheus.api, { fromMs: at(-18), toMs: at(-3), stepMs: 5000 }, 4000);
  expect(rates.map(({ failed }) => Math.round(failed!))).toEqual([12, 2, 4, 2]);
  expect(rates.map(({ succeeded }) => Math.round(succeeded!))).toEqual([50, 50, 50, 51]);
  expect(rates[0]!.latencies[0]).toBeCloseTo(0.958);
  expect(traffic.total!.failed).toBe(1008 + 40 + 62);
});
