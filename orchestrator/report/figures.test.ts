import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { timedLine } from '../inputs/history/timings.ts';
import { RequestWriter } from '../inputs/requests/file.ts';
import type { RunRecord } from '../model/record.ts';
import type { Kind } from '../model/requests/batch.ts';
import { RequestTally } from '../model/requests/tally.ts';
import { measureLoad } from './figures.ts';
import type { Panels } from './panels.ts';
import { collectPerformance, performanceRow } from './performance.ts';
import { interruptedRecord, syntheticRecord } from './testdata/synthetic.ts';
import { withFigures } from './tiles.ts';

/** 60 s of load, with the leader dead for 10 s. */
const record = syntheticRecord('pass');
const begin = record.load!.from;
const { injectedAt: killedAt = 0, healedAt = 0 } = record.faults[0]!;

const directory = folderForEachTest();
beforeEach(() => {
  mkdirSync(join(directory, 'history'));
});

function writeHistory(name: string, lines: readonly string[], end = '\n'): void {
  writeFileSync(join(directory, 'history', name), ['{"header":{"version":1}}', ...lines].join('\n') + end);
}

function writeSummary(metrics: object): void {
  writeFileSync(join(directory, 'k6-summary.json'), JSON.stringify({ metrics }));
}

const operationLine = (start: number, end: number | null, process = 1) =>
  JSON.stringify({ process, operation: 'update', start, end, outcome: end === null ? 'unknown' : 'ok' });
const trend = { count: 4, med: 2, 'p(95)': 900, 'p(99)': 4000, max: 5000 };
const rows = async () =>
  (await collectPerformance(record, directory, undefined)).performance!.periods.map(performanceRow);

const readFigures = async (record: RunRecord, folder: string, signal?: AbortSignal) =>
  (await measureLoad(record, folder, { signal })).figures;

describe('a history with timed lines', () => {
  test("gives the figures of all k6 processes, and ignores the checkers' lines and a line that was cut off", async () => {
    const writes = Array.from({ length: 101 }, (_, ms) => timedLine('write', begin + ms, ms / 1000, 'ok'));
    writeHistory('0.ndjson', [
      operationLine(begin, begin + 9000),
      ...writes,
      'hello',
      '{"timed":"read","start":1,"ms":1e999,"outcome":"ok"}',
    ]);
    writeHistory('1.ndjson', [timedLine('read', begin + 40_000, 5, 'failed'), '{"timed":"read","sta'], '');
    writeHistory('final.ndjson', [operationLine(begin, begin + 9000, -1)]);
    expect(await readFigures(record, directory)).toMatchObject({
      counted: 'operations',
      total: 102,
      failed: 1,
      availability: 101 / 102,
      servedPerSecond: 101 / 60,
      latency: { p50: 0.0505, max: 5 },
      writeLatency: { p50: 0.05, p95: 0.095, p99: 0.099, max: 0.1 },
      readLatency: { p50: 5 },
    });
  });

  test('an operation that a fault held up counts for that fault, and is served when it ends', async () => {
    const served = Array.from({ length: 50 }, () => timedLine('write', healedAt - 100, 0.42, 'ok'));
    writeHistory('0.ndjson', [
      timedLine('write', killedAt - 1000, 0.004, 'ok'),
      ...served,
      timedLine('write', killedAt, 0.42, 'unknown'),
    ]);
    expect((await rows()).map((row) => row.slice(0, -1).join(', '))).toEqual([
      'before the faults, 178/s, 0/s, 0, 4 ms, 4 ms, 4 ms',
      'leader-kill, 200/s, 0/s, 1, 420 ms, 420 ms, 420 ms',
      'after the faults, 178/s, 2/s, 0, –, –, –',
      'whole load, 182/s, 1/s, 1, 420 ms, 420 ms, 420 ms',
    ]);
  });
});

test('failed requests are counted by outcome and node, with their own times', async () => {
  const attempt = (end: number, node: number, outcome: string) =>
    JSON.stringify({ timed: 'attempt', end, node, outcome });
  const lines = [
    attempt(30, 1, 'refused'),
    attempt(50, 0, 'timeout'),
    attempt(20, 1, 'refused'),
    attempt(40, 2, 'refused'),
  ];
  writeHistory('0.ndjson', [...lines, timedLine('write', begin, 0.1, 'ok')]);
  const { figures, attempts } = await collectPerformance(record, directory, undefined);
  expect(figures).toMatchObject({ total: 1, failed: 0 });
  expect(attempts).toEqual([
    {
      outcome: 'refused',
      count: 3,
      from: 20,
      to: 40,
      nodes: [
        { node: '1', count: 2 },
        { node: '2', count: 1 },
      ],
    },
    { outcome: 'timeout', count: 1, from: 50, to: 50, nodes: [{ node: '0', count: 1 }] },
  ]);
});

