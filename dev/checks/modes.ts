/** Which test files each command of package.json runs. */
import { join } from 'node:path';
import { type Kind, type Needs, readNeeds, testKind } from './needs.ts';
import { PROMISES } from './promises.ts';
import { projectFiles } from './selection.ts';

export interface TestFile extends Needs {
  /** From the root. */
  readonly path: string;
  readonly kind: Kind;
  /** Only the tests whose title contains one of these texts are run. Absent: all. */
  readonly titles?: readonly string[] | undefined;
}

export interface Mode {
  /** The stages that it runs besides the tests. */
  readonly checks: readonly ('types' | 'lint' | 'rules')[];
  choose(files: readonly TestFile[]): TestFile[];
}

const ALL_CHECKS = ['types', 'lint', 'rules'] as const;

export const MODES: Readonly<Record<string, Mode>> = {
  check: { checks: ['types', 'lint'], choose: (files) => files.filter(({ kind }) => kind === 'unit') },
  test: { checks: ALL_CHECKS, choose: (files) => files.filter(({ kind }) => kind !== 'long') },
  ci: { checks: ALL_CHECKS, choose: (files) => files.flatMap(partForPullRequest) },
  // The tests on Kubernetes need root, or somebody's cluster.
  full: { checks: ALL_CHECKS, choose: (files) => files.filter(({ machine }) => machine !== 'kubernetes') },
  timed: { checks: [], choose: (files) => files.filter(({ machine }) => machine === 'fast-machine') },
  kubernetes: { checks: [], choose: (files) => files.filter(({ machine }) => machine === 'kubernetes') },
};

export function allTestFiles(root: string): TestFile[] {
  return projectFiles(root, '**/*.test.ts').map((path) => ({
    path,
    kind: testKind(path),
    ...readNeeds(join(root, path)),
  }));
}

/** The whole file if it asks nothing of the machine; otherwise its tests that guard a promise of the README. */
function partForPullRequest(file: TestFile): TestFile[] {
  if (file.machine === undefined) return [file];
  const guards = PROMISES.flatMap((promise) => promise.guards).filter(({ path }) => path === file.path);
  if (guards.length === 0) return [];
  const isWhole = guards.some(({ title }) => title === undefined);
  return [{ ...file, titles: isWhole ? undefined : guards.flatMap(({ title }) => title ?? []) }];
}
