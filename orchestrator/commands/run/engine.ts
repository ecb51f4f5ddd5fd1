/** Lets a planner of experiments use the backend, the flags and the terminal of a command. */

import { randomInt } from 'node:crypto';
import type { BackendChoice, BackendFlagValues, Needs } from '../../backends/index.ts';
import type { RunEvent } from '../../context/events.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import { supports } from '../../model/capabilities.ts';
import { GamedayError } from '../../model/error.ts';
import { setWords } from '../../model/parameters.ts';
import { formatProblem } from '../../model/problems.ts';
import { flagWords } from '../../model/repetition.ts';
import { durationLiteral } from '../../model/units.ts';
import { isInNamespaces } from '../../programs/namespaces/own.ts';
import { conduct, type Engine, ParentLink, type RunPlan, type RunRequest, type StoredRun } from '../../run/index.ts';
import { type Context, note, programName } from '../cli/context.ts';
import type { SetFlags } from '../cli/flags.ts';
import { obtainProgramFolders, withProgress } from '../cli/obtain_tools.ts';
import { LAUNCHER_VARIABLE } from '../cli/signals.ts';
import type { SystemFlags } from '../cli/system_choice.ts';
import { RunProgress } from './progress.ts';
import { commandToRepeat } from './repeat.ts';

export interface RunFlags extends SystemFlags, SetFlags, BackendFlagValues {
  readonly ci: boolean;
  readonly nodes?: number;
  readonly hostNodes?: number;
  readonly seed?: number;
  readonly timeScale: number;
  /** The length of the load, in milliseconds. */
  readonly duration?: number;
  /** The rate as a scenario writes it, such as `50/s`. */
  readonly rate?: string;
  readonly failFast?: boolean;
  /** The share of the operations that are traced. */
  readonly traces?: number;
  readonly remoteWrite?: string;
  readonly observe?: boolean;
  readonly capacity?: true | 'if stated';
  readonly dependencies?: boolean;
  /** The services that `--dependencies` breaks. */
  readonly only?: readonly string[];
  /** The length of each fault of `--dependencies`, in milliseconds. */
  readonly faultFor?: number;
  readonly json: boolean;
  readonly keep: boolean;
  readonly inconclusive: 'fail' | 'warn';
}

export function createEngine(
  context: Context,
  choice: BackendChoice,
  flags: Partial<RunFlags>,
  moreNeeds?: Needs,
): Engine {
  const { ci = false, timeScale = 1, nodes, hostNodes, set, duration, rate, seed, keep, failFast } = flags;
  const sizes = { nodes, hostNodes, durationMs: duration, rate, capacity: flags.capacity };
  const scenarioOptions = choice.scenarioOptions({ ci, timeScale, set, ...sizes });
  const loader = scenarioLoader(context.root, context.systems);
  const needs = {
    dependencies: flags.dependencies ? '--dependencies' : undefined,
    capacity: flags.capacity === true ? '--capacity' : undefined,
    load: duration === undefined ? rate && '--rate' : '--duration',
    traces: flags.traces ? '--traces' : undefined,
    remoteWrite: flags.remoteWrite && '--remote-write',
    ...moreNeeds,
  };
  return {
    ...context,
    childEnvironment: { [LAUNCHER_VARIABLE]: String(process.pid) },
    withProgress: (work) => withProgress(context, work),
    obtainPrograms: (manifest, parameters) => obtainProgramFolders(context, manifest, parameters),
    scenarioOptions,
    onBackend: (systems) => choice.systems(systems),
    async load(file) {
      const loaded = await loader.load(file, scenarioOptions);
      // The warnings are about the scenario's schedule, which only a run with a load follows.
      const warnings = scenarioOptions.withoutLoad || isInNamespaces() ? [] : loaded.warnings;
      for (const warning of warnings) note(context, formatProblem(warning));
      const refusal = await choice.refusal(loaded, needs);
      if (refusal !== undefined) throw new GamedayError('USAGE', refusal);
      return loaded;
    },
    refusal: (loaded) => choice.refusal(loaded, needs),
    plan: (loaded) => choice.plan(loaded, recordedArguments(flags)),
    // The runs of every home are stored in the same data directory, and never inside the installation.
    run: (plan, { home, ...request }) => runOne({ ...context, ...home }, plan, { seed, keep, failFast, ...request }),
    note: (text) => note(context, text),
  };
}

/** Returns the general flags that change what is run, for `run.json`. */
function recordedArguments(flags: Partial<RunFlags>): string[] {
  const { ci, nodes, hostNodes, timeScale, duration, rate, failFast, traces, set } = flags;
  const values = {
    nodes,
    'host-nodes': hostNodes,
    'time-scale': timeScale === 1 ? undefined : timeScale,
    duration: duration && durationLiteral(duration),
    rate,
    traces,
  };
  const switches = [...(ci ? ['--ci'] : []), ...(flags.capacity === true ? ['--capacity'] : [])];
  return [...switches, ...flagWords(values), ...(failFast ? ['--fail-fast'] : []), ...setWords(set)];
}

/** Conducts one run and shows its progress. */
export async function runOne(
  context: Context,
  plan: RunPlan,
  { observer, row, keep = false, ...options }: RunRequest,
): Promise<StoredRun> {
  const progress = new RunProgress(
    context.terminal,
    Date.now,
    row === undefined ? undefined : { place: row, isBrief: !context.isVerbose },
  );
  using parent = ParentLink.open(progress.show);
  const emit = (event: RunEvent) => {
    parent?.forward(event);
    if (event.type === 'created') context.signals.watch(event.directory);
    progress.show(event);
    const link = observer?.follow(event);
    if (link !== undefined) progress.show({ type: 'backend', label: 'grafana', text: link });
  };
  const seed = options.seed ?? randomInt(2 ** 32);
  const result = await conduct({
    root: context.root,
    directories: context.directories,
    systems: context.systems,
    ...plan,
    ...options,
    remoteWrite: (await parent?.reach(options.remoteWrite)) ?? options.remoteWrite,
    seed,
    keep,
    repeat: supports(plan.backend, 'load') ? commandToRepeat(context, plan, seed) : undefined,
    signal: context.signals.signal,
    takeCtrlC: (listener) => context.signals.takeCtrlC(listener),
    emit,
    program: programName(context),
  });
  progress.end();
  return result;
}
