import { readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import type { RunRecord } from '../model/record.ts';
import { interruptedRecord, K6_SUMMARY, SyntheticQueries, syntheticRecord } from './testdata/synthetic.ts';
import { writeReports } from './write.ts';

const DASHBOARDS = ['overview', 'kv', 'faults'].map((name) =>
  fileURLToPath(new URL(`../../grafana/dashboards/${name}.json`, import.meta.url)),
);

const directory = folderForEachTest();

test('writes the result in its formats and nothing else', async () => {
  await writeFile(path.join(directory, 'k6-summary.json'), K6_SUMMARY);
  await writeFile(path.join(directory, 'RecoveryTooSlow.md'), '# RecoveryTooSlow\n\nRead me at night.\n');
  const written = await writeReports({
    record: syntheticRecord('fail'),
    runDirectory: directory,
    prometheus: new SyntheticQueries(),
    dashboards: DASHBOARDS,
    runbooks: [directory],
  });
  expect(written.problems).toEqual([]);
  expect((await readdir(directory)).sort()).toEqual([
    'RecoveryTooSlow.md',
    'junit.xml',
    'k6-summary.json',
    'report.html',
    'report.md',
    'result.json',
  ]);
  const html = await readFile(written.html, 'utf8');
  expect(html).toContain('Read me at night.');
  expect(html).toContain('operation_duration');
  expect(await readFile(written.markdown, 'utf8')).toContain('Write p99');
});

test('values that a script wrote are shown without the id of the run', async () => {
  const record = syntheticRecord('pass');
  const lost = [{ reason: `"${record.id}-0-52#1" is lost` }];
  const checkers = {
    linearizability: null,
    states: null,
    problems: {},
    durability: { durable: false, writes: 1, keys: 1, lostWrites: 1, lost, seconds: 0 },
  };
  const written = await writeReports({
    record: { ...record, checkers } as unknown as RunRecord,
    runDirectory: directory,
    dashboards: [],
    runbooks: [],
  });
  expect(await readFile(written.html, 'utf8')).toContain('…-0-52#1&quot; is lost');
});

test('an interrupted run without Prometheus, summary, runbooks has its reports too', async () => {
  const written = await writeReports({
    record: interruptedRecord(),
    runDirectory: directory,
    dashboards: DASHBOARDS,
    runbooks: [path.join(directory, 'nowhere')],
  });
  for (const file of [written.html, written.markdown]) expect(await readFile(file, 'utf8')).toContain('NO VERDICT');
});

test('a Prometheus that is gone and a dashboard that is not there are problems and no end', async () => {
  const prometheus = {
    queryRange: async () => {
      throw new Error('connect ECONNREFUSED');
    },
  };
  const [overview = ''] = DASHBOARDS;
  const written = await writeReports({
    record: syntheticRecord('pass'),
    runDirectory: directory,
    prometheus,
    dashboards: [overview, '/nowhere/kv.json'],
    runbooks: [directory],
  });
  expect(written.problems[0]).toContain('The dashboard kv.json could not be read');
  expect(written.problems.filter((problem) => problem.includes('ECONNREFUSED')).length).toBeGreaterThan(0);
  expect(await readFile(written.html, 'utf8')).toContain('PASS');
});
