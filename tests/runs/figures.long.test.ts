// @needs quiet-machine

/**
 * Each number of a real run's reports, against a computation from its history that shares no code with Gameday's. The
 * run has an election, which delays operations, and an outage, which makes them fail.
 */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { RunRecord } from '../../orchestrator/model/record.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';

const SCENARIO = `
version: 2
id: figures
title: An election and an outage
system: kv
load: { script: kv/steady.ts, profile: steady, rate: 50/s, duration: 30s, deadline: 3s }
objectives: { availability: 99%, recovery: 30s }
faults:
  - { name: election, at: 3s, kill: leader, heal_after: 3s }
  - { name: outage, at: 16s, pause: all, heal_after: 6s }
criteria:
  - { alert: AvailabilityBelowObjective, expect: silent }
`;
const RATE = 50;
const LOAD_MS = 30_000;

interface Line {
  readonly timed?: 'write' | 'read' | 'attempt';
  readonly operation?: string;
  readonly key: string | null;
  readonly start: number;
  readonly end: number;
  readonly ms: number;
  readonly node: number;
  readonly outcome: string;
}

const playground = new Playground();
const read = (file: string) => readFileSync(join(playground.runDirectory, file), 'utf8');
const linesOf = (file: string): Line[] =>
  read(file)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
let record: RunRecord;
let lines: Line[];
let operations: Line[];
let markdown: string;

beforeAll(async () => {
  const file = join(playground.directory, 'figures.yaml');
  writeFileSync(file, SCENARIO);
  const { code, stderr } = await playground.run('run', file);
  if (code !== 1) throw new Error(`the outage must fail the run, but it ended with ${code}:\n${stderr}`);
  record = playground.record();
  lines = linesOf('history/0.ndjson');
  operations = lines.filter(({ timed }) => timed === 'write' || timed === 'read');
  markdown = read('report.md');
});
afterAll(() => playground.remove());

function percentile(some: readonly Line[], share: number): number {
  const sorted = some.map(({ ms }) => ms).sort((a, b) => a - b);
  const rank = share * (sorted.length - 1);
  const [below, above] = [sorted[Math.floor(rank)]!, sorted[Math.ceil(rank)]!];
  return below + (above - below) * (rank - Math.floor(rank));
}

const served = (some: readonly Line[]) => some.filter(({ outcome }) => outcome === 'ok');
const loadedMs = () => Math.max(LOAD_MS, ...operations.map(({ start, ms }) => start + ms - record.load!.from));
const FACTORS: Readonly<Record<string, number>> = { µs: 0.001, s: 1000, '×': 100 };

/** Expects a text such as `1.25 s` or `99.5 %` to be the value, rounded to the digits shown. Times are in milliseconds. */
function expectShown(text: string | undefined, value: number): void {
  const [, digits = '', decimals = '', unit = ''] = /^(-?[\d,]+(?:\.(\d+))?) ?(.*)$/.exec(text ?? '') ?? [];
  const factor = FACTORS[unit] ?? 1;
  const error = Math.abs(Number.parseFloat(digits.replaceAll(',', '')) * factor - value);
  expect({ text, value, isRight: error <= 0.51 * 10 ** -decimals.length * factor }).toEqual({
    text,
    value,
    isRight: true,
  });
}

const rowOf = (text: string, name: string) =>
  new RegExp(`^\\| ${name} \\| (.*) \\|$`, 'm').exec(text)![1]!.split(' | ');
/** Returns the main figures, and then the tiles of the dashboard. */
const tilesOf = (text: string) => {
  const tiles = text.match(/^(Throughput|Alerts that fired) \*\*.*/gm)!.flatMap((line) => line.split(' · '));
  return new Map(tiles.map((tile) => /^(.+?) \*\*(.+?)\*\*/.exec(tile)!).map(([, name, value]) => [name!, value!]));
};

