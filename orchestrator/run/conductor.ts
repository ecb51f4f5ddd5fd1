/**
 * Conducts one run: obtains the tools, lets the backend gather the data, judges them and writes the report. Whatever
 * happens on the way, `run.json` says how far the run came.
 */

import { relative } from 'node:path';
import { mask } from '../../basics/secrets/mask.ts';
import { withTimeLimit } from '../../basics/time_limit.ts';
import type { ToolName } from '../../tools/catalogue.ts';
import { type ObtainOptions, obtain } from '../../tools/obtain.ts';
import { obtainPrograms } from '../../tools/programs/obtain.ts';
import type { RunEvent } from '../context/events.ts';
import { newRecord } from '../context/journal.ts';
import type { RunOptions, StageInput } from '../context/options.ts';
import { claimRun } from '../context/retention.ts';
import type { RunContext } from '../context/run_context.ts';
import { deadMonitors } from '../inputs/kubernetes/monitors/problems.ts';
import { programsOf } from '../inputs/manifest/programs.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import { limitsOfSystem, rulesOf } from '../inputs/project.ts';
import { HomeRules } from '../inputs/rules/home_rules.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import { keepOwnFiles } from '../inputs/system_files.ts';
import { supports } from '../model/capabilities.ts';
import { lackOfCores } from '../model/cores.ts';
import { errorRecord, interruptedBy } from '../model/error.ts';
import { upgradedValues } from '../model/upgrades.ts';
import { commitOf } from '../programs/git_commit.ts';
import { LiveView, overviewHref, reportRun } from '../report/index.ts';
import { judgeRun } from '../verdict/index.ts';
import type { Backend, Source, StoredRun } from './backend.ts';
import type { EarlyEndOptions } from './early_end.ts';
import { recordSetup } from './kept_setup.ts';
import { openRun } from './open_run.ts';
import { pageStretched } from './stretched_pages.ts';

/** A scenario that a backend is ready to run. */
export interface RunPlan {
  readonly loaded: LoadedScenario;
  readonly backend: Backend;
  readonly source: Source;
  /** See `RunRecord.arguments`. */
  readonly arguments: readonly string[];
}

export interface ConductOptions extends RunOptions, RunPlan, EarlyEndOptions {
  readonly systems: Systems;
  /** Exempts the run from pruning. */
  readonly keep: boolean;
  /** See `RunRecord.repeat`. */
  readonly repeat?: string;
  /** See `StageInput.program`. */
  readonly program?: string;
  /** Set if the command writes a page with all of its runs, to which the report then links. */
  readonly hasOverview?: boolean;
  /** The path of such a page, if it is not in the folder of the first run. */
  readonly overviewFile?: string;
  /** Skips the reports, for a caller that only needs the verdict. */
  readonly withoutReport?: boolean;
}

interface ConductedRun extends RunContext {
  readonly options: ConductOptions;
}

/** The part of an interrupted run's seven seconds that is left for the report. */
const PARTIAL_REPORT_MS = 2500;

/** Conducts the run. A failure or an interruption inside the run does not reject: it is stored in the record. */
export async function conduct(options: ConductOptions): Promise<StoredRun> {
  const startedAt = new Date();
  const { directories, loaded, backend, killedRun, systems } = options;
  const directory = killedRun
    ? { id: killedRun.record.id, path: killedRun.path }
    : directories.create(loaded.scenario.id, startedAt, options.keep);
  const overview = options.hasOverview
    ? overviewHref(directories.ofCommand()[0] ?? directory.path)
    : options.overviewFile && relative(directory.path, options.overviewFile);
  // The stored record has masks in place of the scenario's secrets.
  const record = killedRun
    ? { ...killedRun.record, scenario: loaded.scenario }
    : {
        ...newRecord(directory, { ...options, overview, manifestFile: systems.manifestFile }, startedAt),
        commit: commitOf(loaded.home),
      };
  const isLive = supports(backend, 'live');
  let view: LiveView | undefined;
  const emit = (event: RunEvent) => {
    options.emit(event);
    if (view) updateView(view, event);
  };
  const warn = (message: string) => emit({ type: 'warning', message });
  const { takeCtrlC, failFast }: EarlyEndOptions = isLive ? options : { emit };
  const run = openRun({ ...options, emit, takeCtrlC, failFast }, directory, record);
  try {
    const lack = lackOfCores(record);
    if (lack !== undefined) warn(`${lack}: the run cannot pass`);
    if (isLive) view = new LiveView(run.options, run.journal);
    else if (options.failFast)
      warn(`--fail-fast only skips later scenarios: the backend ${backend.name} evaluates alerts after the run`);
    await view?.start();
    await perform({ ...run, options: { ...options, ...run.options } });
    // The result may go to a process that has not learnt this run's secrets.
    return { record: mask(run.journal.record), directory };
  } finally {
    await view?.stop();
    // The run's age counts from its end, or a long one would be old before anybody has seen it.
    claimRun(directory.path);
    run[Symbol.dispose]();
    directories.prune();
  }
}

