/**
 * The experiment of a run in real time: the cluster, k6's load, the faults and the checkers. It needs no monitoring.
 * `live_run.ts` adds Prometheus and the orchestrator's metrics to it, and `trial/` runs it alone.
 */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { programFolders } from '../../tools/programs/obtain.ts';
import type { CheckerMetrics } from '../checking/metrics.ts';
import { runCheckers } from '../checking/stage.ts';
import { faultStep } from '../context/events.ts';
import { WARM_UP_MS, withPause } from '../context/pause.ts';
import type { KilledRun, ResumeState } from '../context/resume_state.ts';
import type { RunContext } from '../context/run_context.ts';
import { RunFaults } from '../faults/run_faults.ts';
import { faultSchedule, type Schedule } from '../faults/schedule.ts';
import type { Heal } from '../faults/types.ts';
import { followWrites } from '../faults/writes.ts';
import { claimsOf } from '../inputs/manifest/claims.ts';
import { ownCheckersOf } from '../inputs/manifest/own_checkers.ts';
import { toolPaths } from '../inputs/manifest/systems.ts';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import { LoadChain } from '../load/chain.ts';
import type { Load, LoadContext } from '../load/context.ts';
import { type Fence, openFence } from '../load/fence/fence.ts';
import { LoadInBridge } from '../load/in_bridge.ts';
import { serveMembers } from '../load/member_list.ts';
import { closeHistories } from '../load/open_operations.ts';
import { optionWarnings } from '../load/option_warnings.ts';
import type { SpeedMeter } from '../load/speed_meter.ts';
import { LoadWatch } from '../load/watch.ts';
import { assertMethods } from '../members/bridge/in_run.ts';
import { examineCluster, recordLateBreakdowns } from '../members/examination.ts';
import { ExitLog } from '../members/exit_log.ts';
import { assertWatched } from '../members/node_calls.ts';
import { nodeRecords } from '../members/node_records.ts';
import { assertNoOutsideConnection } from '../members/outside_connections.ts';
import { assertInForeground, readyTimeoutMs } from '../members/readiness.ts';
import type { Cluster, ClusterNode, ClusterOptions } from '../members/types.ts';
import { givenNodes } from '../model/containers.ts';
import { wasLoadStopped, wasStoppedUnrecovered } from '../model/early_end.ts';
import { redirectsExporters } from '../model/exporters.ts';
import { sizeOfScenario } from '../model/groups.ts';
import { memberLabels } from '../model/members.ts';
import { changesMembers, unfinishedChanges } from '../model/membership.ts';
import { withCredentials } from '../model/node_address.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { type FaultRecord, type PhaseName, RUN_FILES, struckMembers } from '../model/record.ts';
import { RESULTS_SEEN_MS } from '../model/scrape_times.ts';
import { CAPACITY_FILES, loadFiles, segmentFiles } from '../model/segment.ts';
import { isSharded } from '../model/shards.ts';
import { shardsAtBridge } from '../programs/bridge_api.ts';
import { namedStatuses } from '../programs/k6/statuses.ts';
import { watchProcessors } from '../programs/process/processors.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import type { ClusterDriver } from './backend.ts';
import { ClockWatch } from './machine/clock_watch.ts';
import type { Pushes } from './pushes.ts';
import { workWatch } from './work_watch.ts';

const END_AGAIN_MS = 500;

/** The hooks by which a live run monitors an experiment. A trial leaves most of them out. */
export interface Watcher {
  /** `check` needs them. */
  readonly checkers?: CheckerMetrics;
  /** Called before the members start, or before the faults of a killed run are undone. */
  beforeStart?(): Promise<void>;
  /** Replaces some of the options that the scenario and the run's folder give the driver. */
  readonly clusterOptions?: Partial<ClusterOptions>;
  /** Set to get `observations`. */
  readonly isObserving?: true;
  phase?(phase: 'starting' | 'loading' | 'settling'): void;
  fault?(outcome: FaultRecord): void;
  /** Called when a node has become a member, or has ceased to be one. */
  members?(): void;
  /** Stops answering scrapes, for the fault `silence`. */
  silence?(): Heal;
  /** Returns the Prometheus to which k6 sends its metrics. */
  prometheusUrl?(): string;
  prometheusApi?(): PromApi;
  /** Takes what the nodes push, once `beforeStart` has resolved. */
  readonly receiver?: Pick<Pushes, 'clusterOptions'>;
  /** Called again and again during the load, which it may end by throwing. */
  tick?(): void;
  /** Called whenever something changes that `gameday resume` would need. */
  keep?(state: Pick<ResumeState, 'plan' | 'segment' | 'earlierSegments' | 'toxiproxyUrl' | 'clockSteps'>): void;
}

