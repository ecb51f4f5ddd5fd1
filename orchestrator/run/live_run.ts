/**
 * A run in real time: an experiment that Prometheus monitors. Prometheus starts when the nodes are ready, scrapes them and the
 * orchestrator, and stops after it has seen the checkers' results. The results are in the run directory.
 */

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Document } from 'yaml';
import { messageOf } from '../../basics/message_of.ts';
import { expectedCheckers } from '../checking/stage.ts';
import { systemClock, untilOrSkipped } from '../context/clock.ts';
import type { Journal } from '../context/journal.ts';
import type { RunOptions, Tools } from '../context/options.ts';
import { removeResumeState, writeResumeState } from '../context/resume_state.ts';
import type { RunContext } from '../context/run_context.ts';
import { isProbed } from '../inputs/manifest/connected.ts';
import { ruleFilesOfRun } from '../inputs/manifest/systems.ts';
import type { RuleSource } from '../inputs/rules/file.ts';
import { seriesRules } from '../inputs/rules/series_rules.ts';
import { noteAsked } from '../load/asked/note_asked.ts';
import { measureReceived } from '../load/received.ts';
import { noteStrain, watchBridge } from '../members/bridge/in_run.ts';
import { LogClock } from '../members/log_clock.ts';
import { serveStatuses } from '../members/node_statuses.ts';
import { releaseOf } from '../members/releases.ts';
import type { Cluster } from '../members/types.ts';
import { Lanes } from '../members/watch/lanes.ts';
import type { GamedayError } from '../model/error.ts';
import { processesOf } from '../model/hosting.ts';
import { absencesOf, changesMembers } from '../model/membership.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { RUN_FILES } from '../model/record.ts';
import { missesRecovery } from '../model/recovery.ts';
import { QUERY_OFFSET_MS, RESULTS_SEEN_MS, scrapeTimes } from '../model/scrape_times.ts';
import { Rehearsal } from '../programs/alertmanager/rehearsal.ts';
import { pidsExceptK6, splitCores } from '../programs/k6/own_core.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import { type Prometheus, startPrometheus } from '../programs/prometheus/server.ts';
import { trustForGo } from '../programs/trust.ts';
import type { ClusterDriver, Source } from './backend.ts';
import type { Experiment } from './experiment.ts';
import { GrowthWatch } from './growth_watch.ts';
import { measureHealthy } from './healthy_values.ts';
import { type Procedure, runExperiment } from './lifecycle.ts';
import { MachineWatch } from './machine/machine_watch.ts';
import { MemberSampler } from './members/sampler.ts';
import { createRunMetrics, type RunMetrics } from './metrics.ts';
import { MetricsServer } from './metrics_server.ts';
import { findChanges, readOwnRules } from './prometheus/changes.ts';
import { ChartScrapes } from './prometheus/chart_scrapes.ts';
import { drainCopy, endCopy } from './prometheus/copy_end.ts';
import { writePrometheusFiles, writeTargets } from './prometheus/files.ts';
import { configureReceivers, keepOwnSeriesPlain, receiverFeatures, teamSettings } from './prometheus/receivers.ts';
import { RemoteCopy } from './prometheus/remote_copy.ts';
import { rewriterOf } from './prometheus/run_rules.ts';
import { delayRules, targetsOfRun, unboundedSeries, untilScraped } from './prometheus/scrape.ts';
import { removeScrapeCredentials, scrapeWithCredentials } from './prometheus/scrape_credentials.ts';
import { Scraping } from './prometheus/scraping.ts';
import { teamScrapesOf } from './prometheus/team_choice.ts';
import type { TeamScrapes } from './prometheus/team_scrapes.ts';
import { explainRefusal, noTargetAnswers, targetChanges, untilTeamScraped, withDead } from './prometheus/team_start.ts';
import { Pushes } from './pushes.ts';
import { scrapeBeforeLoad, withTypes } from './scrapes_before_load.ts';

/** Checking this many operations can block scrapes of the orchestrator, which would make the run inconclusive. */
const LONG_HISTORY = 20_000;

