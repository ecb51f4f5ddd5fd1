/**
 * A trial: the experiment of a scenario without Prometheus, judge and report. One process may run any number of them, one
 * after the other.
 */

import { addAbortListener } from 'node:events';
import { join } from 'node:path';
import { mask } from '../../../basics/secrets/mask.ts';
import { hashOfCode } from '../../bundle/index.ts';
import type { CheckerMetrics } from '../../checking/metrics.ts';
import { expectedCheckers } from '../../checking/stage.ts';
import type { RunEvent } from '../../context/events.ts';
import { newRecord } from '../../context/journal.ts';
import type { RunOptions } from '../../context/options.ts';
import type { RunContext } from '../../context/run_context.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { CHECKER_NAMES } from '../../inputs/checkers/list.ts';
import { fitsBridge } from '../../load/in_bridge.ts';
import { recordLateBreakdowns } from '../../members/examination.ts';
import { LogClock } from '../../members/log_clock.ts';
import { recordCalls } from '../../members/node_calls.ts';
import type { Cluster, ClusterOptions } from '../../members/types.ts';
import { type ConnectionMethods, LEADER } from '../../model/bridge.ts';
import { errorRecord } from '../../model/error.ts';
import { RUN_FILES } from '../../model/record.ts';
import { historyFile } from '../../model/segment.ts';
import { withTerms } from '../../model/terms.ts';
import type { TrialResult } from '../../model/trial.ts';
import { askBridge } from '../../programs/bridge_api.ts';
import { type KeptTools, obtainRunTools, type RunPlan } from '../conductor.ts';
import type { Engine } from '../engine.ts';
import type { Experiment } from '../experiment.ts';
import { learnProjectFiles } from '../kept_setup.ts';
import { type Procedure, runExperiment } from '../lifecycle.ts';
import { openRun } from '../open_run.ts';
import { keepData } from './kept_data.ts';
import { loggedIn } from './logged.ts';
import { observedIn } from './observed.ts';
import { trialResult } from './result.ts';

export interface TrialOptions extends Pick<RunOptions, 'seed' | 'signal'> {
  /** Asks for `nodeCalls` in the result. Set it only if `whyNoCrashPoints` has no reason. */
  readonly recordsCalls?: boolean | undefined;
  /** Whether the nodes' data stay in the trial's folder if it has an objection. */
  readonly keepsData?: boolean | undefined;
  readonly onChecking?: (() => void) | undefined;
  /** Asks for `code` in the result. */
  readonly hashesCode?: boolean | undefined;
}

type Capabilities = Pick<TrialResult, 'methods' | 'hasLeader' | 'nodeCalls'>;

const METHODS_MS = 10_000;
/** The lines only have to be told apart by the faults that they follow. */
const LOG_MARKS_MS = 250;
const keptTools = new WeakMap<Engine, KeptTools>();
const nothing = () => {};

/**
 * Runs one trial, as if its scenario had `judge: safety`.
 * Its folder is a run directory, so `gameday down --all` finds what a killed trial has left. Rejects
 * if a tool cannot be had or the nodes cannot be removed, and with the signal's reason unless the trial had an objection by then.
 * Any other failure is the result's `problem`.
 */
export async function runTrial(engine: Engine, plan: RunPlan, given: TrialOptions): Promise<TrialResult> {
  const { root, directories } = engine;
  const { manifestFile } = engine.systems;
  const { signal } = given;
  signal.throwIfAborted();
  const began = performance.now();
  const loaded = { ...plan.loaded, scenario: withTerms({ ...plan.loaded.scenario, judge: 'safety' }) };
  const emit = ({ type }: RunEvent) => type === 'checking' && given.onChecking?.();
  const options = { ...given, ...plan, root, directories, manifestFile, loaded, emit };
  const unread = learnProjectFiles(loaded, manifestFile);
  const directory = directories.create(loaded.scenario.id, new Date(), false);
  engine.signals.watch(directory.path);
  using run = openRun(options, directory, newRecord(directory, options), true);
  if (!keptTools.has(engine)) keptTools.set(engine, new Map());
  const tools = await obtainRunTools(run, plan, [], keptTools.get(engine)).catch((error: unknown) => {
    tidyAway(directory.path);
    signal.throwIfAborted();
    throw error;
  });
  const trial = new Trial(run, given.keepsData);
  // What goes wrong after the abort may be its effect.
  let beforeAbort: TrialResult['objections'] | undefined;
  using _ = addAbortListener(signal, () => {
    beforeAbort = trial.objections();
  });
  await runExperiment({ ...run, tools }, plan.source.driver!, trial);
  unread?.followCommands(directory.path, run.registry.commands.list());
  const result = beforeAbort?.length === 0 ? undefined : await trial.result();
  run.journal.enter('done');
  if (result === undefined) {
    tidyAway(directory.path);
    throw signal.reason;
  }
  tidyAway(...(trial.kept?.surplus ?? [join(directory.path, RUN_FILES.nodes)]));
  const objections = beforeAbort ?? result.objections;
  const seconds = (performance.now() - began) / 1000;
  const code = given.hashesCode && (await hashOfCode(run.journal.record, directory.path, run.registry.commands.list()));
  return { ...result, ...(code && { code }), objections, seconds, directory: directory.path };
}

