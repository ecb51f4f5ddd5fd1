/** A run in virtual time. It leaves the run directory as a real run does, so the judge and the report work on it unchanged. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Prng } from '../../basics/prng.ts';
import { expectedCheckers, runCheckers } from '../../orchestrator/checking/stage.ts';
import { faultStep } from '../../orchestrator/context/events.ts';
import type { Journal } from '../../orchestrator/context/journal.ts';
import type { RunOptions } from '../../orchestrator/context/options.ts';
import { FaultScheduler } from '../../orchestrator/faults/scheduler.ts';
import { formatSeconds } from '../../orchestrator/model/format.ts';
import { describeNodes, processesOf } from '../../orchestrator/model/hosting.ts';
import { remainingNodes } from '../../orchestrator/model/permanent_faults.ts';
import { type FaultRecord, RUN_FILES, sampledText } from '../../orchestrator/model/record.ts';
import type { Scenario } from '../../orchestrator/model/scenario.ts';
import { loadFiles, segmentFiles } from '../../orchestrator/model/segment.ts';
import type { WrittenSeries } from '../../orchestrator/programs/prometheus/remote_write.ts';
import {
  backfill,
  createRunMetrics,
  type MetricPhase,
  type RunMetrics,
  type Source,
  writeRules,
} from '../../orchestrator/run/index.ts';
import { HARDWARE, type Hardware } from '../cluster/hardware.ts';
import { Machines } from '../cluster/machines.ts';
import type { NetworkProfile } from '../cluster/profiles.ts';
import { START_SPREAD_US } from '../cluster/steady.ts';
import type { ClusterModel, ModelSystem } from '../cluster/types.ts';
import { VirtualClock } from './clock.ts';
import { SimulatedCluster } from './cluster.ts';
import { Figures } from './figures.ts';
import { loadModel, refuseFullDisk } from './limits.ts';
import { SimulatedLoad } from './load.ts';
import { describeNetwork, networkOf } from './network.ts';
import { parsePage, Target } from './scraper.ts';

const SCRAPE_MS = 1000;
const SCRAPES_PER_WRITE = 30;
/** The idle time before the load and after the checkers. Rules need a few samples. */
const MARGIN_MS = 4000;
/** The longest wait for nodes to catch up after the load, as in a real run. */
const EQUAL_MS_MAX = 30_000;
/** Real time between two reports of progress. */
const PROGRESS_MS = 2000;

type Write = (series: readonly WrittenSeries[]) => Promise<void>;

/** The source of a simulated run, for scenarios that `whyNotSimulated` accepts. */
export const simulation: Source = {
  tools: [],
  async gather({ options, journal, registry, tools }) {
    const { path } = journal.directory;
    const model = (await loadModel(options.loaded))!;
    writeRules(options, path, SCRAPE_MS);
    await backfill(path, { signal: options.signal, registry, tools }, (write) =>
      new SimulatedRun(options, model, journal, write).run(),
    );
  },
};

class SimulatedRun {
  readonly #options: RunOptions;
  readonly #journal: Journal;
  readonly #write: Write;
  readonly #model: ClusterModel;
  readonly #machines: Machines;
  readonly #system: ModelSystem;
  readonly #network: NetworkProfile;
  readonly #clock: VirtualClock;
  readonly #cluster: SimulatedCluster;
  readonly #metrics: RunMetrics;
  readonly #targets: Readonly<Record<'own' | 'load' | 'all', Target>> & { readonly nodes: readonly Target[] };
  #load: SimulatedLoad | undefined;
  #figures: Figures | undefined;
  #scrapes = 0;
  #shownMs = performance.now();