describe('a history of an older version', () => {
  test('gives the latencies if no operation failed, without those of setup()', async () => {
    writeHistory('0.ndjson', [operationLine(begin - 900, begin, 0), operationLine(begin, begin + 8)]);
    writeSummary({ operations: { count: 4 }, operations_succeeded: { count: 4 }, operation_duration: trend });
    expect(await readFigures(record, directory)).toMatchObject({
      total: 4,
      availability: 1,
      latency: { max: 0.007 },
    });
  });

  test('lacks the operations that failed, so it gives neither availability nor the latency of the whole load', async () => {
    writeHistory('0.ndjson', [operationLine(begin, begin + 8), operationLine(killedAt, null)]);
    writeSummary({ operations: { count: 4 }, operations_succeeded: { count: 1 }, operation_duration: trend });
    const { figures, performance } = await collectPerformance(record, directory, undefined);
    expect(figures).toMatchObject({ failed: 3, availability: 0.25, latency: { p99: 4 }, writeLatency: null });
    expect(performance!.sentence).toMatch(/^Whole load: from k6's summary .* has only answered requests/);
    expect(performance!.periods.map(({ failed }) => failed)).toEqual([Number.NaN, Number.NaN, Number.NaN, 3]);
  });
});

describe('a script without the library', () => {
  test('has figures of its HTTP requests, and says so', async () => {
    writeHistory('0.ndjson', ['{"operation":"printed by the script"}']);
    writeSummary({ http_reqs: { count: 120 }, http_req_failed: { passes: 30, fails: 90 }, http_req_duration: trend });
    expect(await readFigures(record, directory)).toMatchObject({
      counted: 'requests',
      availability: 0.75,
      servedPerSecond: 90 / 61,
      latency: { p95: 0.9 },
      source: expect.stringContaining('HTTP requests'),
    });
  });

  test('claims no availability where k6 counts no failures', async () => {
    writeSummary({ iterations: { count: 60 }, iteration_duration: trend });
    expect(await readFigures(record, directory)).toMatchObject({
      counted: 'iterations',
      availability: null,
    });
  });
});

describe('the record of the load', () => {
  function writeRecord(...rows: [Kind, count: number, failed: number, tags?: Record<string, string>][]): void {
    const writer = new RequestWriter(directory);
    for (const [kind, count, failed, tags = {}] of rows) {
      const tally = new RequestTally(count, failed).addDuration(1, count);
      writer.add({ kind, tags, startedAt: begin, from: begin, to: begin + 1000, tally });
    }
    writer.flush({});
  }

  test.each([
    ['leaves out setup()', 1001, { total: 100, availability: 0.5, latency: { max: 1 } }],
    ['has the figures of a k6 that was killed', 0, { total: 100, availability: 0.5 }],
    ['gives way to the summary if pushes were lost', 1200, { total: 1200, latency: { max: 5 } }],
  ])('%s', async (_, count, figures) => {
    writeRecord(['http', 900, 0, { group: '::setup' }], ['http', 100, 50]);
    if (count > 0) writeSummary({ http_reqs: { count }, http_req_failed: { passes: 50 }, http_req_duration: trend });
    expect(await readFigures(record, directory)).toMatchObject(figures);
  });

  test('counts gRPC calls, as the progress line does', async () => {
    writeRecord(['iteration', 10, 0], ['grpc', 20, 5]);
    writeSummary({ iterations: { count: 10 } });
    expect(await readFigures(record, directory)).toMatchObject({
      counted: 'requests',
      total: 20,
      availability: 0.75,
    });
  });
});

describe('an interrupted run', () => {
  const stopped = { ...interruptedRecord(), phases: [{ name: 'loading' as const, from: begin, to: begin + 20_000 }] };

  test('has the throughput of the time for which it ran', async () => {
    writeSummary({ http_reqs: { count: 600 }, http_req_failed: { passes: 0, fails: 600 } });
    expect(await readFigures(stopped, directory, AbortSignal.abort())).toMatchObject({ servedPerSecond: 30 });
  });

  test("does not wait for a long history, and takes k6's summary in place of a part of it", async () => {
    writeHistory('0.ndjson', new Array(100_001).fill(timedLine('write', begin, 0.001, 'ok')));
    writeSummary({ operations: { count: 100_001 }, operations_succeeded: { count: 100_001 } });
    expect(await readFigures(stopped, directory, AbortSignal.abort())).toMatchObject({
      total: 100_001,
      source: expect.stringMatching(/summary/),
    });
  });
});

test("tiles show the operations' figures, and the verdict's alerts where no Prometheus watched", async () => {
  writeHistory('0.ndjson', [timedLine('write', begin, 0.42, 'ok'), timedLine('read', begin, 5, 'failed')]);
  const tile = (title: string, query: string) => ({
    kind: 'stat',
    title,
    queries: [query],
    series: [{ values: [0] }],
    thresholds: [],
  });
  const tiles = [
    tile('Availability', 'k6_operations_total'),
    tile('Write p99', 'k6_operation_duration_seconds'),
    tile('Write p99', 'a_metric_of_the_nodes'),
    tile('Alerts that fired', 'ALERTS'),
  ];
  const panels = { times: [0], firing: [], dashboards: [{ rows: [{ panels: tiles }] }] } as unknown as Panels;
  const figures = await readFigures(record, directory);
  const shown = (run: RunRecord) =>
    withFigures(panels, figures, run)!.dashboards[0]!.rows[0]!.panels.map((panel) => panel.series[0]!.values[0]);
  expect(shown(record)).toEqual([0.5, 0.42, 0, 0]);
  const criteria = [
    { alert: 'A', firing: [{}] },
    { alert: 'A', firing: [{}] },
    { alert: 'B', firing: [] },
  ];
  expect(shown({ ...record, simulated: 'a model', verdict: { criteria } } as unknown as RunRecord).at(-1)).toBe(1);
  const stretched = [...criteria, { alert: 'C', firing: [{}], stretch: 60 }];
  expect(shown({ ...record, verdict: { criteria: stretched } } as unknown as RunRecord).at(-1)).toBe(2);
  const supposed = { ...record, verdict: { criteria: [{ alert: 'C', firing: [{}], stretch: 60, ifLasted: {} }] } };
  const { rows } = withFigures(panels, figures, supposed as unknown as RunRecord)!.dashboards[0]!;
  expect(rows[0]!.panels.at(-1)!.title).toBe('Alerts that would fire');
});

test('a load that left nothing has no figures', async () => {
  expect(await readFigures(record, directory)).toBeNull();
  expect(await readFigures({ ...record, load: null }, directory)).toBeNull();
});
