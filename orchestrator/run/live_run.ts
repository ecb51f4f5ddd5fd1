/**
 * A run in real time: nodes and Prometheus start, k6 makes the load, faults are injected, the last scrapes settle, and
 * everything stops. The results are in the run directory.
 */

import { join } from 'node:path';
import { messageOf } from '../../kit/errors.ts';
import { programFolders } from '../../tools/programs/obtain.ts';
import { claimsOf } from '../home/manifest/claims.ts';
import { isProbed } from '../home/manifest/connected.ts';
import { ruleFilesOfRun, toolPaths } from '../home/manifest/systems.ts';
import { seriesRules } from '../home/rules/series_rules.ts';
import { scriptFile } from '../home/scenario/script_file.ts';
import { processesOf } from '../model/hosting.ts';
import { withCredentials } from '../model/node_address.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { type FaultRecord, type PhaseName, RUN_FILES } from '../model/record.ts';
import { RESULTS_SEEN_MS, type ScrapeTimes, scrapeTimes } from '../model/scrape_times.ts';
import { loadFiles, segmentFiles } from '../model/segment.ts';
import { Rehearsal } from '../programs/alertmanager/rehearsal.ts';
import { splitCores } from '../programs/k6/own_core.ts';
import { namedStatuses } from '../programs/k6/statuses.ts';
import { receiveSpans, type SpanReceiver } from '../programs/otlp/receiver.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import { type Prometheus, startPrometheus } from '../programs/prometheus/server.ts';
import { trustForGo } from '../programs/trust.ts';
import type { ClusterDriver, Feature, RunContext, Source } from './backend.ts';
import { assertMethods, noteStrain, watchBridge } from './bridge/in_run.ts';
import { expectedCheckers, runCheckers } from './checkers/stage.ts';
import { nodeRecords } from './cluster/node_records.ts';
import { assertInForeground, readyTimeoutMs } from './cluster/readiness.ts';
import { releaseOf } from './cluster/releases.ts';
import type { Cluster, ClusterOptions } from './cluster/types.ts';
import { faultStep } from './events.ts';
import { systemClock } from './faults/clock.ts';
import { RunFaults } from './faults/run_faults.ts';
import type { Journal } from './journal.ts';
import { LoadChain } from './load/chain.ts';
import { optionWarnings } from './load/option_warnings.ts';
import { pidsExceptK6 } from './load/spawn.ts';
import { ClockWatch } from './machine/clock_watch.ts';
import { MachineWatch } from './machine/machine_watch.ts';
import { watchProcessors } from './machine/processors.ts';
import { createRunMetrics, type RunMetrics } from './metrics.ts';
import { MetricsServer } from './metrics_server.ts';
import type { RunOptions, Tools } from './options.ts';
import { changesOfRun } from './prometheus/changes.ts';
import { drainCopy, endCopy } from './prometheus/copy_end.ts';
import { writePrometheusFiles, writeTargets } from './prometheus/files.ts';
import { RemoteCopy } from './prometheus/remote_copy.ts';
import { delayRules, slowPages, targetsOfRun, untilScraped } from './prometheus/scrape.ts';
import { removeScrapeCredentials, scrapeWithCredentials } from './prometheus/scrape_credentials.ts';
import { unboundedSeries } from './prometheus/series_growth.ts';
import { renamedMetrics } from './prometheus/taken_names.ts';
import type { KilledRun } from './resume/killed_run.ts';
import { WARM_UP_MS, withPause } from './resume/pause.ts';
import { removeResumeState, writeResumeState } from './resume/state.ts';

/** Checking this many operations can block scrapes of the orchestrator, which would make the run inconclusive. */
const LONG_HISTORY = 100_000;
/** How long child processes get to exit before they are killed. An interrupted run has seven seconds in total. */
const GRACE_MS = { normal: 8000, interrupted: 1500 };