/** `runExperiment` creates, starts and cleans up an experiment. In between, call `load`, `recover` and `check` in this order. */
export class Experiment {
  readonly #context: RunContext;
  readonly #driver: ClusterDriver;
  readonly #watcher: Watcher;
  readonly #faults: RunFaults;
  readonly #exits: ExitLog;
  readonly #clock = new ClockWatch();
  #cluster: Cluster | undefined;
  #load: Load | undefined;
  /** The same, unless the bridge makes the load. */
  #chain: LoadChain | undefined;
  #loadWatch: LoadWatch | undefined;
  #loadStartedAt = 0;

  constructor(context: RunContext, driver: ClusterDriver, watcher: Watcher) {
    const { options } = context;
    this.#context = context;
    this.#driver = driver;
    this.#watcher = watcher;
    this.#exits = new ExitLog(context);
    this.#faults = new RunFaults({
      loaded: options.loaded,
      seed: options.seed,
      lastWrite: followWrites(context.journal.directory.path),
      isObserving: watcher.isObserving,
      silencers: { orchestrator: () => watcher.silence?.() ?? (async () => {}), load: () => this.#chain!.pause() },
      pressure: async () => this.#chain?.k6?.pressure(),
      onChange: (outcome) => this.#faultChanged(outcome),
      onMembers: () => {
        this.#noteNodes();
        watcher.members?.();
      },
    });
  }

  /** The cluster exists once `start` has resolved. */
  get cluster(): Cluster {
    return this.#cluster!;
  }

  /** The time from which faults are scheduled; 0 before the load. A pause moves it forward. */
  get loadStartedAt(): number {
    return this.#loadStartedAt;
  }

  get observations(): RunFaults['observations'] {
    return this.#faults.observations;
  }

  get meter(): SpeedMeter | undefined {
    return this.#chain?.meter;
  }

  enter(phase: PhaseName, expectedMs: number): void {
    this.#context.journal.enter(phase);
    if (phase === 'starting' || phase === 'loading' || phase === 'settling') this.#watcher.phase?.(phase);
    this.#context.options.emit({
      type: 'phase',
      phase,
      expectedMs,
      labels: memberLabels(this.#context.journal.record),
    });
  }

  /** Resolves when all nodes are ready. */
  async start(): Promise<void> {
    const { killedRun } = this.#context.options;
    if (killedRun !== undefined) return this.#takeOver(killedRun);
    await this.#watcher.beforeStart?.();
    this.#cluster = await this.#driver.start(this.#clusterOptions(), this.#context);
    this.#noteNodes();
  }

  /** Takes over the nodes and proxies of a killed orchestrator. */
  async #takeOver(killedRun: KilledRun): Promise<void> {
    const { journal } = this.#context;
    this.#clock.seen.push(...killedRun.state.clockSteps);
    const paused = withPause(journal.record, await killedRun.lastSeen(), Date.now() + WARM_UP_MS);
    // The faults stay in the record until they are undone, in case this process is killed too.
    journal.update({ pauses: paused.pauses });
    await this.#watcher.beforeStart?.();
    this.#cluster = await this.#driver.start(this.#clusterOptions(), this.#context);
    journal.update(paused);
  }

  /** Throws if the driver lacks a method, or if a member's process has connected to a host that the manifest does not allow. */
  async assertReadyForLoad(): Promise<void> {
    const { options, journal } = this.#context;
    await assertNoOutsideConnection(this.cluster.all, journal.record.allow);
    await assertMethods(this.cluster, options.loaded);
  }

  /** Runs the load, and injects the faults meanwhile. */
  async load(): Promise<void> {
    const { killedRun, loaded, emit } = this.#context.options;
    for (const message of optionWarnings(loaded.scenario.load, process.env)) emit({ type: 'warning', message });
    using members = loaded.scenario.faults.some(changesMembers) ? await serveMembers(this.cluster.nodes) : undefined;
    using fence = await openFence(this.#context, this.cluster, [...this.#targets, members?.url ?? []].flat());
    const context = this.#loadContext(members?.url, fence);
    const isInBridge = this.#watcher.clusterOptions?.bridgeHistoryFile !== undefined;
    this.#chain = isInBridge ? undefined : new LoadChain(context);
    const load = this.#chain ?? new LoadInBridge(context, this.cluster.bridge!);
    this.#load = load;
    await (killedRun === undefined ? this.#beginLoad(load) : this.#resumeLoad(this.#chain!, killedRun));
    this.#loadWatch = this.#watchLoad(load);
    const schedule = this.#startFaults();
    const over = new AbortController();
    if (loaded.scenario.load.endsEarly) this.#endEarly(load, schedule, over.signal).catch(() => undefined);
    this.#clock.start();
    const warnWhenBusy = watchProcessors();
    try {
      await load.finish();
      const message = warnWhenBusy();
      if (message !== undefined) emit({ type: 'warning', message });
    } catch (error) {
      this.#faults.abort(error);
      throw error;
    } finally {
      over.abort();
      load.close();
      await this.#loadWatch.finish();
    }
  }

  /** Waits until the system has recovered from all faults, for at most the scenario's `settle`, and records whether the clients have. */
  async recover(): Promise<void> {
    const { loaded, cutShort } = this.#context.options;
    this.enter('settling', cutShort?.aborted ? RESULTS_SEEN_MS : loaded.scenario.settleMs);
    await this.#faults.finish();
    this.cluster.network?.assertWorking?.();
    assertWatched(this.cluster.all);
    for (const outcome of await this.#loadWatch!.recoveries()) {
      this.#context.journal.fault(outcome);
      this.#watcher.fault?.(outcome);
    }
  }

  /** Runs the checkers, and records their results. */
  async check(): Promise<void> {
    const { options, journal } = this.#context;
    const { loaded, signal, emit } = options;
    const clockSteps = this.#clock.steps();
    if (loaded.manifest.checkers === undefined) return;
    const { bridge } = this.cluster;
    if (isSharded(loaded.manifest) && bridge !== undefined)
      journal.update({ shards: await shardsAtBridge(bridge.urlOf(0), signal) });
    const { id, path } = journal.directory;
    const files = segmentFiles(journal.record.load!, loaded.scenario.load.history);
    const histories = files.historyFiles.map((file) => join(path, file));
    const { endsAtRecovery, endsEarly } = loaded.scenario.load;
    const wasStopped = wasLoadStopped(journal.record) || (endsAtRecovery ?? endsEarly) === true;
    const isClosed = wasStopped && (await closeHistories(histories, signal));
    const checkers = await runCheckers({
      checkers: loaded.manifest.checkers,
      clusterSize: this.cluster.nodes.length,
      isSharded: isSharded(loaded.manifest),
      memberCount: remainingNodes(this.cluster.nodes).length,
      faults: journal.record.faults,
      own: ownCheckersOf(loaded.manifest, loaded.scenario.parameters),
      claims: claimsOf(loaded.manifest, loaded.scenario.parameters),
      ...(await this.#nodesToCheck()),
      clockSteps,
      signal,
      runDirectory: path,
      runId: id,
      metrics: this.#watcher.checkers!,
      ...files,
      step: journal.record.capacity && CAPACITY_FILES,
      isClosed,
      workload: loaded.scenario.load.workload,
      ranBefore: givenNodes(loaded.manifest) !== undefined,
      onProgress: (what) => emit({ type: 'checking', what }),
    });
    journal.update({ checkers });
    if (loaded.scenario.examinesMembers) recordLateBreakdowns(this.cluster.all, this.#context);
    emit({ type: 'checked', checkers });
  }

  /** Stops watching the clock, and returns the reasons why the times of the run cannot be trusted. */
  clockProblems(): readonly string[] {
    return this.#clock.stop();
  }

  /** Returns the steps that heal all faults and stop every child process. Without a grace period, the members' data may be lost. */
  cleanUp(graceMs: number) {
    const cluster = this.#cluster;
    return {
      heal: [() => this.#exits.close(), () => this.#faults.heal(), () => this.#noteNodes()],
      stop: [
        () => this.#clock.stop(),
        () => this.#load?.stop(graceMs),
        () => this.#chain?.meter?.stop(),
        () => (graceMs === 0 && cluster?.discard ? cluster.discard() : cluster?.stop(graceMs)),
      ],
    };
  }

  /**
   * Returns the nodes that the checkers read from. If only safety is judged, no alert reports a node that has died, so this
   * also records such nodes.
   */
  async #nodesToCheck(): Promise<{ readonly nodes: readonly ClusterNode[]; readonly unreadable?: string | undefined }> {
    const { options, journal } = this.#context;
    const { scenario } = options.loaded;
    const { faults } = journal.record;
    const nodes = remainingNodes(this.cluster.nodes, faults);
    if (wasStoppedUnrecovered(journal.record))
      return { nodes, unreadable: 'the run was cut short before the nodes had recovered' };
    const unfinished = unfinishedChanges(faults).find(
      (fault) => fault.kind !== 'add' && this.cluster.all[struckMembers(fault)[0]!]!.isOutside,
    );
    if (scenario.examinesMembers) await Promise.all(this.cluster.all.map(({ member }) => member.log?.follow?.()));
    const toCheck = scenario.examinesMembers ? await examineCluster(this.cluster, this.#context) : { nodes };
    if (unfinished === undefined) return toCheck;
    return {
      nodes,
      unreadable: `"${unfinished.name}" failed halfway, and its node may hold data that the others are missing`,
    };
  }

  /** Resolves when the first operations begin. */
  async #beginLoad(load: Load): Promise<void> {
    const { options, journal } = this.#context;
    const { home, scenario } = options.loaded;
    const { script, durationMs } = scenario.load;
    await this.assertReadyForLoad();
    const statuses = namedStatuses(scriptFile(home, scenario.load));
    await load.calibrate();
    await load.begin(durationMs);
    this.#loadStartedAt = Date.now();
    this.enter('loading', durationMs);
    journal.update({ load: { script, from: this.#loadStartedAt, namedStatuses: statuses, ...loadFiles(0) } });
  }

  /** Continues the load of a resumed run. The remaining load and faults are shifted by the pause. */
  async #resumeLoad(chain: LoadChain, killedRun: KilledRun): Promise<void> {
    const { loaded, emit } = this.#context.options;
    const endsAt = await chain.resume(killedRun);
    const leftMs = Math.floor((endsAt - Date.now()) / 1000) * 1000;
    this.#loadStartedAt = endsAt - loaded.scenario.load.durationMs;
    this.#watcher.phase?.('loading');
    emit({ type: 'phase', phase: 'loading', expectedMs: leftMs, labels: memberLabels(this.#context.journal.record) });
  }

  get #targets(): string[] {
    const { manifest } = this.#context.options.loaded;
    return this.cluster.nodes.map((node) => node.bridgeUrl ?? withCredentials(manifest, node.url));
  }

  #loadContext(membersUrl: string | undefined, fence: Fence | undefined): LoadContext {
    const { cluster } = this;
    let clockSteps = 0;
    return {
      ...this.#context,
      targets: this.#targets,
      membersUrl,
      fence,
      front: cluster.front,
      prometheusUrl: this.#watcher.prometheusUrl?.(),
      onSegment: () => this.#keepState(),
      onTick: () => {
        this.cluster.network?.assertWorking?.();
        cluster.bridge?.assertWorking();
        this.#watcher.tick?.();
        assertInForeground(cluster.all);
        assertWatched(cluster.all);
        if (this.#clock.seen.length > clockSteps) this.#keepState();
        clockSteps = this.#clock.seen.length;
      },
    };
  }

  #keepState(): void {
    if (this.#chain === undefined) return;
    const { segments } = this.#chain;
    this.#watcher.keep?.({
      plan: this.cluster.plan,
      segment: segments.at(-1)!,
      earlierSegments: segments.slice(0, -1),
      toxiproxyUrl: this.cluster.network?.controlUrl,
      clockSteps: this.#clock.seen,
    });
  }

  #clusterOptions(): ClusterOptions {
    const { options, journal, registry, tools } = this.#context;
    const { loaded, signal, emit } = options;
    const { manifest, home } = loaded;
    const { path } = journal.directory;
    const { programs = [], upgrades } = journal.record;
    return {
      manifest,
      home,
      onReady: (ready, total) => emit({ type: 'nodes', ready, total }),
      tools: toolPaths(manifest, tools),
      parameters: loaded.scenario.parameters,
      programFolders: programFolders(programs),
      versions: upgrades && [{ parameters: loaded.scenario.parameters!, programs }, ...upgrades],
      ...sizeOfScenario(loaded.scenario),
      hostNodes: loaded.scenario.hostNodes,
      changesMembers: loaded.scenario.faults.some(changesMembers),
      followsLogs:
        loaded.scenario.load.endsAtRecovery || loaded.scenario.faults.some(({ when }) => when?.event.type === 'log'),
      added: loaded.scenario.faults.flatMap(({ added = [] }) => added),
      registry,
      dataDirectory: join(path, RUN_FILES.nodes),
      logDirectory: join(path, RUN_FILES.logs),
      readyTimeoutMs: readyTimeoutMs(manifest),
      signal,
      redirectsExporters: redirectsExporters(manifest),
      ...this.#watcher.receiver?.clusterOptions(),
      ...this.#faults.clusterOptions(),
      onUnexpectedExit: (node, status, details) => this.#exits.note(node, status, details),
    };
  }

  #startFaults(): Schedule {
    const { options, journal } = this.#context;
    const schedule = faultSchedule(journal, this.#loadStartedAt, options.cutShort);
    this.#faults.begin(this.cluster, schedule, options.signal, journal.record.faults);
    return schedule;
  }

  /** Ends the load once it has shown enough. If this fails, the load runs for its `duration`. */
  async #endEarly(load: Load, schedule: Schedule, over: AbortSignal): Promise<void> {
    const { journal } = this.#context;
    await this.#faults.waitForEnd(schedule, over);
    if (over.aborted || Date.now() >= schedule.loadEndsAt) return;
    journal.update({ load: { ...journal.record.load!, endedEarlyAt: Date.now() } });
    // A busy k6 may miss a request.
    for (; ; await delay(END_AGAIN_MS, undefined, { signal: over })) await load.end();
  }

  #watchLoad(load: Load): LoadWatch {
    const { options } = this.#context;
    const api = this.#watcher.prometheusApi?.();
    return new LoadWatch(this.#context, {
      api,
      members: this.cluster.all,
      hasWorkSettled: api && workWatch(this.#context.journal, api),
      endLoad: () => void load.end(),
      changed: (outcome) => this.#faultChanged(outcome),
      served: (outcome, at) =>
        options.emit({ type: 'fault', step: 'service-recovered', outcome, at, loadStartedAt: this.#loadStartedAt }),
    });
  }

  #faultChanged(scheduled: FaultRecord): void {
    const { options, journal } = this.#context;
    const outcome = this.#loadWatch?.withImpact(scheduled) ?? scheduled;
    const before = journal.fault(outcome);
    this.#watcher.fault?.(outcome);
    const step = faultStep(before, outcome);
    if (step) options.emit({ type: 'fault', step, outcome, loadStartedAt: this.#loadStartedAt });
  }

  #noteNodes(): void {
    if (this.#cluster === undefined) return;
    const { options, journal } = this.#context;
    const { record, directory } = journal;
    journal.update({ nodes: nodeRecords(this.#cluster, options.loaded.manifest, directory.path, record.nodes) });
  }
}