  constructor(options: RunOptions, model: ClusterModel, journal: Journal, write: Write) {
    const { scenario, manifest } = options.loaded;
    const { system, load, settleMs, hostNodes = 1 } = scenario;
    const runId = journal.directory.id;
    const count = processesOf(scenario);
    this.#options = options;
    this.#journal = journal;
    this.#write = write;
    this.#model = model;
    this.#network = networkOf(options.loaded) as NetworkProfile;
    this.#machines = new Machines(count, this.#network, options.seed, hardwareOf(scenario));
    this.#system = this.#model.create({
      machines: this.#machines,
      mode: scenario.simulator!.mode,
      hostNodes,
      script: load.script,
      entries: scenario.simulator!.entries,
      wholeTime: (scenario.simulator!.sampled?.fullMs ?? load.durationMs) / load.durationMs,
      deadlineUs: 1000 * load.deadlineMs,
      misbehaviours: scenario.faults.flatMap(({ parameters }) => parameters.as ?? []),
    });
    // Virtual time starts in the past, because Prometheus refuses samples from the future.
    const longestMs = load.durationMs + load.deadlineMs + settleMs + EQUAL_MS_MAX + 5 * MARGIN_MS;
    this.#clock = new VirtualClock(this.#machines, Math.floor((Date.now() - longestMs) / 60_000) * 60_000);
    this.#cluster = new SimulatedCluster(manifest, this.#machines, this.#system.processes, this.#model.startUs);
    this.#metrics = createRunMetrics({
      runId,
      scenario,
      nodes: count,
      version: journal.record.gamedayVersion,
      checkers: expectedCheckers(manifest),
      probed: true,
      now: this.#clock.now,
    });
    this.#targets = {
      own: new Target({ job: 'gameday', instance: 'simulator' }),
      load: new Target({ run_id: runId, segment: '0' }),
      all: new Target({ job: system, node: 'all', instance: 'simulated' }),
      nodes: this.#cluster.nodes.map(
        ({ index, url }) => new Target({ job: system, node: String(index), instance: url }, true),
      ),
    };
  }

  async run(): Promise<void> {
    const { now } = this.#clock;
    const simulated = describeAssumptions(this.#options.loaded.scenario, this.#network);
    this.#journal.update({ simulated, startedAt: now(), phases: [{ name: 'starting', from: now() }] });
    this.#options.emit({ type: 'limit', text: simulated });
    try {
      for (const node of this.#cluster.nodes) await node.start();
      await this.#clock.advance(now() + (this.#model.startUs + START_SPREAD_US) / 1000);
      await this.#pass(MARGIN_MS);
      await this.#flush();
      const faults = this.#startFaults();
      const load = await this.#runLoad();
      await this.#settle();
      await faults.done;
      await faults.scheduler.healAll();
      const { traceHash } = this.#machines;
      const figures = this.#figures!.result(load, this.#options.loaded.scenario.nodes, this.#model.parts);
      writeFileSync(join(this.#journal.directory.path, RUN_FILES.simulation), JSON.stringify(figures));
      this.#journal.update({ traceHash });
      await this.#flush();
    } finally {
      this.#journal.enter('done', now());
    }
  }

  #startFaults(): { readonly scheduler: FaultScheduler; readonly done: Promise<void> } {
    const { loaded, seed, signal, emit } = this.#options;
    const { faults: plans, load, settleMs } = loaded.scenario;
    const clock = this.#clock;
    const { nodes, faults } = this.#cluster;
    const loadStartedAt = clock.now();
    const onChange = (outcome: FaultRecord) => {
      const before = this.#journal.fault(outcome);
      const step = faultStep(before, outcome);
      if (before?.healedAt !== outcome.healedAt) this.#figures!.healed();
      this.#metrics.fault(outcome);
      if (step) emit({ type: 'fault', step, outcome, loadStartedAt, at: clock.now() });
    };
    const random = new Prng(seed).fork('faults');
    const scheduler = new FaultScheduler({ plans, nodes, faults, clock, random, onChange, probed: true });
    const loadEndsAt = loadStartedAt + load.durationMs;
    const running = scheduler.run({ loadStartedAt, loadEndsAt, giveUpAt: loadEndsAt + settleMs }, signal);
    // A rejection is thrown later, when the run has settled.
    running.catch(() => undefined);
    return { scheduler, done: running };
  }

  async #runLoad(): Promise<SimulatedLoad> {
    const { load: plan } = this.#options.loaded.scenario;
    const { now } = this.#clock;
    const { directory } = this.#journal;
    const load = new SimulatedLoad({ plan, machines: this.#machines, clients: this.#system.clients, directory, now });
    const record = { script: plan.script, from: now(), planned: load.planned, ...loadFiles(0) };
    this.#load = load;
    this.#enter('loading', plan.durationMs);
    this.#journal.update({ load: record });
    this.#figures = new Figures(this.#machines, this.#system);
    for (let ms = 0; ms < plan.durationMs; ms += SCRAPE_MS) {
      await this.#pass(SCRAPE_MS);
      this.#figures.recordSecond(load);
    }
    await this.#pass(plan.deadlineMs + SCRAPE_MS, () => load.isOver);
    load.save();
    this.#load = undefined;
    this.#journal.update({ load: { ...record, to: now(), exitCode: 0 } });
    return load;
  }

  async #settle(): Promise<void> {
    const { loaded, signal, emit } = this.#options;
    const { settleMs, load, simulator } = loaded.scenario;
    const { checkers } = this.#cluster;
    const all = remainingNodes(this.#cluster.nodes, this.#journal.record.faults);
    const { id, path } = this.#journal.directory;
    // In the scaled mode all processes share one ledger, so reading the first and the last is enough.
    const nodes = simulator!.mode === 'exact' ? all : [...new Set([all[0]!, all.at(-1)!])];
    this.#enter('settling', settleMs);
    await this.#pass(settleMs);
    await this.#pass(EQUAL_MS_MAX, () => {
      const indices = new Set(
        all.map(({ index }) =>
          this.#machines.isUp(index) ? this.#system.processes[index]!.state()?.appliedIndex : undefined,
        ),
      );
      return indices.size === 1 && !indices.has(undefined);
    });
    const found = await runCheckers({
      checkers,
      nodes,
      signal,
      runDirectory: path,
      runId: id,
      metrics: this.#metrics.checkers,
      clockSteps: [],
      ranBefore: false,
      equalWithinMs: 0,
      ...segmentFiles(this.#journal.record.load!, load.history),
      onProgress: (what) => emit({ type: 'checking', what }),
    });
    this.#journal.update({ checkers: found });
    emit({ type: 'checked', checkers: found });
    await this.#pass(MARGIN_MS);
  }

  #enter(phase: MetricPhase, expectedMs: number): void {
    this.#journal.enter(phase, this.#clock.now());
    this.#metrics.phase(phase);
    this.#options.emit({ type: 'phase', phase, expectedMs });
  }

  /** Lets time pass, from scrape to scrape. */
  async #pass(durationMs: number, isOver = () => false): Promise<void> {
    const { now } = this.#clock;
    for (const end = now() + durationMs; now() < end && !isOver();) {
      await this.#clock.advance(now() + SCRAPE_MS);
      this.#options.signal.throwIfAborted();
      this.#figures?.trackRecovery();
      await this.#scrape(now());
      this.#showProgress();
      if (++this.#scrapes % SCRAPES_PER_WRITE === 0) await this.#flush();
    }
  }

  async #scrape(at: number): Promise<void> {
    const { own, load, all, nodes } = this.#targets;
    const { metrics, unmodelled } = this.#system;
    const page = parsePage((await this.#metrics.exposition()).body, unmodelled).set('up', 1);
    if (this.#load && this.#figures) page.set('gameday_machine_processors_ratio{by="run"}', this.#figures!.processors);
    own.record(at, page);
    load.record(at, this.#load?.page() ?? new Map());
    all.record(at, parsePage((await metrics.exposition()).body, unmodelled));
    for (const node of this.#cluster.nodes) nodes[node.index]!.record(at, node.member.scrape());
  }

  async #flush(): Promise<void> {
    await refuseFullDisk(this.#journal.directory.path);
    this.#load?.save();
    await this.#write(
      Object.values(this.#targets)
        .flat()
        .flatMap((target) => target.take()),
    );
  }

  #showProgress(): void {
    if (this.#load === undefined || performance.now() < this.#shownMs + PROGRESS_MS) return;
    this.#shownMs = performance.now();
    const { load, scenario } = this.#journal.record;
    const elapsedMs = this.#clock.now() - load!.from;
    const totalMs = scenario.load.durationMs;
    const { ended: operations, failed } = this.#load;
    this.#options.emit({
      type: 'load',
      elapsedMs,
      totalMs,
      operations,
      failed,
      ratePerSecond: (1000 * operations) / elapsedMs,
    });
  }
}

function hardwareOf({ simulator }: Scenario): Hardware {
  const { cores = HARDWARE.cores, isShared = HARDWARE.isShared, costFactor = HARDWARE.costFactor } = simulator!;
  const { linkBytesPerSecond = 1e6 * HARDWARE.linkBytesPerUs } = simulator!;
  return { ...HARDWARE, cores, isShared, costFactor, linkBytesPerUs: linkBytesPerSecond / 1e6 };
}

function describeAssumptions(scenario: Scenario, network: NetworkProfile): string {
  const { mode, sampled, entries, linkBytesPerSecond } = scenario.simulator!;
  const { cores, isShared, costFactor } = hardwareOf(scenario);
  const machines = `${isShared ? 'all on one machine' : 'each on its own machine'} with ${cores} core${cores === 1 ? '' : 's'}`;
  const costs = costFactor === 1 ? '' : ` All work takes ${costFactor} times as long.`;
  const link =
    linkBytesPerSecond === undefined ? '' : ` A machine sends at most ${linkBytesPerSecond / 1e6} MB a second.`;
  const clients =
    entries === undefined ? '' : ` Clients talk to ${Math.min(entries, processesOf(scenario))} of the processes.`;
  const part =
    sampled &&
    ` The sample covers ${formatSeconds(scenario.load.durationMs / 1000)} of the ${formatSeconds(sampled.fullMs / 1000)} load, including all faults: ${sampledText(scenario)}.`;
  return `Simulated in virtual time, ${mode} mode: ${describeNodes(scenario)}, ${machines}, in the network ${describeNetwork(network, processesOf(scenario))}.${costs}${link}${clients}${part ?? ''}`;
}
