import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { onHousekeepingWarning } from '../../files/housekeeping.ts';
import { readResult } from '../result_files.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { entryAt, idAt, storeEntry } from '../testing/entries.ts';
import { writeReports } from '../write.ts';
import type { HistoryEntry } from './entry.ts';
import { figureText, P50, P95, P99, THROUGHPUT } from './noise.ts';
import { ENTRIES_MAX, entryFileOf, entryFiles, keepEntry, readEntry } from './store.ts';
import { keepGateEntry } from './summarise.ts';

const base = folderForEachTest();
const folder = join(base, 'runs', idAt(0));
const stored = (of = folder) => readEntry(entryFileOf(of)) as HistoryEntry;

async function report(): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const values = { count: 800, med: 14.449, 'p(95)': 31.25, 'p(99)': 1204.9, max: 2000 };
  const metrics = {
    http_reqs: { type: 'counter', values: { count: 800 } },
    http_req_duration: { type: 'trend', contains: 'time', values },
  };
  writeFileSync(join(folder, 'k6-summary.json'), JSON.stringify({ state: { testRunDurationMs: 60_000 }, metrics }));
  await writeReports({
    record: syntheticRecord('fail'),
    runDirectory: folder,
    dashboards: [],
    runbooks: [],
    isInHistory: true,
  });
}

test('the record has the answer and the figures of the report', async () => {
  await report();
  const { outcome, headline, figures } = readResult(folder)!;
  expect(stored()).toMatchObject({ outcome, headline });
  const shown = [THROUGHPUT, P50, P95, P99].map((each) => ({
    name: each.name,
    value: figureText(each, stored().served),
  }));
  expect(figures!.slice(0, 4)).toMatchObject(shown);
});

test('a history that cannot be written costs no report', async () => {
  writeFileSync(join(base, 'history'), '');
  const warnings: string[] = [];
  const stop = onHousekeepingWarning((message) => warnings.push(message));
  await report().finally(stop);
  expect(existsSync(join(folder, 'report.html'))).toBe(true);
  expect(warnings).toEqual([expect.stringContaining(`could not write ${entryFileOf(folder)}`)]);
});

test('a record is masked', () => {
  keepEntry(folder, () => entryAt(0, { headline: 'postgres://shop:hunter2hunter2@db/shop refused' }));
  expect(stored().headline).toMatch(/^postgres:(?!.*hunter2).* refused$/);
});

test('a record that is made again without series keeps its members, and a newer one is not replaced', () => {
  const members = [{ name: 'api', cores: 0.5 }];
  keepEntry(folder, () => entryAt(0, { members }));
  keepEntry(folder, () => entryAt(0, { outcome: 'fail' }));
  expect(stored()).toMatchObject({ outcome: 'fail', members });
  writeFileSync(entryFileOf(folder), '{"version":2}');
  keepEntry(folder, () => entryAt(0));
  expect(readFileSync(entryFileOf(folder), 'utf8')).toBe('{"version":2}');
});

test.each([
  { startedAt: 1e99 },
  { outcome: 'constructor' },
  { routes: [null] },
  { served: { count: 1, perSecond: 1, p50: 3 } },
  { commit: {} },
  { version: { toString: 1 } },
])('a record with %j is damaged', (damage) => {
  expect(readEntry(storeEntry(base, { id: idAt(0), ...(damage as object) }))).toBeUndefined();
});

test('beyond the limit, the oldest records go', () => {
  mkdirSync(join(base, 'history'));
  for (let minute = 0; minute < ENTRIES_MAX; minute += 1)
    writeFileSync(join(base, 'history', `${idAt(minute)}.json`), '');
  keepEntry(join(base, 'runs', idAt(ENTRIES_MAX)), () => entryAt(ENTRIES_MAX));
  const files = entryFiles(base);
  expect([files.length, files[0]]).toEqual([ENTRIES_MAX, join(base, 'history', `${idAt(1)}.json`)]);
}, 60_000);

test.each([
  [undefined, 'fail'],
  ['--expect-regression', 'warning'],
])('a slower gate that was announced by %s is a %s', (expected, outcome) => {
  const gate = join(base, 'gates', idAt(0, 'gate'));
  mkdirSync(gate, { recursive: true });
  const systems = [
    { system: 'a', result: 'pass', reason: 'as fast' },
    { system: 'b', result: 'fail', reason: 'slower' },
  ];
  const sides = { base: { name: 'main' }, head: { name: 'HEAD', commit: 'abc' } };
  writeFileSync(
    join(gate, 'gate.json'),
    JSON.stringify({ version: 1, id: 'x', startedAt: 1, machine: 'm', sides, systems, expected }),
  );
  keepGateEntry(gate);
  expect(stored(gate)).toMatchObject({ kind: 'gate', outcome, headline: 'slower', commit: { hash: 'abc' } });
});

test("a gate's files are not read through links", () => {
  const gate = join(base, 'gates', idAt(0, 'gate'));
  mkdirSync(gate, { recursive: true });
  const sides = { base: { name: 'main' }, head: { name: 'HEAD' } };
  const systems = [{ system: 'a', result: 'pass', reason: 'as fast' }];
  writeFileSync(
    join(base, 'outside.json'),
    JSON.stringify({ version: 1, id: 'x', startedAt: 1, machine: 'm', sides, systems }),
  );
  symlinkSync(join(base, 'outside.json'), join(gate, 'gate.json'));
  keepGateEntry(gate);
  expect(stored(gate)).toBeUndefined();
});