export function liveSource(driver: ClusterDriver): Source {
  return {
    tools: ['k6', ...(driver.tools ?? [])],
    gather: (run) => runLive(run, driver),
    driver,
  };
}

export async function runLive(context: RunContext, driver: ClusterDriver): Promise<void> {
  await runExperiment(context, driver, new LiveRun(context).procedure(driver));
  await noteAsked(context.journal);
}

class LiveRun {
  /** Set once the members are ready. */
  experiment!: Experiment;
  readonly #context: RunContext;
  readonly #options: RunOptions;
  readonly #journal: Journal;
  readonly #tools: Tools;
  readonly #metrics: RunMetrics;
  readonly #registry: ProcessRegistry;
  readonly #machine: MachineWatch;
  readonly #logClock: LogClock;
  readonly #growth: GrowthWatch;
  #sampler: MemberSampler | undefined;
  #members: Cluster['watch'] | undefined;
  /** Set with `--remote-write`. */
  #copy: RemoteCopy | undefined;
  readonly #rehearsal: Rehearsal | undefined;
  #statuses: Awaited<ReturnType<typeof serveStatuses>> | undefined;
  #server: MetricsServer | undefined;
  #prometheus: Prometheus | undefined;
  /** The system's rule files as they were before the load. A checkout may change or remove them during a run. */
  #ownRules: readonly RuleSource[] = [];
  /** Set if the manifest names a `prometheus.yml` or a chart. */
  #team: TeamScrapes | ChartScrapes | undefined;
  /** The number of nodes that answered the first scrapes of that file. NaN keeps TargetMissing from being judged. */
  #teamNodes = Number.NaN;
  #measuringHealthy: Promise<void> | undefined;
  readonly #pushes: Pushes;
  readonly #scraping: Scraping;