describe('the history', () => {
  test('has the operations, failures and latencies that k6 counted', () => {
    const { metrics } = JSON.parse(read('k6-summary.json'));
    expect(operations.length).toBe(metrics.operations.count);
    expect(served(operations).length).toBe(metrics.operations_succeeded.count);
    expect(served(operations).length).toBeLessThan(operations.length);
    expect(percentile(operations, 0.5)).toBeCloseTo(metrics.operation_duration.med, 2);
    expect(percentile(operations, 0.99)).toBeCloseTo(metrics.operation_duration['p(99)'], 2);
  });

  test('has no success in the outage that the record states, and one at its end', () => {
    const { injectedAt, healedAt, impact } = record.faults[1]!;
    const middle = (injectedAt! + healedAt!) / 2;
    const outage = impact!.outages.find(({ from, to }) => from < middle && middle < to)!;
    const ends = served(operations).map(({ start, ms }) => Math.round(start + ms));
    expect(ends.filter((end) => outage.from + 1000 < end && end < healedAt!)).toEqual([]);
    expect(outage.to).toBeGreaterThanOrEqual(healedAt!);
    expect(ends).toContain(outage.to);
  });

  test('times each write within the time that the checkers have for it', () => {
    const checked = lines.filter(({ operation, outcome }) => operation && operation !== 'read' && outcome === 'ok');
    const timed = served(operations).filter(({ timed }) => timed === 'write');
    const lengths = (all: number[]) => all.sort((a, b) => b - a);
    const outer = lengths(checked.map(({ start, end }) => end - start));
    expect(lengths(timed.map(({ ms }) => ms)).filter((ms, place) => ms > outer[place]! + 1)).toEqual([]);
  });
});

