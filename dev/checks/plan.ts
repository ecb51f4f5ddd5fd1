/** From the command line of `npm test` to the stages that it runs. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { counted } from '../../basics/counted.ts';
import { readDurations, type Timing } from './durations.ts';
import { type JestFile, runJest } from './jest.ts';
import { type Kind, type Needs, PROGRAMS, readNeeds, testKind } from './needs.ts';
import { projectFiles } from './project_files.ts';
import { PROMISES } from './promises.ts';
import type { Stage } from './stage.ts';
import { inCluster, lint, rules, type TestStage, tests, tools, types } from './stages.ts';
import { runInSuites } from './suites.ts';
import type { SkipPolicy } from './test_tree.ts';
import { turnOf } from './turns.ts';

export const USAGE =
  'usage: npm test -- [FILE | FOLDER | WORD]… [--only STAGE] [--strict] [--without NEED] [--turn N] [--store-durations]';

export class UsageError extends Error {}

interface TestFile extends JestFile, Needs {
  readonly kind: Kind;
  readonly stage: keyof typeof TEST_STAGES;
}

/** Stages that run one after the other. The lanes of a phase run at the same time. */
type Lane = readonly Stage[];
type Phase = readonly Lane[];

export interface Plan {
  readonly phases: readonly Phase[];
  /** The test files that the phases run. */
  readonly files: readonly TestFile[];
  readonly skipPolicy: SkipPolicy;
  /** Lines for the end of the output: whose turn it was, and what `--without` has left out. */
  readonly notes: readonly string[];
}

/** Jest ends the worker after each file, so no file leaves a timer or a socket to the next. */
const ONE_BY_ONE = ['--maxWorkers=1', '--workerIdleMemoryLimit=1KB', '--maxConcurrency=1'];

const TEST_STAGES = {
  unit: { runner: runInSuites, flags: [`--maxWorkers=${availableParallelism()}`] },
  integration: { runner: runInSuites, flags: ['--maxWorkers=3'] },
  runs: { runner: runInSuites, flags: ['--maxWorkers=2'] },
  long: { runner: runJest, flags: ['--maxWorkers=4'] },
  // A run uses about half a core. Four would leave nothing for a machine that is slower than usual.
  guards: { runner: runJest, flags: ['--maxWorkers=3', '--maxConcurrency=1'] },
  alone: { runner: runJest, flags: ONE_BY_ONE },
  turn: { runner: runJest, flags: ONE_BY_ONE },
  kubernetes: { runner: runJest, flags: ONE_BY_ONE },
} satisfies Record<string, Omit<TestStage, 'name'>>;

const CHECKS = [lint, types, rules];

/** What each command of package.json runs. */
const MODES: Readonly<Record<string, { checks: readonly Stage[]; has: (file: TestFile) => boolean }>> = {
  check: { checks: [lint, types], has: ({ kind }) => kind === 'unit' },
  test: { checks: CHECKS, has: ({ kind }) => kind !== 'long' },
  ci: { checks: CHECKS, has: ({ machine }) => machine !== 'kubernetes' },
  // The tests on Kubernetes need root, or somebody's cluster.
  full: { checks: CHECKS, has: ({ machine }) => machine !== 'kubernetes' },
  timed: { checks: [], has: ({ machine }) => machine === 'fast-machine' },
  kubernetes: { checks: [], has: ({ machine }) => machine === 'kubernetes' },
};

/** @param parameters the mode, and what followed `--` */
export function plan(root: string, parameters: readonly string[]): Plan {
  const { values, positionals } = parse(parameters);
  const { only, strict = false, without = [] } = values;
  const [modeName = 'test', ...named] = positionals;
  const mode = MODES[modeName]!;

  // A file or folder that is named runs whatever its kind. Only its own command starts a Kubernetes cluster.
  const { has } = named.some((name) => existsSync(name)) && modeName !== 'kubernetes' ? MODES.full! : mode;
  const matches = (name: string, { path }: TestFile) =>
    existsSync(name) ? `${path}/`.startsWith(`${relative(root, name)}/`) : path.includes(name);
  const isNamed = (file: TestFile) => named.length === 0 || named.some((name) => matches(name, file));
  const selected = allTestFiles(root).filter((file) => has(file) && isNamed(file));
  let wanted = selected.filter(({ machine }) => machine === undefined || !without.includes(machine));
  const notes = without.flatMap((need) => {
    const count = selected.filter(({ machine }) => machine === need).length;
    return count > 0 ? `left out by --without ${need}: ${counted(count, 'file')}` : [];
  });
  if (modeName === 'ci') {
    const turn = named.length === 0 ? chooseTurn(root, wanted, values.turn) : undefined;
    wanted = [...wanted.flatMap(partOfEveryRun), ...(turn?.files ?? [])];
    if (turn !== undefined && (only?.includes('turn') ?? true)) notes.push(turn.note);
  }
  const empty = named.filter((name) => !wanted.some((file) => matches(name, file)));
  if (empty.length > 0) throw new UsageError(`no tests in ${empty.join(', ')}`);
  if (wanted.length === 0) throw new UsageError('no tests left');

  const files = wanted.filter(({ stage }) => only?.includes(stage) ?? true);
  const timing = values['store-durations'] ? 'store' : modeName === 'ci' ? 'budget' : 'ignore';
  const all = arrange(wanted, named.length > 0 ? [] : mode.checks, timing);
  const names = all.flat(2).map(({ name }) => name);
  const unknown = only?.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new UsageError(`unknown stage "${unknown}". There are: ${names.join(', ')}.`);
  const phases = all.map((lanes) => lanes.map((lane) => lane.filter(({ name }) => only?.includes(name) ?? true)));
  return { phases, files, skipPolicy: { strict, without }, notes };
}