/** The features of a backend whose source is a `liveSource`. */
export const LIVE_FEATURES: readonly Feature[] = ['load', 'realNodes', 'live', 'traces', 'remoteWrite', 'paging'];

export function liveSource(driver: ClusterDriver): Source {
  return { tools: ['k6', ...(driver.tools ?? [])], gather: (run) => runLive(run, driver) };
}

export async function runLive(context: RunContext, driver: ClusterDriver): Promise<void> {
  const { killedRun, signal } = context.options;
  const run = new LiveRun(context, driver);
  try {
    await (killedRun === undefined ? run.start() : run.takeOver(killedRun));
    await run.load();
    await run.settle();
  } finally {
    try {
      run.enter('stopping', 0);
    } finally {
      await run.stop(signal.aborted ? GRACE_MS.interrupted : GRACE_MS.normal);
    }
  }
}

class LiveRun {
  readonly #startCluster: () => Promise<Cluster>;
  readonly #options: RunOptions;
  readonly #journal: Journal;
  readonly #tools: Tools;
  readonly #metrics: RunMetrics;
  readonly #registry: ProcessRegistry;
  readonly #faults: RunFaults;
  readonly #clock = new ClockWatch();
  readonly #machine: MachineWatch;
  /** Set with `--remote-write`. */
  readonly #copy: RemoteCopy | undefined;
  readonly #rehearsal: Rehearsal | undefined;
  #server: MetricsServer | undefined;
  #cluster: Cluster | undefined;
  #prometheus: Prometheus | undefined;
  #spans: SpanReceiver | undefined;
  #load: LoadChain | undefined;
  /** The time from which faults are scheduled. A pause moves it forward. */
  #loadStartedAt = 0;

