import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import type { BenchSettings } from '../../orchestrator/model/benchmark.ts';
import { planTasks } from './plan.ts';
import { report } from './report.ts';
import { type Attempt, notRun, openResults, type Result, readResults } from './results.ts';
import { sampleBug } from './testing/samples.ts';

const folder = temporaryFolder();
const MISS: Attempt = { outcome: 'missed', otherFindings: [], seconds: 300, faults: 100, loadSeconds: 150 };
const hit = (seconds: number): Attempt => ({
  ...MISS,
  outcome: 'found',
  secondsToFinding: seconds,
  judgedTrials: 6,
  seconds,
  loadSeconds: seconds,
});

/** @param attempts for each bug, by seed */
function reportOn(attempts: Readonly<Record<string, readonly Attempt[]>>, settings: BenchSettings = {}) {
  const bugs = Object.keys(attempts).map((id) => sampleBug({ id, half: id === 'c' ? 'unseen' : 'tuning' }));
  const seeds = Math.max(...Object.values(attempts).map(({ length }) => length));
  const tasks = planTasks(bugs, { contenders: ['current'], seeds, ...settings });
  const results = tasks.flatMap(({ subject: { id }, ...task }) => {
    const attempt = attempts[id]![task.seed - 1];
    return attempt === undefined ? [] : [[task.key, { ...task, id, revision: 'abc', ...attempt }] as const];
  });
  return report(tasks, new Map(results), { ...settings, file: 'results', revision: 'def' });
}

test('misses are in the median, and searches that could not run are in no figure', () => {
  const { tables, text, notes } = reportOn({
    a: [hit(10), MISS, hit(50), notRun('no k6')],
    b: [hit(10), MISS, hit(20), { ...MISS, listedCrash: true }],
    c: [MISS],
  });
  expect(tables!.bugs).toMatchObject([
    { id: 'a', found: 2, searches: 3, not_run: 1, median_seconds: 50, faults_per_minute: 50, load_share: 210 / 360 },
    { id: 'b', found_share: 0.5, median_seconds: null, crash_listed: 1, seeds: '10 miss 20 miss' },
    { id: 'c', found_share: 0, pending: 3 },
  ]);
  expect(tables!.halves).toMatchObject([{ half: 'tuning', bugs: 2 }, { half: 'unseen' }]);
  expect(tables!.sets).toMatchObject([
    { set: 'seen', found_share: 0.5, bugs: 3, bugs_found_by_any: 2, bugs_found_by_most: 1 },
  ]);
  expect(text).toMatch(/^a +seen +current +2 of 3 \(67 %\) +50 s +10 miss 50 \? +12.0 +1 could not run$/m);
  expect(notes).toContain('a, current, seed 4: could not run: no k6');
  expect(notes).toContain('this Gameday is def: to measure it alone, name a new file with --results');
});

test('a title is printed only on request', () => {
  expect(JSON.stringify(reportOn({ a: [MISS] }))).not.toContain('forgets');
  expect(reportOn({ a: [MISS] }, { titles: true }).text).toContain('forgets');
});

test.each([
  [0, [MISS, MISS]],
  [1, [MISS, hit(9)]],
  [3, [MISS, notRun('no k6')]],
  [3, [MISS, { ...MISS, problem: 'no fault took effect' }]],
  [3, [MISS]],
])('the mended versions end with %i', (code, attempts) => {
  expect(reportOn({ a: attempts }, { mended: true, seeds: 2 }).exitCode).toBe(code);
});

test('the file of results survives a line that was cut short, and no other file is taken for one', () => {
  const file = join(folder, 'results');
  const result = (key: string, seed: number): Result => ({
    ...MISS,
    id: 'a',
    contender: 'old',
    seed,
    minutes: 5,
    revision: '',
    key,
  });
  openResults(file)(result('one', 1));
  appendFileSync(file, '{"key":"tw');
  const append = openResults(file);
  append(result('three', 3));
  append(result('one', 4));
  expect([...readResults(file).values()]).toEqual([result('one', 4), result('three', 3)]);
  writeFileSync(file, '# Notes\n');
  expect(() => readResults(file)).toThrow('is not a results file of this benchmark');
});
