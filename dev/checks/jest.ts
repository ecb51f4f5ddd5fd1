/** Runs test files with jest, and judges its report. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import type { Ended } from './processes.ts';
import { judgeSkips, missingNeed, SKIPPED_GROUP, type SkipPolicy } from './skips.ts';
import { describeTally, type StageContext, type StageResult } from './stage.ts';

export interface JestRun {
  /** Paths from the root. */
  readonly paths: readonly string[];
  readonly flags: readonly string[];
  /** Runs only the tests whose full title contains one of these texts. Absent: all tests. */
  readonly titles?: readonly string[] | undefined;
}

export interface JestReport {
  readonly numRuntimeErrorTestSuites: number;
  readonly testResults: readonly {
    readonly name: string;
    readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
  }[];
}

interface EndedJest extends Ended {
  /** Absent if jest did not finish. */
  readonly report: JestReport | undefined;
}

export async function runJest(run: JestRun, context: StageContext): Promise<StageResult> {
  let done = 0;
  const ended = await startJest(run, context, (ok, file) =>
    context.onStep(`${++done} of ${run.paths.length} files, ${ok ? 'PASS' : 'FAIL'} ${relative(context.root, file)}`),
  );
  return judgeRun(ended, context, run.titles);
}

/** Runs jest to its end. `onFile` gets the result and the absolute path of each file that has ended. */
export async function startJest(
  { paths, flags, titles }: JestRun,
  { root, processes, variables }: StageContext,
  onFile: (ok: boolean, file: string) => void,
): Promise<EndedJest> {
  const directory = mkdtempSync(join(tmpdir(), 'gameday-checks-'));
  const reportFile = join(directory, 'jest.json');
  const words = [
    '--experimental-vm-modules',
    '--disable-warning=ExperimentalWarning',
    join(root, 'node_modules/jest/bin/jest.js'),
    '--runTestsByPath',
    ...paths,
    ...flags,
    ...(titles ? [`--testNamePattern=${titles.map(asPattern).join('|')}`] : []),
    '--json',
    `--outputFile=${reportFile}`,
  ];
  // Jest repeats the line of a failed file in its summary.
  const seen = new Set<string>();
  const onLine = (line: string) => {
    const [, result, path] = /^(PASS|FAIL) (\S+)/.exec(line) ?? [];
    if (path === undefined || seen.has(path)) return;
    seen.add(path);
    onFile(result === 'PASS', join(root, path));
  };
  try {
    const ended = await processes.run(process.execPath, words, onLine, variables);
    return { ...ended, report: jsonOrUndefined<JestReport>(reportFile) };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

export function judgeRun(
  { code, output, report }: EndedJest,
  { root, skipPolicy }: StageContext,
  titles?: JestRun['titles'],
): StageResult {
  // With --json jest prints the report on stdout as well: one line that nobody reads. The files that passed would hide a failure.
  const shown = output.replaceAll(/^(\{"num|PASS ).*\n?/gm, '');
  if (!report) {
    return { ok: false, summary: 'jest did not finish', output: shown, tally: { passed: 0, failed: 1, skipped: 0 } };
  }
  const { ok, notes, tally } = judgeReport(report, { root, titles, skipPolicy });
  return {
    ok: ok && code === 0,
    summary: describeTally(tally),
    output: code === 0 ? '' : shown,
    notes: [...notes, ...(shown.match(/^repeated: .*$/gm) ?? [])],
    tally,
  };
}

interface Judging extends Pick<JestRun, 'titles'> {
  readonly root: string;
  readonly skipPolicy: SkipPolicy;
}

/** A report passes if no test failed, every skip is allowed, and each of `titles` has a test. */
export function judgeReport(report: JestReport, { root, titles, skipPolicy }: Judging) {
  const all = report.testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.map(({ fullName, status }) => ({ file: relative(root, name), title: fullName, status })),
  );
  const contains = (title: string, text: string) => title.toLowerCase().includes(text.toLowerCase());
  const isAskedFor = (title: string) => titles?.some((text) => contains(title, text)) ?? true;
  // Jest reports as skipped what the titles leave out. A group that lacks a need may hide the tests that were asked for.
  const tests = all.filter(({ title }) => isAskedFor(title) || missingNeed(title) !== undefined);
  const skipped = tests.filter(({ status }) => status !== 'passed' && status !== 'failed');
  const skips = judgeSkips(skipped, skipPolicy);
  const absent = (titles ?? []).filter((text) => !tests.some(({ title }) => contains(title, text)));
  const isGroupSkipped = skipped.some(({ title }) => title.includes(SKIPPED_GROUP));
  const lost = isGroupSkipped ? [] : absent.map((text) => `no test has "${text}" in its title`);
  const count = (wanted: string) => tests.filter(({ status }) => status === wanted).length;
  const failed = count('failed') + report.numRuntimeErrorTestSuites;
  return {
    ok: failed === 0 && tests.length > 0 && skips.ok && lost.length === 0,
    notes: [...skips.lines, ...lost],
    tally: { passed: count('passed'), failed, skipped: skipped.length },
  };
}

function asPattern(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}
