import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { RUNBOOKS } from '../../model/runbook_text.ts';
import { PROJECT_ROOT } from '../project.ts';
import { exportRules } from '../rules/export.ts';
import { runbookWarnings } from './runbook_ranges.ts';

const home = temporaryFolder();
const block = (queries: string) => `\`\`\`promql drill\n${queries}\n\`\`\`\n`;

function exportOf(...rules: object[]) {
  const source = { name: 'rules.yml', text: JSON.stringify({ groups: [{ name: 'all', rules }] }) };
  return exportRules([source], { objectives: new Map(), scrapeIntervalMs: 30_000 });
}

/** Returns the ranges of which an export warns, also in the sections for single systems. */
function shortRanges(markdown: string, intervalMs: number): string[] {
  writeFileSync(join(home, 'A.md'), markdown.replaceAll('## System', '##'));
  const place = { home, system: 'mine', folder: '.' };
  return runbookWarnings(exportOf({ alert: 'A', expr: 'x > 0' }), place, intervalMs).map((line) => line.split('`')[1]!);
}

test.each([
  ['rate(x[29s])', 15, ['x[29s]']],
  ['rate(x[30s])', 15, []],
  ['rate(x[1m] offset 5m)', 60, ['x[1m]']],
  ['max_over_time(x[15s])', 15, []],
  ['max_over_time(x[10s])', 15, ['x[10s]']],
  ['max_over_time(rate(x[10s])[1h:1m])', 15, ['x[10s]']],
  ['deriv(sum(x)[20s:1s])', 15, ['sum(x)[20s:1s]']],
  ['deriv(sum(x)[1m:])', 15, ['sum(x)[1m:]']],
  ['rate(\n  x[20s]\n)', 15, ['x[20s]']],
  ['rate(x[5s])  # the drill shows > 0\nrate(y[5s])', 15, ['x[5s]', 'y[5s]']],
  ['rate(x{path="[5s]"}[$__rate_interval])', 15, []],
])('%j with a scrape every %i s has the short ranges %j', (queries, seconds, short) => {
  expect(shortRanges(block(queries), seconds * 1000)).toEqual(short);
});

test('an export warns of the runbooks of exported alerts only', () => {
  mkdirSync(join(home, 'pages'));
  for (const name of ['linked', 'Named', 'OfRun']) writeFileSync(join(home, `pages/${name}.md`), block('rate(x[10s])'));
  const rules = [
    { alert: 'Linked', expr: 'x > 0', annotations: { runbook_url: 'pages/linked.md#diagnosis' } },
    { alert: 'Named', expr: 'x > 0' },
    { alert: 'OfRun', expr: 'k6_vus > 0' },
    { alert: 'Undocumented', expr: 'x > 0' },
  ];
  expect(runbookWarnings(exportOf(...rules), { home, system: 'mine', folder: 'pages' }, 30_000)).toEqual([
    'warning: pages/linked.md: `x[10s]` is too short for a sample every 30 s: use a range of 2m or more',
    'warning: pages/Named.md: `x[10s]` is too short for a sample every 30 s: use a range of 2m or more',
  ]);
});

test.each([RUNBOOKS, 'examples/etcd/runbooks', 'orchestrator/init/templates/runbooks'])(
  'the queries in %s work at the longest interval of an export',
  (folder) => {
    const read = (...path: string[]) => readFileSync(join(PROJECT_ROOT, ...path), 'utf8');
    // These alerts read the metrics of a run, and are never exported.
    const ofRun = read('alerts/gameday.rules.yml') + read('alerts/slo.rules.yml');
    const files = readdirSync(join(PROJECT_ROOT, folder)).filter(
      (file) => !ofRun.includes(`alert: ${file.replace('.md', '')}\n`),
    );
    expect(files).not.toEqual([]);
    const short = files.flatMap((file) => shortRanges(read(folder, file), 120_000).map((text) => [file, text]));
    expect(short).toEqual([]);
  },
);
