import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { RunContext } from '../context/run_context.ts';
import { timedLine } from '../inputs/history/timings.ts';
import type { ClusterNode } from '../members/types.ts';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import { clientsText, recoveryOf } from '../model/recovery.ts';
import type { MatrixSeries } from '../programs/prometheus/api.ts';
import { LoadWatch } from './watch.ts';

const PROBED: FaultRecord = {
  name: 'cut',
  kind: 'partition',
  target: 'any',
  injectedAt: 5000,
  serviceRecoveredAt: 5100,
  healedAt: 9000,
  recoveredAt: 9500,
};
const RECORD = {
  load: { from: 0, to: 20_000 },
  faults: [PROBED],
  startedAt: Date.now(),
  scenario: { load: { durationMs: 20_000 } },
} as unknown as RunRecord;

const MEMBERS = [
  { index: 0, label: 'api:0' },
  { index: 1, label: 'api:1' },
  { index: 2, label: 'db', service: 'db' },
] as ClusterNode[];

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-impact-'));
  mkdirSync(join(directory, 'history'));
});
afterEach(() => rmSync(directory, { recursive: true }));

async function watched(
  series: MatrixSeries[] = [],
  faults: object[] = [],
  probed = PROBED,
  record = RECORD,
  more = {},
) {
  const loaded = { manifest: { paths: { probe: '/' }, ...more }, scenario: { faults } };
  const journal = { record, directory: { path: directory } };
  const servedAt: number[] = [];
  rmSync(join(directory, 'requests.ndjson'), { force: true });
  const watch = new LoadWatch({ options: { loaded }, journal } as unknown as RunContext, {
    // Both queries of a look get all series, and nothing may count twice.
    api: { samples: async () => series, queryRange: async () => [] },
    members: MEMBERS,
    endLoad: () => {},
    changed: () => {},
    served: (_, at) => servedAt.push(at),
  });
  const all = [probed, ...record.faults.slice(1)];
  for (const fault of all) watch.withImpact(fault);
  await watch.finish();
  return { fault: watch.withImpact(probed), servedAt, all: all.map((fault) => watch.withImpact(fault)) };
}

function requests(status: string, seconds: readonly number[]): MatrixSeries {
  const labels = { __name__: 'k6_http_req_duration_seconds', method: 'GET', name: '/', status };
  return {
    labels,
    points: [],
    histograms: seconds.map((second, place) => [1000 * second, { count: `${10 * (place + 1)}`, sum: '0' }]),
  };
}

test('a failed request is charged to one fault', async () => {
  const inner = { ...PROBED, name: 'inner', injectedAt: 6500, healedAt: 7200, recoveredAt: 7500 };
  const series = [requests('200', [4, 5, 9, 10]), requests('500', [6, 7, 8])];
  const { all } = await watched(series, [], PROBED, { ...RECORD, faults: [PROBED, inner] });
  expect(all.map(({ impact }) => impact!.failed)).toEqual([10, 20]);
});

test.each<[Partial<FaultRecord>, true | undefined]>([
  [{ node: 0 }, undefined],
  [{ groups: [[0], [1]] }, undefined],
  [{ nodes: [0, 1] }, true],
  [{ servers: [{ position: 2, name: 'db' }] }, true],
])('without a probe, an outage counts only if a replica could have served: %j', async (struck, fromHeal) => {
  const { fault } = await watched([requests('200', [4, 11])], [], { ...PROBED, ...struck }, RECORD, { paths: {} });
  expect(fault.impact!.countsFromHeal).toBe(fromHeal);
});

test('the history overrules a probe, also across k6 processes', async () => {
  for (let at = 0; at < 20_000; at += 100) {
    const line = timedLine('write', at, 0, at >= 5000 && at < 13_000 ? 'failed' : 'ok');
    appendFileSync(join(directory, `history/${at < 10_000 ? 0 : 1}.ndjson`), `${line}\n`);
  }
  const { fault, servedAt } = await watched();
  expect(fault.impact).toEqual({ outages: [{ from: 5000, to: 13_000 }], failed: 80, counted: 'operations' });
  expect([fault.serviceRecoveredAt, servedAt]).toEqual([13_000, [13_000]]);
});

test("a plain script is followed by k6's counts", async () => {
  const { fault } = await watched([requests('200', [3, 4, 5, 9, 10, 11]), requests('500', [6, 7, 8])]);
  expect(fault.impact).toEqual({ outages: [{ from: 5000, to: 8000 }], failed: 30, counted: 'requests' });
});

test('a script whose requests all hang is not served again', async () => {
  const series = (__name__: string, seconds: number[]) => ({
    labels: { __name__, method: 'GET', name: '/' },
    points: seconds.map((second) => [1000 * second, 3] as const),
    histograms: [],
  });
  const [waiting, users] = [series('k6_gameday_waiting_total', [5]), series('k6_vus', [4, 6, 8, 10, 20])];
  const { fault, servedAt } = await watched([requests('200', [3, 4, 5]), waiting, users]);
  expect(clientsText(fault)).toBe('no answers for 15 s and ongoing, and 3 requests failed');
  expect([fault.serviceRecoveredAt, servedAt]).toEqual([undefined, []]);
});

test('the outage of a fault that promises no availability counts only from the heal', async () => {
  const series = [requests('200', [4, 5, 11, 12]), requests('500', [6, 7, 8, 9, 10])];
  const judgedMs = async (objectives: object) =>
    recoveryOf((await watched(series, [{ name: 'cut', objectives }])).fault, []).judgedMs;
  expect([await judgedMs({}), await judgedMs({ availability: null })]).toEqual([5000, 1000]);
});

test('without a load, the probe counts and is named', async () => {
  expect(clientsText((await watched()).fault)).toBe('a probe succeeded after 100 ms');
});

test('a load that sent nothing while the probe failed does not overrule it', async () => {
  const probed = { ...PROBED, serviceRecoveredAt: 15_000, recoveredAt: 15_100 };
  const seen = async (seconds: number[]) => clientsText((await watched([requests('200', seconds)], [], probed)).fault);
  expect(await seen([3, 4, 18, 19])).toBe('a probe succeeded after 10 s');
  expect(await seen([3, 4, 10, 18, 19])).toBe('no outage');
});

test('where a driver routes, a short gap in the load does not hide the shard that the probe found down', async () => {
  const probed = { ...PROBED, serviceRecoveredAt: 15_000, recoveredAt: 15_100 };
  const series = [requests('200', [3, 4, 5, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19]), requests('500', [6, 7])];
  const seen = async (more: object) => {
    const { fault, servedAt } = await watched(series, [], probed, RECORD, more);
    return [clientsText(fault), servedAt];
  };
  expect(await seen({})).toEqual(['outage for 2 s', [7000]]);
  expect(await seen({ routes: true })).toEqual(['a probe succeeded after 10 s', []]);
});

test('the teardown() of a run that is cut short is no outage', async () => {
  const { fault } = await watched([requests('200', [4, 5, 6, 7, 8, 9])], [], PROBED, {
    ...RECORD,
    cutShort: { at: 9000 },
  });
  expect(clientsText(fault)).toBe('no outage');
});

test('a fault of an hour keeps its first outage and its count', async () => {
  const served = Array.from({ length: 3600 }, (_, second) => second).filter((second) => second < 6 || second > 8);
  const long = { ...PROBED, healedAt: 3_590_000, recoveredAt: 3_591_000 };
  const { fault } = await watched([requests('200', served), requests('500', [6, 7, 8])], [], long);
  expect(fault.impact).toEqual({ outages: [{ from: 5000, to: 8000 }], failed: 30, counted: 'requests' });
});