/** Performs the steps of a run, in order. */
async function perform(withoutTools: ConductedRun): Promise<void> {
  const { options, journal, registry } = withoutTools;
  const setup = recordSetup(withoutTools);
  let run = withoutTools;
  try {
    if (supports(options.backend, 'realNodes')) await reportLimits(run);
    await options.killedRun?.lastSeen();
    run = { ...run, tools: await obtainRunTools(run, options, judgingTools(options)) };
    // promtool comes with Prometheus, so it could not check anything before the first installation.
    if (['release', 'conda-forge', 'built'].includes(run.tools.get('prometheus')!.source))
      await new HomeRules(options.root, options.loaded.home).of(options.loaded.manifest);
    await options.source.gather(run);
    enterJudging(run);
    journal.update({ verdict: await judgeRun(stageInput(run, options.signal)) });
    await pageStretched(options, journal, registry, run.tools);
  } catch (error) {
    // Nothing was taken over yet, so the run can still be resumed.
    if (options.killedRun !== undefined && run === withoutTools) throw error;
    const signal = interruptedBy(options.signal);
    if (signal === undefined) journal.update({ error: errorRecord(error) });
    else journal.update({ interrupted: journal.record.interrupted ?? { signal, at: Date.now() } });
  }
  setup.followCommands();
  if (!options.withoutReport) await writeReport(run);
  setup.keep();
  journal.enter('done');
}

function updateView(view: LiveView, event: RunEvent): void {
  if (event.type === 'prometheus') view.connect(event.url);
  if (event.type === 'phase' && event.phase === 'loading') void view.watchAlerts();
  if (event.type === 'phase' && event.phase === 'stopping') view.disconnect();
  if (event.type === 'fault') view.publish();
}

/** Reports what the manifest leaves unjudged. This comes first, so that users do not wait for an impossible result. */
async function reportLimits({ options, journal }: RunContext): Promise<void> {
  const { root, loaded, emit } = options;
  const script = scriptFile(loaded.home, loaded.scenario.load);
  const limits = limitsOfSystem(loaded.manifest, [script], await rulesOf(root, loaded));
  if (limits.length > 0) journal.update({ limits });
  for (const text of limits) emit({ type: 'limit', text });
  const dead = await deadMonitors(loaded.manifest, loaded.home);
  if (dead !== undefined) journal.update({ deadMonitors: dead });
  for (const { kind, name, cause } of dead ?? [])
    emit({ type: 'warning', message: `the ${kind} ${name} scrapes nothing, so the run cannot pass: ${cause}` });
}

export function judgingTools({ routes }: Pick<RunOptions, 'routes'>): ToolName[] {
  return routes === undefined ? ['prometheus'] : ['prometheus', 'alertmanager'];
}

/** Obtains the manifest's programs, the tools of the source, and `more`. */
export async function obtainFor(plan: RunPlan, more: readonly ToolName[], obtaining: ObtainOptions) {
  const { manifest, scenario } = plan.loaded;
  const values = supports(plan.backend, 'realNodes') ? [scenario.parameters!, ...upgradedValues(scenario)] : [];
  const versions = [];
  // The programs come first, because a wrong version should not show only after Prometheus was built.
  for (const parameters of values)
    versions.push({ parameters, programs: await obtainPrograms(programsOf(manifest, parameters), obtaining) });
  return { versions, tools: await obtain([...new Set([...plan.source.tools, ...more])], obtaining) };
}

/** What earlier runs have obtained, by what they asked for. */
export type KeptTools = Map<string, Awaited<ReturnType<typeof obtainFor>>>;

/**
 * Obtains what a run needs, and records the versions.
 * @param kept saves a series of runs from starting each program again for its version
 */
export async function obtainRunTools(
  { options, journal }: RunContext,
  plan: RunPlan,
  more: ToolName[] = [],
  kept?: KeptTools,
) {
  const { scenario } = plan.loaded;
  const key = JSON.stringify([scenario.system, scenario.parameters, upgradedValues(scenario), plan.source.tools, more]);
  const obtained =
    kept?.get(key) ??
    (await obtainFor(plan, more, {
      signal: options.signal,
      onProgress: (progress) => options.emit({ type: 'tool', progress }),
    }));
  kept?.set(key, obtained);
  const { versions, tools } = obtained;
  if (versions[0]?.programs.length) journal.update({ programs: versions[0].programs });
  if (versions.length > 1) journal.update({ upgrades: versions.slice(1) });
  journal.update({ tools: Object.fromEntries([...tools.values()].map(({ name, version }) => [name, version])) });
  return tools;
}

function enterJudging({ options, journal }: ConductedRun): void {
  // Without the feature `live`, the run's phases have past times, and a phase at the current time would not fit.
  if (supports(options.backend, 'live')) journal.enter('judging');
  options.emit({ type: 'phase', phase: 'judging', expectedMs: 0 });
}

async function writeReport(run: ConductedRun): Promise<void> {
  const { options } = run;
  // An interrupted run has little time left, and its own signal is already aborted.
  const signal = options.signal.aborted ? withTimeLimit(undefined, PARTIAL_REPORT_MS) : options.signal;
  try {
    keepOwnFiles(run.journal.record, run.journal.directory.path);
    run.journal.update(await reportRun(stageInput(run, signal)));
  } catch (error) {
    options.emit({ type: 'warning', message: `could not write the report: ${errorRecord(error).message}` });
  }
}

function stageInput({ options, journal, registry, tools }: ConductedRun, signal: AbortSignal): StageInput {
  const onProgress = (what: string) => options.emit({ type: 'judging', what });
  return {
    root: options.root,
    record: journal.record,
    directory: journal.directory,
    registry,
    tools,
    program: options.program,
    signal,
    onProgress,
  };
}
