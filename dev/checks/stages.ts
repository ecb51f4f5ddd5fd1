/** The stages of the checks. `plan.ts` chooses among them. */
import { join } from 'node:path';
import { counted } from '../../basics/counted.ts';
import {
  type ObtainedTool,
  obtain,
  type ToolName,
  type ToolProgress,
  ToolUnavailableError,
} from '../../tools/obtain.ts';
import { keyOf, overBudget, readDurations, storeDurations, type Timing } from './durations.ts';
import type { JestFile, runJest, TestResult } from './jest.ts';
import { ClusterError } from './kubernetes/command.ts';
import { openSession } from './kubernetes/session.ts';
import { PROGRAMS_OF_A_RUN } from './needs.ts';
import { projectFiles } from './project_files.ts';
import type { Stage, StageContext } from './stage.ts';

export const types: Stage = {
  name: 'types',
  async run(context) {
    const all = projectFiles(context.root, 'tsconfig.json', '*/tsconfig*.json', 'examples/*/loadtests/tsconfig.json');
    // The package's files are all in the root project.
    const projects = all.filter((project) => project !== 'dev/packaging/tsconfig.json');
    let ok = true;
    for (const project of projects) {
      context.onStep(project);
      // Each further checker repeats much of the work, and the unit tests keep the other cores busy.
      const words = ['--noEmit', '--checkers', '1', '-p', project];
      if (!(await succeeds(join(context.root, 'node_modules/.bin/tsc'), words, context))) ok = false;
    }
    return { ok, summary: counted(projects.length, 'project') };
  },
};

export const lint: Stage = {
  name: 'lint',
  async run(context) {
    const biome = join(context.root, 'node_modules/.bin/biome');
    return { ok: await succeeds(biome, ['check', '--error-on-warnings', '.'], context), summary: '' };
  },
};

/** Obtains programs ahead of the tests that need them. Those of a run come first, since most tests wait for them. */
export function tools(programs: readonly ToolName[]): Stage {
  const first = programs.filter((name) => PROGRAMS_OF_A_RUN.includes(name));
  const others = programs.filter((name) => !first.includes(name));
  return {
    name: 'tools',
    async run({ signal, onStep, print }) {
      const onProgress = ({ label, step, detail }: ToolProgress) => onStep(`${label}: ${step} ${detail}`);
      const obtained: ObtainedTool[] = [];
      try {
        for (const names of [first, others]) obtained.push(...(await obtain(names, { onProgress, signal })).values());
      } catch (error) {
        print((error as Error).message);
        return { ok: false, summary: 'not obtained' };
      }
      const summary = obtained.map(({ name, version, source }) => `${name} ${version} (${source})`);
      return { ok: true, summary: summary.join(', ') };
    },
  };
}

export const rules: Stage = {
  name: 'rules',
  async run(context) {
    const { root, signal, onStep } = context;
    const ruleFiles = projectFiles(root, '{alerts,prometheus,examples}/**/*.rules.{yml,yaml}');
    const tests = projectFiles(
      root,
      '{alerts,prometheus,examples}/**/*.test.{yml,yaml}',
      'alerts/tests/**/*.{yml,yaml}',
    );
    onStep('waiting for promtool');
    const promtool = (await obtain(['promtool'], { signal })).get('promtool')!.path;
    onStep('promtool');
    const commands = [
      ['check', 'rules', '--lint=all', '--lint-fatal', ...ruleFiles],
      // One promtool uses one core.
      ...[...new Set(tests)].map((file) => ['test', 'rules', file]),
    ];
    const passed = await Promise.all(commands.map((words) => succeeds(promtool, words, context)));
    const summary = `${counted(ruleFiles.length, 'rule file')}, ${counted(new Set(tests).size, 'rule test')}`;
    return { ok: ruleFiles.length > 0 && tests.length > 0 && passed.every(Boolean), summary };
  },
};

export interface TestStage {
  readonly name: string;
  readonly runner: typeof runJest;
  readonly flags: readonly string[];
}

/** Runs test files, the longest first. */
export function tests({ name, runner, flags }: TestStage, files: readonly JestFile[], timing: Timing): Stage {
  return {
    name,
    async run(context) {
      const stored = readDurations();
      const secondsOf = (file: JestFile) => stored[keyOf(file)] ?? 0;
      const ordered = files.toSorted((a, b) => secondsOf(b) - secondsOf(a));
      const { ok, files: results } = await runner(ordered, flags, context);
      const timed = results.map(({ path, seconds }) => ({ ...files.find((file) => file.path === path)!, seconds }));
      if (timing === 'store' && ok) storeDurations(timed);
      const late = timing === 'budget' ? overBudget(timed, stored) : [];
      for (const line of late) context.print(line);
      const summary = `${describeTests(results.flatMap((file) => file.tests))} in ${counted(files.length, 'file')}`;
      const failures = results.flatMap(({ path, tests: own }) =>
        own.filter(({ status }) => status === 'failed').map(({ title }) => `${path}: ${title}`),
      );
      return { ok: ok && late.length === 0, summary: late.length > 0 ? `${summary}, over budget` : summary, failures };
    },
  };
}

/** Starts or finds a cluster, and runs a stage in it. */
export function inCluster(stage: Stage, isBare: boolean): Stage {
  return {
    name: stage.name,
    cleansUp: true,
    async run(context) {
      try {
        await using session = await openSession(process.env, { ...context, isBare });
        const result = await stage.run({ ...context, variables: session.variables });
        return { ...result, summary: `${result.summary}; ${session.summary}` };
      } catch (error) {
        if (!(error instanceof ClusterError || error instanceof ToolUnavailableError)) throw error;
        context.print(error.message);
        return { ok: false, summary: 'no cluster' };
      }
    },
  };
}

/** `12 passed, 0 failed, 1 skipped` */
function describeTests(results: readonly TestResult[]): string {
  const [passed, failed] = ['passed', 'failed'].map((word) => results.filter(({ status }) => status === word).length);
  const skipped = results.length - passed! - failed!;
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

/** Runs a program, and prints its output if it fails. */
async function succeeds(program: string, words: readonly string[], { processes, print }: StageContext) {
  // Collecting garbage less often saves tsc and promtool much of their time.
  const { code, output } = await processes.run(program, words, undefined, { GOGC: '400' });
  if (code !== 0) print(output);
  return code === 0;
}