function allTestFiles(root: string): TestFile[] {
  return projectFiles(root, '**/*.test.ts').map((path) => {
    const [kind, needs] = [testKind(path), readNeeds(join(root, path))];
    return { path, kind, ...needs, stage: stageOf(kind, needs) };
  });
}

function stageOf(kind: Kind, { machine, programs }: Needs): TestFile['stage'] {
  if (machine === 'kubernetes') return 'kubernetes';
  if (machine === 'quiet-machine' || machine === 'fast-machine') return 'alone';
  return kind === 'integration' && programs.length > 0 ? 'runs' : kind;
}

/** The whole file if it asks nothing of the machine; otherwise its tests that guard a promise of the README. */
function partOfEveryRun(file: TestFile): TestFile[] {
  if (file.machine === undefined) return [file];
  const guards = PROMISES.flatMap((promise) => promise.guards).filter(({ path }) => path === file.path);
  if (guards.length === 0) return [];
  const isWhole = guards.some(({ title }) => title === undefined);
  const titles = isWhole ? undefined : guards.flatMap(({ title }) => title ?? []);
  return [{ ...file, titles, stage: guards.some(({ isAlone }) => isAlone) ? 'alone' : 'guards' }];
}

/** Without `--turn`, the number of commits decides, so that a commit always gets the same turn. */
function chooseTurn(root: string, files: readonly TestFile[], given: string | undefined) {
  const text = given ?? execFileSync('git', ['rev-list', '--count', 'HEAD'], { cwd: root, encoding: 'utf8' }).trim();
  if (!/^\d+$/.test(text)) throw new UsageError(`--turn takes a whole number, and not "${text}"`);
  const leftOut = files.filter((file) => !partOfEveryRun(file).some(({ titles }) => titles === undefined));
  const turn = turnOf(leftOut, readDurations(), Number(text));
  const own = turn.files.map((file): TestFile => ({ ...file, stage: 'turn' }));
  const names = own.map(({ path, slice }) => (slice ? `${path} (slice ${slice.index + 1} of ${slice.count})` : path));
  const title = `A round has ${turn.turns} turns. To repeat this one: npm run test:ci -- --only turn --turn ${text}`;
  return { files: own, note: [title, ...names].join('\n  ') };
}

function arrange(files: readonly TestFile[], checks: readonly Stage[], timing: Timing): Phase[] {
  const stagesOf = (...names: TestFile['stage'][]): Lane =>
    names.flatMap((name) => {
      const own = files.filter(({ stage }) => stage === name);
      return own.length > 0 ? tests({ name, ...TEST_STAGES[name] }, own, timing) : [];
    });
  const needed = [...files.flatMap(({ programs }) => programs), ...(checks.includes(rules) ? ['promtool'] : [])];
  const programs = PROGRAMS.filter((program) => needed.includes(program));
  const builds = programs.length > 0 ? [tools(programs)] : [];
  const checked = (...stages: Stage[]) => stages.filter((stage) => checks.includes(stage));
  // The stages that need no program come first. Tests wait much of the time, so it takes three lanes to keep the cores busy.
  const short = [checked(lint, types), stagesOf('unit'), [...stagesOf('integration'), ...builds, ...checked(rules)]];
  // The tests of a team's chart get a cluster that has nothing of Gameday.
  const isBare = files.every(({ stage, path }) => stage !== 'kubernetes' || path.startsWith('tests/kubernetes/'));
  const onKubernetes = stagesOf('kubernetes').map((stage) => inCluster(stage, isBare));
  // A run that waits for the processors is inconclusive, so runs begin when the builds and the unit tests have ended.
  const later = [...stagesOf('runs', 'long', 'guards', 'alone', 'turn'), ...onKubernetes];
  return [short, [later]];
}

function parse(parameters: readonly string[]) {
  const options = {
    only: { type: 'string', multiple: true },
    strict: { type: 'boolean' },
    without: { type: 'string', multiple: true },
    turn: { type: 'string' },
    'store-durations': { type: 'boolean' },
  } as const;
  try {
    return parseArgs({ args: [...parameters], options, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}
