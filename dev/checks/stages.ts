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
import { runJest } from './jest.ts';
import { ClusterError } from './kubernetes/command.ts';
import { openSession } from './kubernetes/session.ts';
import type { TestFile } from './modes.ts';
import { PROGRAMS_OF_A_RUN } from './needs.ts';
import { isSelected, projectFiles, systemOf } from './selection.ts';
import { addResults, type Stage, type StageResult } from './stage.ts';
import { runInSuites } from './suites.ts';

export const types: Stage = {
  name: 'types',
  async run({ root, processes, onStep }) {
    const all = projectFiles(root, 'tsconfig.json', '*/tsconfig*.json', 'examples/*/loadtests/tsconfig.json');
    // The package's files are all in the root project. Its build checks them again, against an older standard library.
    const projects = all.filter((project) => project !== 'dev/packaging/tsconfig.json');
    const outputs: string[] = [];
    for (const project of projects) {
      onStep(project);
      // Each further checker repeats much of the work, and the unit tests keep the other cores busy.
      const words = ['--noEmit', '--checkers', '1', '-p', project];
      const { code, output } = await processes.run(bin(root, 'tsc'), words, undefined, { GOGC: '400' });
      if (code !== 0) outputs.push(output);
    }
    return { ok: outputs.length === 0, summary: counted(projects.length, 'project'), output: outputs.join('\n') };
  },
};

export const lint: Stage = {
  name: 'lint',
  async run({ root, processes }) {
    const { code, output } = await processes.run(bin(root, 'biome'), ['check', '--error-on-warnings', '.']);
    return { ok: code === 0, summary: /Checked (\d+ files)/.exec(output)?.[1] ?? '', output };
  },
};

/** Obtains programs ahead of the tests that need them. Those of a run come first, since most tests wait for them. */
export function tools(programs: readonly ToolName[]): Stage {
  const first = programs.filter((name) => PROGRAMS_OF_A_RUN.includes(name));
  const others = programs.filter((name) => !first.includes(name));
  return {
    name: 'tools',
    async run({ signal, onStep }) {
      const onProgress = ({ label, step, detail }: ToolProgress) => onStep(`${label}: ${step} ${detail}`);
      const obtained: ObtainedTool[] = [];
      try {
        for (const names of [first, others]) obtained.push(...(await obtain(names, { onProgress, signal })).values());
      } catch (error) {
        return { ok: false, summary: 'not obtained', output: (error as Error).message };
      }
      const summary = obtained.map(({ name, version, source }) => `${name} ${version} (${source})`);
      return { ok: true, summary: summary.join(', '), output: '' };
    },
  };
}

export const rules: Stage = {
  name: 'rules',
  async run(context) {
    const { root, processes, selection, onStep } = context;
    // Alerts and recording rules without a system are needed by every system.
    const isShared = (path: string) => systemOf(path, selection.systems) === undefined;
    const selected = (...patterns: string[]) =>
      projectFiles(root, ...patterns).filter((path) => isShared(path) || isSelected(root, path, selection));
    const ruleFiles = selected('{alerts,prometheus,examples}/**/*.rules.{yml,yaml}');
    const testFiles = selected('{alerts,prometheus,examples}/**/*.test.{yml,yaml}', 'alerts/tests/**/*.{yml,yaml}');
    if (ruleFiles.length === 0 || testFiles.length === 0) {
      const output = `found ${ruleFiles.length} rule files and ${testFiles.length} rule tests in alerts/, prometheus/ and examples/`;
      return { ok: false, summary: 'nothing to test', output };
    }
    onStep('waiting for promtool');
    const promtool = (await obtain(['promtool'], { signal: context.signal })).get('promtool')!.path;
    onStep('promtool');
    const commands = [
      ['check', 'rules', '--lint=all', '--lint-fatal', ...ruleFiles],
      // One promtool uses one core.
      ...[...new Set(testFiles)].map((file) => ['test', 'rules', file]),
    ];
    // Collecting garbage less often saves promtool much of its time.
    const run = (parameters: string[]) => processes.run(promtool, parameters, undefined, { GOGC: '400' });
    const ended = await Promise.all(commands.map(run));
    const outputs = ended.filter(({ code }) => code !== 0).map(({ output }) => output);
    const summary = `${counted(ruleFiles.length, 'rule file')}, ${counted(new Set(testFiles).size, 'rule test')}`;
    return { ok: outputs.length === 0, summary, output: outputs.join('\n') };
  },
};

/** Runs suites of test files beside each other. */
export function inSuites(name: string, files: readonly TestFile[], workers: number): Stage {
  const paths = files.map(({ path }) => path);
  return { name, run: (context) => runInSuites(paths, [`--maxWorkers=${workers}`], context) };
}

/** Runs test files beside each other. */
export function together(name: string, files: readonly TestFile[], workers: number): Stage {
  const paths = files.map(({ path }) => path);
  return { name, run: (context) => runJest({ paths, flags: [`--maxWorkers=${workers}`] }, context) };
}

/** Runs one test at a time: runs side by side disturb each other's verdicts. */
export function alone(name: string, files: readonly TestFile[]): Stage {
  return {
    name,
    async run(context) {
      const results: StageResult[] = [];
      for (const { path, titles } of files) {
        context.signal.throwIfAborted();
        context.onStep(`${results.length} of ${files.length} files, running ${path}`);
        const run = { paths: [path], titles, flags: ['--runInBand', '--maxConcurrency=1'] };
        const started = performance.now();
        const result = await runJest(run, { ...context, onStep: () => {} });
        const seconds = ((performance.now() - started) / 1000).toFixed(0);
        context.onLine(`${result.ok ? '✓' : '✗'} ${path}: ${result.summary} in ${seconds} s`);
        results.push(result);
      }
      return addResults(results);
    },
  };
}

/** Starts or finds a cluster, and runs the tests in it. */
export function kubernetes(files: readonly TestFile[]): Stage {
  return {
    name: 'kubernetes',
    cleansUp: true,
    async run(context) {
      try {
        await using session = await openSession(process.env, context);
        const result = await alone('kubernetes', files).run({ ...context, variables: session.variables });
        return { ...result, summary: `${result.summary}; ${session.summary}` };
      } catch (error) {
        if (!(error instanceof ClusterError || error instanceof ToolUnavailableError)) throw error;
        return { ok: false, summary: 'no cluster', output: error.message };
      }
    },
  };
}

function bin(root: string, name: string): string {
  return join(root, 'node_modules/.bin', name);
}
