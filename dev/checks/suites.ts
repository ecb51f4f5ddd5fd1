/**
 * Jest loads all modules again for each test file, and for most files that takes longer than their tests. So the unit or integration
 * tests of a folder run as one suite: a generated test file that imports them all.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Suite } from './declare_suite.ts';
import { type JestReport, judgeRun, runJest, startJest } from './jest.ts';
import { readNeeds, testKind } from './needs.ts';
import { addResults, type StageContext, type StageResult } from './stage.ts';

/** The title of the placeholder for a file that a suite cannot import. */
const POSTPONED = 'runs outside the suite';
/** Each of these folders is a suite. The others import much of the same code, and share one. */
const FOLDERS = ['basics', 'checkers', 'orchestrator', 'services'];
/** A file that does one of these would affect the other files of a suite. */
const SHARED_STATE = [
  /^jest\./m,
  /\bjest\.\w*[mM]ock(Module)?\(/,
  /\bprocess\.env\S* [?|]*= /,
  /\b(assign\(|delete )process\.env\b/,
];

/** Runs test files of one kind in suites, and then those that need a context of their own. */
export async function runInSuites(
  paths: readonly string[],
  flags: readonly string[],
  context: StageContext,
): Promise<StageResult> {
  const { root } = context;
  const suites = groupIntoSuites(paths.filter((path) => canShareContext(readFileSync(join(root, path), 'utf8'))));
  if (suites.size === 0 || paths.length === 1) return runJest({ paths, flags }, context);

  const { report: ofSuites, ...ended } = await startSuites(suites, flags, context);
  const report = ofSuites && splitByFile(ofSuites, root);
  const result = judgeRun({ ...ended, report }, context);
  if (!report) return result;
  const done = new Set(report.testResults.map(({ name }) => name));
  const rest = paths.filter((path) => !done.has(join(root, path)));
  if (rest.length === 0) return result;
  context.signal.throwIfAborted();
  const ofRest = await runJest({ paths: rest, flags }, context);
  const wereAllPostponed = done.size === 0 && ended.code === 0;
  return wereAllPostponed ? ofRest : addResults([result, ofRest]);
}

export function canShareContext(source: string): boolean {
  return !SHARED_STATE.some((pattern) => pattern.test(source));
}

/** Groups files by the name of their suite: one of `FOLDERS`, or `others`. */
export function groupIntoSuites(paths: readonly string[]): Map<string, string[]> {
  const folderOf = (path: string) => FOLDERS.find((folder) => path.startsWith(`${folder}/`)) ?? 'others';
  return Map.groupBy(paths, folderOf);
}

async function startSuites(suites: Map<string, string[]>, flags: readonly string[], context: StageContext) {
  const { root, onLine, onStep } = context;
  // Jest runs only files below the root.
  const cache = join(root, 'node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  const directory = mkdtempSync(join(cache, 'suites-'));
  try {
    const files = [...suites].map(([folder, paths]) => writeSuite(join(directory, folder), root, paths));
    let done = 0;
    return await startJest({ paths: files, flags }, context, (ok, file) => {
      const [folder, kind] = basename(file).split('.');
      onLine(`${ok ? '✓' : '✗'} ${kind} tests of ${folder}`);
      onStep(`${++done} of ${suites.size} suites`);
    });
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Writes a file that has the kind and the needs of its tests, and returns its path. */
function writeSuite(stem: string, root: string, paths: readonly string[]): string {
  const file = `${stem}.${testKind(paths[0]!)}.suite.mjs`;
  const programs = paths.flatMap((path) => readNeeds(join(root, path)).programs);
  const suite: Suite = { root, paths, postponedTitle: POSTPONED };
  const lines = [
    programs.length > 0 ? `// @needs ${programs.join(' ')}` : '',
    `import { declareSuite } from ${JSON.stringify(join(import.meta.dirname, 'declare_suite.ts'))};`,
    `await declareSuite(${JSON.stringify(suite)});`,
  ];
  writeFileSync(file, lines.join('\n'));
  return file;
}

/** Turns the report of suites into that of their files. A file without a test is left out. */
function splitByFile(report: JestReport, root: string): JestReport {
  const tests = report.testResults
    .flatMap(({ assertionResults }) => assertionResults)
    .map(({ fullName, status }) => {
      const [path = '', ...words] = fullName.split(' ');
      return { name: join(root, path), fullName: words.join(' '), status };
    })
    .filter(({ fullName }) => fullName !== POSTPONED);
  const byFile = Map.groupBy(tests, ({ name }) => name);
  return { ...report, testResults: [...byFile].map(([name, assertionResults]) => ({ name, assertionResults })) };
}