  constructor(context: RunContext, driver: ClusterDriver) {
    const { options, journal, registry, tools } = context;
    const { scenario } = options.loaded;
    this.#startCluster = async () => driver.start(this.#clusterOptions(), context);
    this.#options = options;
    this.#journal = journal;
    this.#tools = tools;
    this.#registry = registry;
    this.#copy = options.remoteWrite && new RemoteCopy(options.remoteWrite, journal.directory);
    this.#rehearsal =
      options.routes &&
      new Rehearsal({
        binary: tools.get('alertmanager')!.path,
        routes: options.routes,
        registry,
        signal: options.signal,
        onNotification: (notification) => options.emit({ type: 'notified', notification }),
      });
    this.#metrics = createRunMetrics({
      runId: journal.directory.id,
      version: journal.record.gamedayVersion,
      scenario,
      nodes: options.loaded.manifest.metrics === undefined ? undefined : processesOf(scenario),
      scrapeIntervalMs: scrapeTimes(options.loaded.manifest.metrics).intervalMs,
      checkers: expectedCheckers(options.loaded.manifest),
      probed: isProbed(options.loaded.manifest),
      now: systemClock.now,
      peak: () => journal.record.peak,
      speed: (seconds) => this.#load?.meter?.recent(seconds),
    });
    const cores = scenario.load.hasOwnCore ? splitCores()?.others : undefined;
    this.#machine = new MachineWatch({
      cores,
      metrics: this.#metrics.metrics,
      pids: () => (cores ? pidsExceptK6(registry) : [...registry.processes.map(({ pid }) => pid), process.pid]),
      probeFile: join(journal.directory.path, 'fsync-probe'),
    });
    this.#faults = new RunFaults({
      loaded: options.loaded,
      root: options.root,
      seed: options.seed,
      registry,
      tools,
      runDirectory: journal.directory.path,
      overrides: driver.faults,
      silencers: { orchestrator: () => this.#server!.silence(), load: () => this.#load!.k6!.pause() },
      onChange: (outcome) => this.#faultChanged(outcome),
    });
  }

  enter(phase: PhaseName, expectedMs: number): void {
    this.#journal.enter(phase);
    if (phase === 'starting' || phase === 'loading' || phase === 'settling') this.#metrics.phase(phase);
    this.#options.emit({ type: 'phase', phase, expectedMs });
  }

  /** Starts the nodes and Prometheus concurrently, then waits until Prometheus has scraped every node. */
  async start(): Promise<void> {
    const options = this.#options;
    const { path } = this.#journal.directory;
    options.emit({ type: 'phase', phase: 'starting', expectedMs: 0 });
    await this.#startWatching();
    if (this.#rehearsal) options.emit({ type: 'alertmanager', url: await this.#rehearsal.start() });
    const { home, manifest } = options.loaded;
    const files = ruleFilesOfRun(options.root, home, manifest.files.rules, options.loaded.scenario);
    const { configFile } = writePrometheusFiles(options.root, path, files, seriesRules(manifest), (document) => {
      delayRules(document, manifest.metrics);
      scrapeWithCredentials(document, manifest, path);
      this.#copy?.configure(document);
      this.#rehearsal?.configure(document);
    });
    const [cluster, prometheus] = await Promise.allSettled([this.#startCluster(), this.#startPrometheus(configFile)]);
    if (cluster.status === 'fulfilled') this.#cluster = cluster.value;
    if (prometheus.status === 'fulfilled') this.#prometheus = prometheus.value;
    if (cluster.status === 'rejected') throw cluster.reason;
    if (prometheus.status === 'rejected') throw prometheus.reason;
    options.emit({ type: 'prometheus', url: prometheus.value.url });
    this.#noteNodes();
    await watchBridge(cluster.value, this.#metrics.metrics, this.#journal);
    await assertMethods(cluster.value, options.loaded);
    writeTargets(path, this.#targets());
    await this.#untilScraped();
    const renamed = await renamedMetrics(prometheus.value.api);
    if (renamed !== undefined) options.emit({ type: 'warning', message: renamed });
    if (manifest.release !== undefined)
      this.#journal.update({ release: await releaseOf(cluster.value.nodes, manifest.release, options.signal) });
  }

  /** Takes over the processes of a killed orchestrator. */
  async takeOver(killedRun: KilledRun): Promise<void> {
    const { links, otlpEndpoint } = killedRun.state.plan!;
    this.#prometheus = killedRun.prometheus();
    this.#options.emit({ type: 'prometheus', url: this.#prometheus.url });
    this.#faults.adopt(killedRun.toxiproxy(), links);
    this.#clock.seen.push(...killedRun.state.clockSteps);
    const paused = withPause(this.#journal.record, await killedRun.lastSeen(), Date.now() + WARM_UP_MS);
    // The faults stay in the record until they are undone, in case this process is killed too.
    this.#journal.update({ pauses: paused.pauses });
    await this.#startWatching(otlpEndpoint);
    this.#cluster = await killedRun.cluster(this.#clusterOptions());
    this.#journal.update(paused);
    await watchBridge(this.#cluster, this.#metrics.metrics, this.#journal);
    for (const fault of this.#journal.record.faults) this.#metrics.fault(fault);
    writeTargets(this.#journal.directory.path, this.#targets());
  }

  /** @param otlpEndpoint where nodes that are already running send their spans */
  async #startWatching(otlpEndpoint?: string): Promise<void> {
    const { traceShare, emit } = this.#options;
    this.#server = await MetricsServer.start(this.#metrics);
    await this.#machine.start();
    // With these variables, the nodes send their spans to the user's own collector.
    if (!traceShare || process.env.OTEL_EXPORTER_OTLP_ENDPOINT || process.env.OTEL_EXPORTER_OTLP_TRACES_ENDPOINT)
      return;
    const onLoss = (message: string) => emit({ type: 'warning', message });
    const file = join(this.#journal.directory.path, RUN_FILES.spans);
    const port = otlpEndpoint === undefined ? 0 : Number(new URL(otlpEndpoint).port);
    this.#spans = await receiveSpans({ file, port, onLoss }).catch(
      (error) => void onLoss(`spans are not stored: ${messageOf(error)}`),
    );
  }

  async load(): Promise<void> {
    const { killedRun, loaded, emit } = this.#options;
    for (const message of optionWarnings(loaded.scenario.load, process.env)) emit({ type: 'warning', message });
    const chain = this.#newChain();
    this.#load = chain;
    const leftMs = await (killedRun === undefined ? this.#beginLoad(chain) : this.#resumeLoad(chain, killedRun));
    this.#startFaults();
    this.#clock.start();
    const warnWhenBusy = watchProcessors();
    try {
      await chain.follow();
      await chain.finish(leftMs());
      const message = warnWhenBusy();
      if (message !== undefined) emit({ type: 'warning', message });
    } catch (error) {
      this.#faults.abort(error);
      throw error;
    } finally {
      chain.close();
    }
  }

  /**
   * Starts the first k6 process.
   * @returns a function for the milliseconds of load that remain after that process
   */
  async #beginLoad(chain: LoadChain): Promise<() => number> {
    const { home, scenario } = this.#options.loaded;
    const { script, durationMs } = scenario.load;
    const statuses = namedStatuses(scriptFile(home, scenario.load));
    await chain.calibrate();
    const leftMs = await chain.next(durationMs);
    this.#loadStartedAt = Date.now();
    this.enter('loading', durationMs);
    this.#journal.update({ load: { script, from: this.#loadStartedAt, namedStatuses: statuses, ...loadFiles(0) } });
    return () => leftMs;
  }

  /** Like `#beginLoad`, for a resumed run. The remaining load and faults are shifted by the pause. */
  async #resumeLoad(chain: LoadChain, killedRun: KilledRun): Promise<() => number> {
    const endsAt = await chain.resume(killedRun);
    const leftMs = () => Math.floor((endsAt - Date.now()) / 1000) * 1000;
    this.#loadStartedAt = endsAt - this.#options.loaded.scenario.load.durationMs;
    this.#metrics.phase('loading');
    this.#options.emit({ type: 'phase', phase: 'loading', expectedMs: leftMs() });
    return leftMs;
  }

  #newChain(): LoadChain {
    let clockSteps = 0;
    return new LoadChain({
      options: this.#options,
      journal: this.#journal,
      registry: this.#registry,
      tools: this.#tools,
      targets: this.#cluster!.nodes.map((it) => it.bridgeUrl ?? withCredentials(this.#options.loaded.manifest, it.url)),
      front: this.#cluster!.front,
      prometheusUrl: this.#prometheus!.url,
      onSegment: () => this.#saveState(),
      onTick: () => {
        this.#faults.assertLinked();
        this.#cluster!.bridge?.assertWorking();
        assertInForeground(this.#cluster!.all);
        if (this.#clock.seen.length > clockSteps) this.#saveState();
        clockSteps = this.#clock.seen.length;
      },
    });
  }

  #saveState(): void {
    writeResumeState(this.#journal.directory.path, {
      version: 1,
      plan: this.#cluster!.plan,
      segment: this.#load!.segment!,
      traceShare: this.#options.traceShare,
      prometheusUrl: this.#prometheus!.url,
      toxiproxyUrl: this.#faults.toxiproxyUrl,
      clockSteps: this.#clock.seen,
    });
  }

  /** Waits for recoveries, checkers and the last scrapes. */
  async settle(): Promise<void> {
    const { loaded, signal } = this.#options;
    const { settleMs } = loaded.scenario;
    this.enter('settling', settleMs);
    const settledAt = Date.now() + settleMs;
    await this.#faults.finish();
    const broken: string[] = [];
    this.#faults.assertLinked();
    await noteStrain(this.#cluster!, this.#journal);
    const isLong = (this.#journal.record.load!.planned ?? 0) >= LONG_HISTORY;
    await (isLong ? this.#server!.whileBlocked(() => this.#check()) : this.#check());
    await this.#cluster!.bridge?.verify();
    const times = scrapeTimes(loaded.manifest.metrics);
    await systemClock.until(Math.max(settledAt, Date.now() + RESULTS_SEEN_MS + times.lateMs), signal);
    if (this.#prometheus?.hasEnded())
      broken.push('Prometheus stopped before the run was over: see logs/prometheus.log');
    else await this.#noteSlowPages(times);
    if (this.#rehearsal) this.#journal.update({ paging: await this.#rehearsal.finish() });
    broken.push(...this.#clock.stop());
    this.#journal.update({ inconclusive: [...this.#journal.record.inconclusive, ...broken] });
  }

  /** Runs after the judged window: reading large rule files keeps this thread from answering scrapes. */
  async #noteChanges(): Promise<void> {
    if (this.#options.signal.aborted || this.#load === undefined || this.#prometheus!.hasEnded()) return;
    const { startedAt, jobs } = this.#journal.record;
    const window = { from: startedAt, to: Date.now() };
    const changes = await changesOfRun(this.#prometheus!.api, this.#options.loaded, window, !!this.#copy, jobs);
    if (changes.length > 0) this.#journal.update({ changes });
  }

  async #noteSlowPages(times: ScrapeTimes): Promise<void> {
    // Both queries only produce warnings, so their errors are ignored.
    const found = await slowPages(this.#prometheus!.api, this.#loadStartedAt, times).catch((): string[] => []);
    if (found.length > 0) this.#journal.update({ slowPages: found });
    const growth = await unboundedSeries(this.#prometheus!.api, this.#journal.record.load!.from).catch(() => undefined);
    for (const message of found.concat(growth ?? [])) this.#options.emit({ type: 'warning', message });
  }

  async #check(): Promise<void> {
    const { loaded, signal, emit } = this.#options;
    const clockSteps = this.#clock.steps();
    if (loaded.manifest.checkers === undefined) return;
    const { id, path } = this.#journal.directory;
    const checkers = await runCheckers({
      checkers: loaded.manifest.checkers,
      claims: claimsOf(loaded.manifest, loaded.scenario.parameters),
      nodes: remainingNodes(this.#cluster!.nodes, this.#journal.record.faults),
      clockSteps,
      signal,
      runDirectory: path,
      runId: id,
      metrics: this.#metrics.checkers,
      ...segmentFiles(this.#journal.record.load!, loaded.scenario.load.history),
      workload: loaded.scenario.load.workload,
      ranBefore: loaded.manifest.elsewhere !== undefined,
      onProgress: (what) => emit({ type: 'checking', what }),
    });
    this.#journal.update({ checkers });
    emit({ type: 'checked', checkers });
  }

  /** Heals all faults and stops every child process. Safe to call at any time, even after a failed `start`. */
  async stop(graceMs: number): Promise<void> {
    // Every step runs even if an earlier one fails: a full disk, for example, must not leave a process behind.
    const steps: (() => unknown)[] = [
      () => this.#faults.heal(),
      () => this.#noteNodes(),
      () => drainCopy(this.#copy, this.#prometheus, this.#journal, this.#options),
      () => this.#noteChanges(),
      () =>
        Promise.all(
          [this.#load?.k6, this.#load?.meter, this.#cluster, this.#prometheus, this.#rehearsal].map((part) =>
            part?.stop(graceMs),
          ),
        ),
      () => this.#faults.stop(graceMs),
      () => this.#server?.stop(),
      () => this.#options.killedRun?.cleanUpLeftovers(this.#registry.processes, graceMs),
      () => removeResumeState(this.#journal.directory.path),
      () => this.#spans?.stop(),
      () => this.#machine.stop(),
      // The credentials go first: the last step may wait for a receiver, and a second Ctrl-C cuts it short.
      () => removeScrapeCredentials(this.#journal.directory.path),
      () => this.#copy?.remove(),
      () => this.#endCopy(),
    ];
    const errors: unknown[] = [];
    for (const step of steps) {
      await Promise.resolve()
        .then(step)
        .catch((error: unknown) => errors.push(error));
    }
    if (errors.length > 0) throw errors[0];
  }

  #clusterOptions(): ClusterOptions {
    const { loaded, signal, emit } = this.#options;
    const { manifest, home } = loaded;
    const { path } = this.#journal.directory;
    const onReady = (ready: number, total: number) => emit({ type: 'nodes', ready, total });
    return {
      manifest,
      home,
      onReady,
      tools: toolPaths(manifest, this.#tools),
      parameters: loaded.scenario.parameters,
      programFolders: programFolders(this.#journal.record.programs),
      count: processesOf(loaded.scenario),
      hostNodes: loaded.scenario.hostNodes,
      backing: loaded.scenario.backing,
      registry: this.#registry,
      dataDirectory: join(path, RUN_FILES.nodes),
      logDirectory: join(path, RUN_FILES.logs),
      readyTimeoutMs: readyTimeoutMs(manifest),
      signal,
      otlpEndpoint: this.#spans?.url,
      // k6 chooses what is traced.
      traceRatio: this.#spans && 0,
      ...this.#faults.clusterOptions(),
      onUnexpectedExit: (node, { code, signal: by }) =>
        emit({
          type: 'nodeEnded',
          name: node.name,
          how: by ? `was unexpectedly ended by ${by}` : `exited unexpectedly with code ${code}`,
        }),
    };
  }

  #startPrometheus(configFile: string): Promise<Prometheus> {
    const { path } = this.#journal.directory;
    return startPrometheus({
      binary: this.#tools.get('prometheus')!.path,
      directory: join(path, RUN_FILES.tsdb),
      configFile,
      logFile: join(path, RUN_FILES.logs, 'prometheus.log'),
      mode: 'run',
      signal: this.#options.signal,
      environment: { ...this.#registry.environment(), ...trustForGo(process.env) },
      onProcess: (pid) => this.#registry.add('prometheus', pid),
    });
  }

  async #endCopy(): Promise<void> {
    if (this.#copy === undefined || this.#prometheus === undefined) return;
    const stored = {
      binary: this.#tools.get('prometheus')!.path,
      runDirectory: this.#journal.directory.path,
      environment: this.#registry.environment(),
      onProcess: (pid: number) => this.#registry.add('prometheus (stored series)', pid),
    };
    await endCopy(this.#copy, stored, this.#options);
  }

  #startFaults(): void {
    const { loaded, signal } = this.#options;
    const { load, settleMs } = loaded.scenario;
    const loadEndsAt = this.#loadStartedAt + load.durationMs;
    const notBefore = this.#journal.record.pauses?.at(-1)?.to;
    const schedule = { loadStartedAt: this.#loadStartedAt, notBefore, loadEndsAt, giveUpAt: loadEndsAt + settleMs };
    this.#faults.begin(this.#cluster!.all, schedule, signal, this.#journal.record.faults);
  }

  #faultChanged(outcome: FaultRecord): void {
    const before = this.#journal.fault(outcome);
    this.#metrics.fault(outcome);
    const step = faultStep(before, outcome);
    if (step) this.#options.emit({ type: 'fault', step, outcome, loadStartedAt: this.#loadStartedAt });
  }

  /** Fails the run unless every node is scraped, because the rules about an unscraped node would all be silent. */
  #untilScraped(): Promise<void> {
    const { loaded, signal } = this.#options;
    return untilScraped(this.#prometheus!.api, this.#targets().length, signal, scrapeTimes(loaded.manifest.metrics));
  }

  #targets() {
    return targetsOfRun(this.#server!.port, this.#cluster!, this.#options.loaded.manifest);
  }

  #noteNodes(): void {
    if (this.#cluster === undefined) return;
    const nodes = nodeRecords(this.#cluster, this.#options.loaded.manifest, this.#journal.directory.path);
    this.#journal.update({ nodes });
  }
}
