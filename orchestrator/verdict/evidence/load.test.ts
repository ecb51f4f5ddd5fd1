import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import type { FaultRecord, LoadRecord, RunRecord } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';
import { loadReasons, loadSeen } from './load_evidence.ts';

const directory = mkdtempSync(join(tmpdir(), 'load-evidence-'));
afterAll(() => rmSync(directory, { recursive: true }));

interface Given {
  readonly log?: string;
  readonly load?: Partial<LoadRecord>;
  readonly faults?: readonly Partial<FaultRecord>[];
  readonly scenario?: object;
}

/** 120 operations in 6 s. */
async function reasons(metrics: object, { log = '', load = {}, faults = [], scenario = {} }: Given = {}) {
  const logFile = join(directory, 'k6.log');
  writeFileSync(logFile, log);
  const seen = await loadSeen([JSON.stringify({ metrics })], [logFile]);
  const record = {
    load: { planned: 120, exitCode: 0, from: 1000, to: 7200, ...load },
    scenario: { load: { durationMs: 6000 }, objectives: {}, ...scenario } as Scenario,
    faults,
  };
  return loadReasons(seen!, record as RunRecord);
}

const iterations = { count: 120 };
const operations = { count: 120 };

test.each<[string, object]>([
  ['operations', { iterations, operations, operations_succeeded: { count: 118 } }],
  [
    'requests, by a script without the library',
    { iterations, http_reqs: { count: 120 }, http_req_failed: { passes: 3 }, checks: { passes: 100, fails: 20 } },
  ],
  ['another protocol', { iterations, data_received: { count: 9000 } }],
  [
    'some that were dropped',
    { iterations: { count: 100 }, dropped_iterations: { count: 20 }, data_received: { count: 9 } },
  ],
])('a load with %s that succeeded is one', async (_, metrics) => expect(await reasons(metrics)).toEqual([]));

test.each<[string, object]>([
  ['operations', { iterations, operations, operations_succeeded: { count: 0 }, http_reqs: { count: 700 } }],
  ['requests', { iterations, http_reqs: { count: 120 }, http_req_failed: { passes: 120 } }],
  ['anything', { iterations }],
])('a load without %s that succeeded shows nothing', async (_, metrics) =>
  expect(await reasons(metrics)).toEqual(['none of the 120 operations of the load succeeded, so nothing was shown']),
);

const FAILING: Record<string, [metrics: object, threshold: string, reason: string]> = {
  operations: [
    { operations, operations_succeeded: { count: 5 } },
    'operations{outcome:failed}',
    '115 of 120 operations failed, and no alert judges that without the objective `availability` and 1,000 operations',
  ],
  requests: [
    { http_reqs: { count: 120 }, http_req_failed: { passes: 117, fails: 3 } },
    'http_req_failed',
    "117 of 120 requests failed, and no alert rule judges those of a script without Gameday's k6 library",
  ],
  checks: [
    { http_reqs: { count: 120 }, checks: { passes: 0, fails: 120 } },
    'checks{page:cart}',
    '120 of 120 checks failed, and the script has no threshold for them',
  ],
};

test.each(Object.keys(FAILING))('a load whose %s mostly fail is no proof where nothing judges them', async (what) => {
  const [failing, threshold, reason] = FAILING[what]!;
  const metrics = { iterations, ...failing };
  expect(await reasons(metrics)).toEqual([reason]);
  const limited = { ...metrics, [threshold]: { passes: 1, fails: 1, thresholds: { 'rate<0.99': false } } };
  expect(await reasons(limited)).toEqual([]);
  // A fault explains what fails while it lasts; a drill is about its own alerts.
  const scenario = { notJudged: [{ alert: 'others', reason: 'a drill' }] };
  expect(await reasons(metrics, { scenario })).toEqual([]);
  expect(await reasons(metrics, { faults: [{ injectedAt: 1000, healedAt: 7200 }] })).toEqual([]);
  expect(await reasons(metrics, { faults: [{ injectedAt: 1100, healedAt: 2200 }] })).toEqual([reason]);
});

