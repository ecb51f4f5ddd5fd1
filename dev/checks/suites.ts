/**
 * Jest loads all modules again for each test file, and for most files that takes longer than their tests. So the unit or integration
 * tests of a folder run as one suite: a generated test file that imports them all.
 */
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { type FileResult, type JestFile, type JestResult, runJest } from './jest.ts';
import { readNeeds, testKind } from './needs.ts';
import type { StageContext } from './stage.ts';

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
  files: readonly JestFile[],
  flags: readonly string[],
  context: StageContext,
): Promise<JestResult> {
  const { root } = context;
  const shared = files.map(({ path }) => path).filter((path) => canShare(readFileSync(join(root, path), 'utf8')));
  if (shared.length < 2) return runJest(files, flags, context);

  // Jest runs only files below the root.
  const cache = join(root, 'node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  using directory = mkdtempDisposableSync(join(cache, 'suites-'));
  const folderOf = (path: string) => FOLDERS.find((folder) => path.startsWith(`${folder}/`)) ?? 'others';
  const suites = [...Map.groupBy(shared.toSorted(), folderOf)]
    .toSorted(([, some], [, others]) => others.length - some.length)
    .map(([folder, paths]) => ({ path: writeSuite(join(directory.path, folder), root, paths) }));
  const ofSuites = await runJest(suites, flags, context);
  const done = splitByFile(ofSuites.files);
  const rest = files.filter((file) => !done.some(({ path }) => path === file.path));
  if (rest.length === 0) return { ok: ofSuites.ok, files: done };
  context.signal.throwIfAborted();
  const ofRest = await runJest(rest, flags, context);
  return { ok: ofSuites.ok && ofRest.ok, files: [...done, ...ofRest.files] };
}

function canShare(source: string): boolean {
  return !SHARED_STATE.some((pattern) => pattern.test(source));
}

/** Writes a file that has the kind and the needs of its tests, and returns its path from the root. */
function writeSuite(stem: string, root: string, paths: readonly string[]): string {
  const file = `${stem}.${testKind(paths[0]!)}.suite.mjs`;
  const programs = paths.flatMap((path) => readNeeds(join(root, path)).programs);
  const lines = [
    programs.length > 0 ? `// @needs ${programs.join(' ')}` : '',
    `import { declareSuite } from ${JSON.stringify(join(import.meta.dirname, 'declare_suite.ts'))};`,
    `await declareSuite(${JSON.stringify(root)}, ${JSON.stringify(paths)});`,
  ];
  writeFileSync(file, lines.join('\n'));
  return relative(root, file);
}

/** Turns the results of suites into those of their files. A file that did not run is left out. */
function splitByFile(suites: readonly FileResult[]): FileResult[] {
  const inGroups = suites.flatMap(({ tests }) => tests).filter(({ ancestorTitles }) => ancestorTitles.length > 0);
  return [...Map.groupBy(inGroups, ({ ancestorTitles }) => ancestorTitles[0]!)].map(([path, tests]) => ({
    path,
    seconds: tests.reduce((sum, { duration }) => sum + (duration ?? 0), 0) / 1000,
    tests,
  }));
}