export class Trial implements Procedure<void> {
  readonly discards = true;
  readonly isObserving = true;
  readonly checkers: CheckerMetrics = {
    concluded: nothing,
    gaveUp: nothing,
    notAsked: ({ name }) => void this.#notAsked.add(name),
  };
  readonly clusterOptions: Partial<ClusterOptions>;
  kept: Awaited<ReturnType<typeof keepData>>;
  readonly #run: RunContext;
  readonly #keepsData: boolean;
  /** The checkers that have nothing to judge, or that need a function which the manifest lacks. */
  readonly #notAsked: Set<string>;
  readonly #logClock: LogClock;
  #experiment: Experiment | undefined;
  #capabilities: Capabilities = {};

  constructor(run: RunContext, keepsData = false) {
    const expected = expectedCheckers(run.options.loaded.manifest);
    const history = join(run.journal.directory.path, historyFile(0));
    this.clusterOptions = fitsBridge(run.options.loaded.scenario.load) ? { bridgeHistoryFile: history } : {};
    this.#logClock = new LogClock(join(run.journal.directory.path, RUN_FILES.logs), LOG_MARKS_MS);
    this.#run = run;
    this.#keepsData = keepsData;
    this.#notAsked = new Set(CHECKER_NAMES.filter((name) => !expected.includes(name)));
  }

  async steps(experiment: Experiment): Promise<void> {
    const { options, journal } = this.#run;
    const { cluster } = experiment;
    this.#experiment = experiment;
    this.#capabilities = await askCapabilities(cluster, options);
    const endRecord = options.recordsCalls ? await recordCalls(cluster.all) : undefined;
    this.#logClock.start();
    await experiment.load();
    this.#logClock.mark();
    if (journal.record.scenario.load.sendTo === 'leader')
      this.#capabilities = { ...this.#capabilities, hasLeader: true };
    await experiment.recover();
    const steps = journal.record.faults.flatMap(({ injectedAt = 0, healedAt = 0 }) => [injectedAt, healedAt]);
    const nodeCalls = await endRecord?.(journal.record.load!.from, steps);
    if (nodeCalls !== undefined) this.#capabilities = { ...this.#capabilities, nodeCalls };
    await experiment.check();
    await cluster.bridge?.verify();
  }

  phase(): void {
    this.#logClock.mark();
  }

  failed(error: unknown): void {
    if (!this.#run.options.signal.aborted) this.#run.journal.update({ error: errorRecord(error) });
  }

  cleanUp() {
    // A crash counts even if the trial has broken off. It may be the very cause.
    const recordCrashes = () => this.#run.journal.record.error && recordLateBreakdowns(this.#members, this.#run);
    return { afterHeal: [() => this.#logClock.stop(), recordCrashes, () => this.#keepData()] };
  }

  objections(): TrialResult['objections'] {
    return trialResult(mask(this.#run.journal.record), this.#notAsked).objections;
  }

  async result(): Promise<Omit<TrialResult, 'seconds' | 'directory'>> {
    const { record, directory } = this.#run.journal;
    const names = this.#members.map(({ name }) => name);
    return {
      ...trialResult(mask(record), this.#notAsked),
      ...this.#capabilities,
      ...(await observedIn(record, this.#experiment?.observations, directory.path)),
      logged: await loggedIn(record, names, directory.path),
      ...(this.kept && { data: this.kept.data }),
    };
  }

  get #members(): Cluster['all'] {
    return this.#experiment?.cluster.all ?? [];
  }

  async #keepData(): Promise<void> {
    if (!this.#keepsData || this.#run.options.signal.aborted) return;
    // A finding counts even if its data cannot be kept.
    if (this.objections().length > 0) this.kept = await keepData(this.#members).catch(() => undefined);
  }
}

async function askCapabilities({ nodes, bridge }: Cluster, { loaded, signal }: RunOptions): Promise<Capabilities> {
  const asked = loaded.manifest.roles?.[LEADER] === undefined ? [] : nodes;
  const hasLeader = (await Promise.all(asked.map((node) => node.hasRole(LEADER)))).includes(true);
  if (bridge === undefined) return { hasLeader };
  const answer = await askBridge(`${bridge.urlOf(0)}/methods`, { timeoutMs: METHODS_MS, signal });
  return { hasLeader, methods: JSON.parse(answer) as ConnectionMethods };
}