test('a script that throws is named with what it throws', async () => {
  const log =
    "TypeError: Cannot read property 'id' of undefined\n\tat operation (file:///steady.ts:9:3(4))\n\tat native\n";
  const metrics = { iterations, operations, operations_succeeded: { count: 117 } };
  expect(await reasons(metrics, { log })).toEqual([]);
  expect(await reasons(metrics, { log: log.repeat(3) })).toEqual([
    "the load script threw an exception in 3 of 120 iterations: TypeError: Cannot read property 'id' of undefined",
  ]);
});

const ended = (count: number, more: object = {}) => ({
  ...{ iterations: { count }, operations: { count }, operations_succeeded: { count } },
  ...more,
});

test('another load than the planned one proves nothing about the scenario', async () => {
  expect(await reasons(ended(5414))).toEqual([
    "the load had 5414 iterations, and the scenario plans 120: take the script's options from `loadOptions`, or write its own ones into the scenario",
  ]);
  expect(await reasons(ended(30), { load: { exitCode: 99 } })).toEqual([
    'the load had 30 iterations, and the scenario plans 120: a threshold with `abortOnFail` ended it early',
  ]);
});

test('as many operations in another time are another load', async () => {
  expect(await reasons(ended(120), { load: { to: 1900 } })).toEqual([
    "the load lasted 900 ms, and the scenario plans 6 s: take the script's options from `loadOptions`, or write its own ones into the scenario",
  ]);
  expect(await reasons(ended(110), { load: { exitCode: 99, to: 5000 } })).toEqual([
    'the load lasted 4 s, and the scenario plans 6 s: a threshold with `abortOnFail` ended it early',
  ]);
  // The last of two operations is due after half of the time.
  const scenario = { load: { durationMs: 6000, closed: { count: 2, concurrency: 1 } } };
  expect(await reasons(ended(2), { scenario, load: { planned: 2, to: 4100 } })).toEqual([]);
});

test('operations that k6 did not start are missing, unless a threshold and its alert judge that', async () => {
  const dropped = { count: 60 };
  expect(await reasons(ended(60, { dropped_iterations: dropped }))).toEqual([
    'the load had 60 iterations, and the scenario plans 120: k6 did not start 60, since all its clients were waiting for answers',
  ]);
  const limited = { ...dropped, thresholds: { 'count<=1': true } };
  expect(await reasons(ended(60, { dropped_iterations: limited }))).toEqual([]);
  // While nodes do not answer, clients are busy.
  expect(
    await reasons(ended(60, { dropped_iterations: dropped }), { faults: [{ injectedAt: 2000, healedAt: 5000 }] }),
  ).toEqual([]);
});

test('a threshold that was met by nothing says nothing', async () => {
  const thresholds = { 'p(95)<200': false };
  const metrics = ended(120, {
    'http_req_duration{name:login}': { count: 0, avg: 0, 'p(95)': 0, thresholds },
    'http_req_duration{name:cart}': { count: 3, avg: 0, 'p(95)': 0, thresholds },
    checks: { passes: 0, fails: 0, value: 0, thresholds: { 'rate>0.9': false } },
    // The alert on its twin says whether there were any.
    'operation_duration{operation:read}': { count: 0, avg: 0, 'p(95)': 0, thresholds },
    complaints: { count: 0, rate: 0, thresholds: { 'count<1': false } },
  });
  expect(await reasons(metrics)).toEqual([
    'k6 had nothing to compare with the threshold `p(95)<200` on http_req_duration{name:login}, so it says nothing',
    'k6 had nothing to compare with the threshold `rate>0.9` on checks, so it says nothing',
  ]);
});

test('without a summary there is nothing to say', async () => expect(await loadSeen(['half a fi'], [])).toBeNull());
