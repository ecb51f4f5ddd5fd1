/**
 * A trial: the experiment of a scenario without Prometheus, judge and report. One process may run any number of them, one
 * after the other.
 */

import { join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { expectedCheckers } from '../../checking/stage.ts';
import { lockDirectory, type RunDirectories, type RunDirectory } from '../../context/directory.ts';
import { Journal, newRecord } from '../../context/journal.ts';
import type { RunOptions } from '../../context/options.ts';
import type { RunContext } from '../../context/run_context.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { CHECKER_NAMES } from '../../inputs/checkers/list.ts';
import { projectVersion } from '../../inputs/project.ts';
import { recordLateBreakdowns } from '../../members/aftermath.ts';
import { LogClock } from '../../members/log_clock.ts';
import { recordCalls } from '../../members/node_calls.ts';
import type { Cluster } from '../../members/types.ts';
import { type ConnectionMethods, LEADER } from '../../model/bridge.ts';
import { errorRecord, GamedayError } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';
import type { TrialResult } from '../../model/trial.ts';
import { askBridge } from '../../programs/bridge_api.ts';
import { obtainRunTools, type PlannedRun, runRegistry } from '../conductor.ts';
import { Experiment, runEveryStep, type Watcher } from '../experiment.ts';
import { learnProjectFiles } from '../kept_setup.ts';
import { keepData } from './kept_data.ts';
import { type Observed, observedIn } from './observed.ts';
import { trialResult } from './result.ts';

export interface TrialOptions {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly directories: RunDirectories;
  /** The plan's scenario is treated as if it had `judge: safety`. */
  readonly plan: PlannedRun;
  readonly seed: number;
  readonly signal: AbortSignal;
  /** See `RunRecord.manifestFile`. */
  readonly manifestFile?: string | undefined;
  /** Asks for `calls` in the result. Set it only if `whyNoCrashPoints` has no reason. */
  readonly recordsCalls?: boolean | undefined;
  /** Whether the nodes' data stay in the trial's folder if it has an objection. */
  readonly keepsData?: boolean | undefined;
  /** Called with the trial's folder before any process starts. */
  readonly onDirectory?: (path: string) => void;
}

type Capabilities = Pick<TrialResult, 'methods' | 'hasLeader' | 'calls'>;

const METHODS_MS = 10_000;
const nothing = () => {};

/**
 * Runs one trial. Its folder is a run directory, so `gameday down --all` finds what a killed trial has left. Rejects
 * with the signal's reason, or if the backend makes no trials, a tool cannot be had, or the nodes cannot be removed.
 * Any other failure is the result's `problem`.
 */
export async function runTrial(given: TrialOptions): Promise<TrialResult> {
  const { directories, plan, signal } = given;
  assertMakesTrials(plan);
  signal.throwIfAborted();
  const began = performance.now();
  const directory = directories.create(plan.loaded.scenario.id, new Date(), false);
  // The trial has its own signal, so that its listeners are freed when it ends. On the caller's signal they would pile
  // up.
  const own = new AbortController();
  const abort = () => own.abort(signal.reason);
  const unlock = lockDirectory(directory.path);
  signal.addEventListener('abort', abort);
  try {
    given.onDirectory?.(directory.path);
    const run = await prepare({ ...given, signal: own.signal }, directory).catch((error: unknown) => {
      tidyAway(directory.path);
      throw error;
    });
    const notAsked = new Set(unavailableCheckers(plan.loaded.manifest));
    let capabilities: Capabilities & Observed = {};
    let kept: Awaited<ReturnType<typeof keepData>>;
    const keep = async (cluster: Cluster) => {
      const { record } = run.journal;
      const isWanted = given.keepsData && !signal.aborted && trialResult(record, notAsked).objections.length > 0;
      // A finding counts even if its data cannot be kept.
      if (isWanted) kept = await keepData(cluster.all).catch(() => undefined);
    };
    await plan.source.drive!(run, async (driver) => {
      capabilities = await perform(run, new Experiment(run, driver, unaskedCheckerWatcher(notAsked)), keep);
    });
    run.journal.enter('done');
    tidyAway(...(signal.aborted ? [directory.path] : (kept?.surplus ?? [join(directory.path, RUN_FILES.nodes)])));
    signal.throwIfAborted();
    const seconds = (performance.now() - began) / 1000;
    return {
      ...trialResult(mask(run.journal.record), notAsked),
      ...capabilities,
      ...(kept && { data: kept.data }),
      seconds,
      directory: directory.path,
    };
  } finally {
    signal.removeEventListener('abort', abort);
    unlock();
  }
}

/** @throws USAGE */
export function assertMakesTrials({ source, backend }: PlannedRun): void {
  if (source.drive !== undefined) return;
  throw new GamedayError('USAGE', `the backend ${backend.name} makes no trials`, {
    hint: 'they need nodes that Gameday starts as processes or containers of this machine, or reaches by hooks',
  });
}

async function prepare(given: TrialOptions, directory: RunDirectory): Promise<RunContext> {
  const { root, directories, plan, seed, signal, manifestFile } = given;
  const loaded = { ...plan.loaded, scenario: { ...plan.loaded.scenario, judge: 'safety' as const } };
  const record = newRecord({
    directory,
    loaded,
    seed,
    manifestFile,
    startedAt: new Date(),
    backend: plan.backend.name,
    arguments: plan.arguments,
    gamedayVersion: projectVersion(root),
  });
  learnProjectFiles(loaded, manifestFile);
  const journal = new Journal(directory, record);
  const options: RunOptions = {
    root,
    directories,
    loaded,
    seed,
    signal,
    emit: nothing,
    recordsCalls: given.recordsCalls,
  };
  const tools = await obtainRunTools({ options, journal }, plan);
  return { options, journal, tools, registry: runRegistry(directory) };
}

/** Lists the checkers that cannot run, because the manifest lacks a function that they need. */
function unavailableCheckers(manifest: SystemManifest): string[] {
  const expected = expectedCheckers(manifest);
  return CHECKER_NAMES.filter((name) => !expected.includes(name));
}

/** Returns a watcher that asks for observations, and collects the names of the checkers which have nothing to judge. */
function unaskedCheckerWatcher(notAsked: Set<string>): Watcher {
  return {
    checkers: { concluded: nothing, gaveUp: nothing, notAsked: ({ name }) => void notAsked.add(name) },
    isObserving: true,
    silence: () => async () => {},
  };
}

/** Runs the experiment, and records its failure if it has one. Rejects only if it cannot be stopped. */
export async function perform(
  { options, journal }: RunContext,
  experiment: Experiment,
  keep: (cluster: Cluster) => Promise<void>,
): Promise<Capabilities & Observed> {
  const logDirectory = join(journal.directory.path, RUN_FILES.logs);
  const logClock = new LogClock(logDirectory);
  let capabilities: Capabilities = {};
  let members: Cluster['all'] = [];
  try {
    await experiment.start();
    const { cluster } = experiment;
    members = cluster.all;
    logClock.start();
    capabilities = await askCapabilities(cluster, options);
    const endRecord = options.recordsCalls ? await recordCalls(cluster.all) : undefined;
    await experiment.load();
    if (journal.record.scenario.load.sendTo === 'leader') capabilities = { ...capabilities, hasLeader: true };
    await experiment.recover();
    if (endRecord !== undefined) capabilities = { ...capabilities, calls: await endRecord() };
    await experiment.check();
    await cluster.bridge?.verify();
  } catch (error) {
    if (!options.signal.aborted) journal.update({ error: errorRecord(error) });
  } finally {
    logClock.stop();
    await runEveryStep([
      () => experiment.enter('stopping', 0),
      () => experiment.heal(),
      // A crash counts even if the trial has broken off. It may be the very cause.
      () => journal.record.error && recordLateBreakdowns(members, { options, journal }),
      () => keep(experiment.cluster),
      () => experiment.discard(),
    ]);
  }
  if (options.signal.aborted) return capabilities;
  return { ...capabilities, ...(await observedIn(journal.record, experiment.observations, members, logDirectory)) };
}

async function askCapabilities({ nodes, bridge }: Cluster, { loaded, signal }: RunOptions): Promise<Capabilities> {
  const asked = loaded.manifest.roles?.[LEADER] === undefined ? [] : nodes;
  const hasLeader = (await Promise.all(asked.map((node) => node.hasRole(LEADER)))).includes(true);
  if (bridge === undefined) return { hasLeader };
  const answer = await askBridge(`${bridge.urlOf(0)}/methods`, { timeoutMs: METHODS_MS, signal });
  return { hasLeader, methods: JSON.parse(answer) as ConnectionMethods };
}