describe('report.md', () => {
  test('has tiles that the history gives', () => {
    const tiles = tilesOf(markdown);
    const availability = served(operations).length / operations.length;
    const ofKind = (kind: string) => operations.filter(({ timed }) => timed === kind);
    const recoveries = record.faults.flatMap((fault) => [
      Math.max(fault.recoveredAt!, fault.serviceRecoveredAt!) - fault.healedAt!,
      fault.impact!.outages.reduce((sum, { from, to }) => sum + to - from, 0),
    ]);
    const fired = record
      .verdict!.criteria.filter(({ alertsSeries }) => alertsSeries.length > 0)
      .map(({ alert }) => alert);
    const expected = {
      Throughput: (1000 * served(operations).length) / loadedMs(),
      ...Object.fromEntries([50, 95, 99].map((rank) => [`p${rank}`, percentile(operations, rank / 100)])),
      max: percentile(operations, 1),
      Availability: Math.floor(10_000 * availability) / 100,
      'Alerts that fired': new Set(fired).size,
      'Error budget used': (100 * (1 - availability)) / 0.01,
      'Write p99, faults included': percentile(ofKind('write'), 0.99),
      'Read p99, faults included': percentile(ofKind('read'), 0.99),
      Recovery: Math.max(...recoveries),
      'Consistency violations': 0,
      'Acknowledged writes lost': 0,
    };
    expect([...tiles.keys()]).toEqual(Object.keys(expected));
    for (const [name, value] of Object.entries(expected)) expectShown(tiles.get(name), value);
  });

  test('has a row for each period that the history gives', () => {
    const begin = record.load!.from;
    const [election, outage] = record.faults.map(({ injectedAt, healedAt }) =>
      [injectedAt!, healedAt!].map(Math.round),
    );
    const periods = {
      'before the faults': [begin, election![0]],
      election,
      outage,
      'after the faults': [outage![1], begin + LOAD_MS],
    };
    for (const [name, span] of Object.entries(periods)) {
      const [from = 0, to = 0] = span!;
      const begun = operations.filter(({ start }) => start >= from && start < to);
      const ended = served(operations).filter(({ start, ms }) => start + ms >= from && start + ms < to);
      const counts = [RATE, (1000 * ended.length) / (to - from), begun.length - served(begun).length];
      const expected = [...counts, ...[0.5, 0.95, 0.99].map((share) => percentile(begun, share))];
      for (const [column, value] of expected.entries()) expectShown(rowOf(markdown, name)[column], value);
    }
  });

  test('has a row for the whole load, and says where it is from', () => {
    const seconds = loadedMs() / 1000;
    const counts = [RATE, served(operations).length / seconds, operations.length - served(operations).length];
    const expected = [...counts, ...[0.5, 0.95, 0.99].map((share) => percentile(operations, share))];
    for (const [column, value] of expected.entries()) expectShown(rowOf(markdown, 'whole load')[column], value);
    expect(markdown).toContain('From the history of all operations.');
  });

  test('counts the operations and the failed requests of the history', () => {
    const count = (some: readonly Line[]) => some.length.toLocaleString('en');
    expect(markdown).toContain(`${count(operations)} operations: ${count(served(operations))} served`);
    const clock = (time: number) => `+0:${String(Math.round((time - record.load!.from) / 1000)).padStart(2, '0')}`;
    for (const wanted of ['refused', 'timeout']) {
      const failed = lines.filter(({ timed, outcome }) => timed === 'attempt' && outcome === wanted);
      const times = failed.map(({ end }) => end);
      const [requests, when, nodes] = rowOf(markdown, wanted);
      expect([requests, when]).toEqual([count(failed), `${clock(Math.min(...times))} – ${clock(Math.max(...times))}`]);
      for (const [node, some] of Map.groupBy(failed, (each) => each.node))
        expect(nodes).toContain(`node ${node} (${some.length})`);
    }
  });

  test('counts what the checkers were given', () => {
    const checked = [...lines, ...linesOf('history/final.ndjson')].filter(({ operation }) => operation !== undefined);
    const writes = checked.filter(({ operation, outcome }) => operation !== 'read' && outcome === 'ok');
    const entries = new Set(checked.flatMap(({ key }) => key ?? [])).size.toLocaleString('en');
    expect(markdown).toContain(
      `${checked.length.toLocaleString('en')} recorded calls on ${entries} entries, 0 not linearizable`,
    );
    expect(markdown).toContain(
      `${writes.length.toLocaleString('en')} acknowledged writes on ${entries} entries, 0 lost`,
    );
  });
});

test('report.html shows the same tiles and rows', () => {
  const text = read('report.html')
    .replaceAll(/(<[^>]*>)+/g, '|')
    .replaceAll('&nbsp;', ' ');
  for (const [name, value] of tilesOf(markdown))
    expect(text).toMatch(new RegExp(`\\|${RegExp.escape(value)}\\|(Latency )?${name}[ |]`));
  for (const name of ['before the faults', 'election', 'outage', 'after the faults', 'whole load'])
    expect(text).toContain(`|${[name, ...rowOf(markdown, name)].join('|')}|`);
});

test("without the history the figures come from k6's summary and series, and the report says so", async () => {
  rmSync(join(playground.runDirectory, 'history'), { recursive: true });
  expect((await playground.run('report')).code).toBe(0);
  const estimated = read('report.md');
  expect(estimated).toMatch(/Whole load: from k6's summary .* estimates from k6's series/);
  expect(rowOf(estimated, 'whole load').slice(2)).toEqual(rowOf(markdown, 'whole load').slice(2));
  expect(tilesOf(estimated).get('Availability')).toBe(tilesOf(markdown).get('Availability'));
  // k6's series count the same failed requests.
  const counts = (text: string) => text.match(/^\| (refused|timeout) \| [\d,]+/gm)!.sort();
  expect(counts(estimated)).toEqual(counts(markdown));
  // What ended during the outage had waited for most of its deadline of 3 s.
  expect(rowOf(estimated, 'outage')[4]).toMatch(/^[23](\.\d+)? s$/);
});