  constructor(context: RunContext) {
    const { options, journal, registry, tools } = context;
    const { scenario } = options.loaded;
    this.#context = context;
    this.#options = options;
    this.#journal = journal;
    this.#tools = tools;
    this.#registry = registry;
    this.#pushes = new Pushes(context);
    this.#scraping = new Scraping(context);
    this.#logClock = new LogClock(join(journal.directory.path, RUN_FILES.logs));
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
      outside: () => (this.#hasNoPages ? Number.NaN : this.#countAbsent() + (this.#team?.undiscoveredNodes ?? 0)),
      scrapedNodes:
        options.loaded.manifest.compose?.prometheus === undefined
          ? undefined
          : () => this.#teamNodes - (this.#team?.undiscoveredNodes ?? 0),
      scrapeIntervalMs: scrapeTimes(options.loaded.manifest.metrics).intervalMs,
      checkers: expectedCheckers(options.loaded.manifest),
      probed: isProbed(options.loaded.manifest),
      now: systemClock.now,
      healthy: () => journal.record.healthy,
      peak: () => journal.record.peak,
      speed: (seconds) => this.experiment?.meter?.recent(seconds),
    });
    this.#growth = new GrowthWatch(journal, this.#metrics.metrics);
    const cores = scenario.load.hasOwnCore ? splitCores()?.others : undefined;
    this.#machine = new MachineWatch({
      cores,
      metrics: this.#metrics.metrics,
      pids: () => (cores ? pidsExceptK6(registry) : [...registry.processes.map(({ pid }) => pid), process.pid]),
      probeFile: join(journal.directory.path, 'fsync-probe'),
    });
  }

  procedure({ hidesNodes, receiverPort }: ClusterDriver): Procedure<void> {
    const { traceShare, killedRun } = this.#options;
    const prometheusUrl = () => this.#prometheus!.url;
    return {
      beforeStart: () => this.#startWatching(receiverPort),
      steps: async (experiment) => {
        this.experiment = experiment;
        this.#sampler = new MemberSampler(experiment.cluster, this.#metrics.metrics, this.#journal.directory.path);
        await this.#sampler.start();
        const metered = this.#startLinks(this.#sampler);
        if (hidesNodes) await this.#serveStatuses();
        await watchBridge(experiment.cluster, this.#metrics.metrics, this.#journal);
        await (killedRun === undefined ? this.#startMonitoring() : this.#resumeMonitoring());
        this.#journal.update({ prometheusUrl: prometheusUrl() });
        this.#pushes.forwardTo(prometheusUrl());
        await metered;
        this.#options.signal.throwIfAborted();
        await experiment.load().finally(() => this.#growth.stop());
        await this.#settle();
      },
      cleanUp: (graceMs) => this.#cleanUp(graceMs),
      checkers: this.#metrics.checkers,
      phase: (phase) => {
        this.#metrics.phase(phase);
        if (phase === 'loading') {
          const { cluster } = this.experiment;
          void this.#growth.follow(this.#prometheus!.api);
          this.#members = cluster.watch;
          cluster.watch.show(new Lanes(cluster, this.#options.loaded.manifest, this.#journal));
        }
      },
      fault: (outcome) => {
        this.#logClock.mark();
        this.#metrics.fault(outcome);
        if (outcome.injectedAt !== undefined) this.#measuringHealthy ??= this.#noteHealthy(outcome.injectedAt);
        if (changesMembers(outcome)) this.#writeTargets();
      },
      members: () => this.#writeTargets(),
      silence: () => this.#server!.silence(),
      prometheusUrl,
      prometheusApi: () => this.#prometheus!.api,
      receiver: this.#pushes,
      tick: () => this.#pushes.assertMetrics(Date.now() - (this.experiment.loadStartedAt || Date.now())),
      keep: (state) =>
        writeResumeState(this.#journal.directory.path, {
          version: 1,
          ...state,
          scenario: this.#journal.record.scenario,
          traceShare,
          intakeUrl: this.#pushes.url,
          prometheusUrl: prometheusUrl(),
        }),
    };
  }

  /** The links show what a fault has changed, so a run without faults saves the start of their meters. */
  async #startLinks(sampler: MemberSampler): Promise<void> {
    const { loaded, signal, emit } = this.#options;
    if (loaded.scenario.faults.length === 0) return;
    await sampler.startLinks(this.experiment.cluster, signal).catch((error: unknown) => {
      const message = `the traffic between the members is not measured: ${messageOf(error)}`;
      if (!signal.aborted) emit({ type: 'warning', message });
    });
  }

  async #serveStatuses(): Promise<void> {
    const { loaded, emit } = this.#options;
    this.#statuses = await serveStatuses(this.experiment.cluster.nodes, Object.keys(loaded.manifest.roles ?? {}));
    this.#journal.update({ nodeStatusUrl: this.#statuses.url });
    emit({ type: 'nodeStatus', url: this.#statuses.url });
  }

  async #startMonitoring(): Promise<void> {
    const { loaded, signal } = this.#options;
    const { cluster } = this.experiment;
    const { release } = loaded.manifest;
    if (release !== undefined)
      this.#journal.update({ release: await releaseOf(remainingNodes(cluster.nodes), release, signal) });
    await this.#startPrometheus();
    this.#options.emit({ type: 'prometheus', url: this.#prometheus!.url });
    await this.#awaitFirstScrapes();
  }

  /** Prometheus starts after the nodes, so that no rule sees them start. */
  async #startPrometheus(port?: number): Promise<void> {
    const { root, loaded, signal } = this.#options;
    const { home, manifest, scenario } = loaded;
    const { path } = this.#journal.directory;
    this.#ownRules = await readOwnRules(home, manifest.files.rules);
    const files = ruleFilesOfRun(root, home, manifest.files.rules, scenario);
    const { cluster } = this.experiment;
    this.#team = await teamScrapesOf(cluster, this.#ownRules, this.#context);
    this.#journal.update(this.#team?.facts(this.#journal.record.nodes) ?? {});
    const addProxy = await this.#scraping.start(cluster, this.#team);
    const { store, promqlFeatures = [] } = this.#journal.record;
    const features = [...receiverFeatures(cluster.scrapedContainers?.layout), ...promqlFeatures];
    const change = (document: Document) => {
      delayRules(document, manifest.metrics);
      configureReceivers(document, teamSettings(manifest, home), store);
      keepOwnSeriesPlain(document, features);
      scrapeWithCredentials(document, manifest, path);
      addProxy(document);
      this.#copy?.configure(document);
      this.#rehearsal?.configure(document);
    };
    const rewrite = rewriterOf(this.#journal.record);
    const series = seriesRules(manifest, this.#journal.record.nodes);
    const { configFile } = writePrometheusFiles(root, path, files, series, change, rewrite);
    writeTargets(path, this.#targets());
    this.#prometheus = await startPrometheus({
      binary: this.#tools.get('prometheus')!.path,
      directory: join(path, RUN_FILES.tsdb),
      configFile,
      logFile: join(path, RUN_FILES.logs, 'prometheus.log'),
      mode: 'run',
      port,
      features,
      signal,
      environment: { ...this.#registry.environment(), ...trustForGo(process.env, () => path) },
      onProcess: (pid) => this.#registry.add('prometheus', pid),
    }).catch(explainRefusal);
    this.#scraping.follow(this.#prometheus.url, cluster, this.#team);
  }

  /** Starts Prometheus afresh, since the failed scrapes would show the rules nodes that are down. */
  async #giveUpPages(error: GamedayError): Promise<void> {
    const { url, pid, stop } = this.#prometheus!;
    this.#pushes.takePlaceOfScrapes(error);
    this.#journal.update({ nodes: this.#journal.record.nodes.map((node) => ({ ...node, scraped: false })) });
    await stop();
    this.#registry.remove(pid);
    await rm(join(this.#journal.directory.path, RUN_FILES.tsdb), { recursive: true });
    await this.#startPrometheus(Number(new URL(url).port));
    await this.#awaitScrapes();
  }

  async #awaitTeamScrapes(team: TeamScrapes | ChartScrapes): Promise<void> {
    const { loaded, signal, emit } = this.#options;
    const times = scrapeTimes(loaded.manifest.metrics);
    const listed = team.listed.length;
    const dead = await untilTeamScraped({ api: this.#prometheus!.api, team, times, signal });
    if (this.#ownRules.length > 0 && dead.size > 0 && dead.size === listed)
      this.#pushes.takePlaceOfScrapes(noTargetAnswers(dead));
    this.#journal.update(withDead(this.#journal.record, dead));
    this.#teamNodes = this.#journal.record.nodes.filter(({ scraped }) => scraped !== false).length || Number.NaN;
    for (const [{ labels, target }, reason] of dead)
      if (target !== undefined)
        emit({ type: 'warning', message: `${labels.instance} of the job ${labels.job} returns no metrics: ${reason}` });
  }

  /** Fails the run if only some nodes are scraped, because the rules about the others would all be silent. */
  async #awaitScrapes(): Promise<void> {
    const { loaded, signal } = this.#options;
    const times = scrapeTimes(loaded.manifest.metrics);
    const lack = await untilScraped(this.#prometheus!.api, this.#targets().length, signal, times);
    if (lack !== undefined) await this.#giveUpPages(lack);
  }

  async #awaitFirstScrapes(): Promise<void> {
    const { loaded, signal } = this.#options;
    await (this.#team === undefined ? this.#awaitScrapes() : this.#awaitTeamScrapes(this.#team));
    const { api } = this.#prometheus!;
    await this.#pushes.warnOfRenamed(api);
    if (this.#targets().length === 1 && this.#team === undefined) return;
    const { intervalMs } = scrapeTimes(loaded.manifest.metrics);
    this.#journal.update(await scrapeBeforeLoad(api, loaded.scenario, intervalMs, signal));
  }

  async #resumeMonitoring(): Promise<void> {
    const { home, manifest } = this.#options.loaded;
    this.#ownRules = await readOwnRules(home, manifest.files.rules);
    for (const fault of this.#journal.record.faults) this.#metrics.fault(fault);
    this.#writeTargets();
    // No run with a team's `prometheus.yml` is resumed.
    const team = await teamScrapesOf(this.experiment.cluster, this.#ownRules, this.#context);
    if (team instanceof ChartScrapes) team.follow();
    this.#team = team;
    this.#scraping.follow(this.#prometheus!.url, this.experiment.cluster, team);
  }

  /** Starts what receives the nodes' telemetry. */
  async #startWatching(receiverPort: number | undefined): Promise<void> {
    const { emit, killedRun } = this.#options;
    this.#prometheus = killedRun?.prometheus();
    if (this.#prometheus) emit({ type: 'prometheus', url: this.#prometheus.url });
    else emit({ type: 'phase', phase: 'starting', expectedMs: 0 });
    this.#logClock.start();
    this.#server = await MetricsServer.start(this.#metrics);
    await this.#pushes.start(receiverPort);
    const warn = (message: string) => emit({ type: 'warning', message });
    this.#copy = await RemoteCopy.start(this.#options.remoteWrite, this.#journal.directory, warn);
    await this.#machine.start();
    if (this.#rehearsal) emit({ type: 'alertmanager', url: await this.#rehearsal.start() });
  }

  /** Waits for recoveries, checkers and the last scrapes. */
  async #settle(): Promise<void> {
    const { experiment } = this;
    const { loaded, signal } = this.#options;
    const { settleMs, ignores, criteria } = loaded.scenario;
    // If only the checkers judge, no rule needs time to settle, and a slow bridge does not affect the result.
    const judgesOnlyCheckers = ignores?.includes('objective') && criteria.every(({ byDefault }) => byDefault);
    // A load that has waited for the recovery leaves nothing to settle: the rules only have to see its end.
    const hasWaited = loaded.scenario.load.endsAtRecovery && loaded.manifest.checkers === undefined;
    const loadEndedAt = Date.now();
    const settledAt = loadEndedAt + (judgesOnlyCheckers || hasWaited ? 0 : settleMs);
    await experiment.recover();
    const broken: string[] = [];
    if (!judgesOnlyCheckers) await noteStrain(experiment.cluster, this.#journal);
    // Only the checkers' results matter for safety, so a snapshot of the metrics may stand in for any length of time.
    const isLoop = loaded.scenario.load.clients !== undefined;
    const isLong = judgesOnlyCheckers || isLoop || (this.#journal.record.load!.planned ?? 0) >= LONG_HISTORY;
    await (isLong ? this.#server!.whileBlocked(() => experiment.check()) : experiment.check());
    await experiment.cluster.bridge?.verify();
    const times = scrapeTimes(loaded.manifest.metrics);
    const hasNews = !hasWaited || missesRecovery(this.#journal.record);
    await systemClock.until(Date.now() + (hasNews ? RESULTS_SEEN_MS : QUERY_OFFSET_MS) + times.lateMs, signal);
    await this.#pushes.untilPushedAfter(loadEndedAt);
    await untilOrSkipped(systemClock, settledAt, signal, this.#options.cutShort);
    this.#pushes.assertMetrics();
    if (this.#prometheus?.hasEnded())
      broken.push('Prometheus stopped before the run was over: see logs/prometheus.log');
    else await this.#warnOfUnboundedSeries();
    await this.#noteReceived();
    if (this.#rehearsal) this.#journal.update({ paging: await this.#rehearsal.finish() });
    broken.push(...experiment.clockProblems());
    this.#journal.update({ inconclusive: [...this.#journal.record.inconclusive, ...broken] });
  }

  /** Parsing large rule files keeps this thread from answering scrapes, so this runs after the judged window. */
  async #noteChanges(): Promise<void> {
    if (this.#options.signal.aborted || !this.experiment?.loadStartedAt || this.#prometheus!.hasEnded()) return;
    const { manifest } = this.#options.loaded;
    this.#journal.update(await withTypes(this.#prometheus!.api, this.#journal.record));
    const { jobs, teamIntervals, startedAt } = this.#journal.record;
    const system = {
      name: manifest.name,
      jobs,
      teamIntervals,
      sources: this.#ownRules,
      mappings: seriesRules(manifest),
    };
    const found = await findChanges(system, this.#prometheus!.api, { from: startedAt, to: Date.now() }, !!this.#copy);
    const changes = [...(this.#journal.record.changes ?? []), ...targetChanges(this.#journal.record), ...found];
    if (changes.length > 0) this.#journal.update({ changes });
  }

  /** Without the values the run is inconclusive, so an error is only a warning here. */
  async #noteHealthy(injectedAt: number): Promise<void> {
    const { scenario, load, faults, healthy } = this.#journal.record;
    if (scenario.healthyMeasures === undefined || healthy !== undefined) return;
    // A resumed run may have had earlier faults.
    const to = Math.min(injectedAt, ...faults.flatMap((fault) => fault.injectedAt ?? []));
    try {
      const measured = await measureHealthy(this.#prometheus!.api, scenario.healthyMeasures, { from: load!.from, to });
      this.#journal.update({ healthy: measured });
    } catch (error) {
      this.#options.emit({ type: 'warning', message: `the healthy phase was not measured: ${messageOf(error)}` });
    }
  }

  async #noteReceived(): Promise<void> {
    const { record } = this.#journal;
    const reception = this.experiment.cluster.front?.reception;
    if (reception === undefined) return;
    const received = await measureReceived(reception, record, this.#prometheus!.api);
    this.#journal.update({ routes: { ...record.routes!, intakes: received } });
  }

  /** This is only a warning, so an error of its queries is ignored. */
  async #warnOfUnboundedSeries(): Promise<void> {
    const growth = await unboundedSeries(this.#prometheus!.api, this.#journal.record.load!.from).catch(() => undefined);
    if (growth !== undefined) this.#options.emit({ type: 'warning', message: growth });
  }

  #cleanUp(graceMs: number) {
    return {
      beforeHeal: [() => this.#logClock.stop(), () => this.#members?.show(undefined), () => this.#scraping.finish()],
      afterHeal: [
        () => this.#sampler?.stop(),
        () => this.#measuringHealthy,
        () => drainCopy(this.#copy, this.#prometheus, this.#journal, this.#options),
        () => this.#noteChanges(),
        () => this.#pushes.finish(this.#prometheus),
        () => this.#team?.freeze(),
      ],
      withStop: [() => this.#prometheus?.stop(graceMs), () => this.#rehearsal?.stop(graceMs)],
      afterStop: [
        () => this.#statuses?.stop(),
        () => this.#server?.stop(),
        () => this.#scraping.stop(),
        () => removeResumeState(this.#journal.directory.path),
        () => this.#pushes.stop(),
        () => this.#machine.stop(),
        // The credentials go first: the last step may wait for a receiver, and a second Ctrl-C cuts it short.
        () => removeScrapeCredentials(this.#journal.directory.path),
        () => this.#copy?.remove(),
        () => this.#endCopy(),
      ],
    };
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

  #targets() {
    const { manifest } = this.#options.loaded;
    const all = targetsOfRun(this.#server!.port, this.experiment.cluster, manifest, this.#journal.record.faults);
    return this.#hasNoPages ? all.filter(({ labels }) => labels.node === undefined) : all;
  }

  get #hasNoPages(): boolean {
    const { nodes } = this.#journal.record;
    return nodes.length > 0 && nodes.every(({ scraped }) => scraped === false);
  }

  #writeTargets(): void {
    writeTargets(this.#journal.directory.path, this.#targets());
  }

  /** Counts the nodes that are no members, that the run does not scrape, or that Prometheus cannot have found yet. */
  #countAbsent(): number {
    const { nodes, faults } = this.#journal.record;
    const present = nodes.filter((node) => !node.isOutside && node.scraped !== false);
    return nodes.length - present.filter((node) => absencesOf(node, faults).every(({ to }) => Date.now() >= to)).length;
  }
}
