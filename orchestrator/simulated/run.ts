/** A run in virtual time. It leaves the run directory as a real run does, so the judge and the report work on it unchanged. */
import { Prng } from '../../kit/prng.ts';
import { MACHINES_TEXT, Machines } from '../../simulator/cluster/machines.ts';
import type { ClusterModel } from '../../simulator/cluster/types.ts';
import { CLUSTER_MODELS } from '../../simulator/cluster_models.ts';
import { brokenPromises, FaultScheduler } from '../faults/scheduler.ts';
import { processesOf } from '../hosting.ts';
import type { FaultRecord } from '../model/record.ts';
import { loadFiles, segmentFiles } from '../model/segment.ts';
import { backfill, writeRules } from '../run/backfill.ts';
import { expectedCheckers, runCheckers } from '../run/checkers.ts';
import { faultStep } from '../run/events.ts';
import type { Journal } from '../run/journal.ts';
import { createRunMetrics, type MetricPhase, type RunMetrics } from '../run/metrics.ts';
import type { ConductOptions, SeriesSource } from '../run/options.ts';
import type { WrittenSeries } from '../verdict/remote_write.ts';
import { VirtualClock } from './clock.ts';
import { SimulatedCluster } from './cluster.ts';
import { SimulatedLoad } from './load.ts';
import { pageOf, Target } from './scraper.ts';

const SCRAPE_MS = 1000;
const SCRAPES_PER_WRITE = 30;
/** Before the load, and after the checkers: rules need a few samples. */
const MARGIN_MS = 4000;
/** For nodes to catch up after the load, as in a real run. */
const EQUAL_MS_MAX = 30_000;
/** Real time between two reports of progress. */
const PROGRESS_MS = 2000;

type Write = (series: readonly WrittenSeries[]) => Promise<void>;

/** For scenarios that `whyNotSimulated` accepts. */
export const simulation: SeriesSource = {
  isLive: false,
  tools: () => ['prometheus'],
  async gather(options, journal, registry, tools) {
    const { path } = journal.directory;
    writeRules(options, path, SCRAPE_MS);
    await backfill(path, { signal: options.signal, registry, tools }, (write) =>
      new SimulatedRun(options, journal, write).run(),
    );
  },
};

class SimulatedRun {
  readonly #options: ConductOptions;
  readonly #journal: Journal;
  readonly #write: Write;
  readonly #model: ClusterModel;
  readonly #machines: Machines;
  readonly #system: ReturnType<ClusterModel['create']>;
  readonly #clock: VirtualClock;
  readonly #cluster: SimulatedCluster;
  readonly #metrics: RunMetrics;
  readonly #targets: { readonly own: Target; readonly load: Target; readonly nodes: readonly Target[] };
  #load: SimulatedLoad | undefined;
  #scrapes = 0;
  #shownMs = performance.now();

  constructor(options: ConductOptions, journal: Journal, write: Write) {
    const { scenario, manifest } = options.loaded;
    const { system, load, settleMs, hostNodes = 1 } = scenario;
    const [runId, count] = [journal.directory.id, processesOf(scenario)];
    this.#options = options;
    this.#journal = journal;
    this.#write = write;
    this.#model = CLUSTER_MODELS.get(system)!;
    this.#machines = new Machines(count, options.seed);
    this.#system = this.#model.create({
      machines: this.#machines,
      hostNodes,
      script: load.script,
      deadlineUs: 1000 * load.deadlineMs,
    });
    // Prometheus takes no samples of the future.
    const longestMs = load.durationMs + load.deadlineMs + settleMs + EQUAL_MS_MAX + 3 * MARGIN_MS;
    this.#clock = new VirtualClock(this.#machines, Math.floor((Date.now() - longestMs) / 60_000) * 60_000);
    this.#cluster = new SimulatedCluster(manifest, this.#machines, this.#system.processes);
    this.#metrics = createRunMetrics({
      ...{ runId, scenario, nodes: count, version: journal.record.gamedayVersion },
      ...{ checkers: expectedCheckers(manifest), probed: true, now: this.#clock.now },
    });
    this.#targets = {
      own: new Target({ job: 'gameday', instance: 'simulator' }),
      load: new Target({ run_id: runId, segment: '0' }),
      nodes: this.#cluster.nodes.map(
        ({ index, url }) => new Target({ job: system, node: String(index), instance: url }),
      ),
    };
  }

  async run(): Promise<void> {
    const { now } = this.#clock;
    const simulated = `Simulated in virtual time. ${MACHINES_TEXT} ${this.#model.assumptions}`;
    this.#journal.update({ simulated, startedAt: now(), phases: [{ name: 'starting', from: now() }] });
    this.#options.emit({ type: 'limit', text: simulated });
    try {
      for (const node of this.#cluster.nodes) await node.start();
      await this.#pass(MARGIN_MS);
      const faults = this.#startFaults();
      await this.#runLoad();
      await this.#settle();
      await faults.done;
      this.#journal.update({ inconclusive: brokenPromises(faults.scheduler.outcomes) });
      await this.#flush();
    } finally {
      this.#journal.enter('done', now());
    }
  }

  #startFaults(): { readonly scheduler: FaultScheduler; readonly done: Promise<void> } {
    const { loaded, seed, signal, emit } = this.#options;
    const { faults: plans, load, settleMs } = loaded.scenario;
    const [clock, { nodes, faults }] = [this.#clock, this.#cluster];
    const loadStartedAt = clock.now();
    const onChange = (outcome: FaultRecord) => {
      const step = faultStep(this.#journal.fault(outcome), outcome);
      this.#metrics.fault(outcome);
      if (step) emit({ type: 'fault', step, outcome, loadStartedAt, at: clock.now() });
    };
    const random = new Prng(seed).fork('faults');
    const scheduler = new FaultScheduler({ plans, nodes, faults, clock, random, onChange, probed: true });
    const loadEndsAt = loadStartedAt + load.durationMs;
    const running = scheduler.run({ loadStartedAt, loadEndsAt, giveUpAt: loadEndsAt + settleMs }, signal);
    // Thrown when the run has settled.
    running.catch(() => undefined);
    return { scheduler, done: running };
  }

  async #runLoad(): Promise<void> {
    const { load: plan } = this.#options.loaded.scenario;
    const [{ now }, { directory }] = [this.#clock, this.#journal];
    const load = new SimulatedLoad({ plan, machines: this.#machines, clients: this.#system.clients, directory, now });
    const record = { script: plan.script, from: now(), planned: load.planned, ...loadFiles(0) };
    this.#load = load;
    this.#enter('loading', plan.durationMs);
    this.#journal.update({ load: record });
    await this.#pass(plan.durationMs);
    await this.#pass(plan.deadlineMs + SCRAPE_MS, () => load.underWay === 0);
    load.save();
    this.#load = undefined;
    this.#journal.update({ load: { ...record, to: now(), exitCode: 0 } });
  }

  async #settle(): Promise<void> {
    const { loaded, signal, emit } = this.#options;
    const { settleMs, load } = loaded.scenario;
    const [{ nodes, checkers }, { id, path }] = [this.#cluster, this.#journal.directory];
    this.#enter('settling', settleMs);
    await this.#pass(settleMs);
    await this.#pass(EQUAL_MS_MAX, () => {
      const indices = new Set(this.#system.processes.map((each) => each.state()?.appliedIndex));
      return indices.size === 1 && !indices.has(undefined);
    });
    const found = await runCheckers({
      ...{ checkers, nodes, signal, runDirectory: path, runId: id, metrics: this.#metrics.checkers },
      ...{ clockSteps: [], ranBefore: false, equalWithinMs: 0 },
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
    for (const end = now() + durationMs; now() < end && !isOver(); ) {
      await this.#clock.advance(now() + SCRAPE_MS);
      this.#options.signal.throwIfAborted();
      await this.#scrape(now());
      this.#showProgress();
      if (++this.#scrapes % SCRAPES_PER_WRITE === 0) await this.#flush();
    }
  }

  async #scrape(at: number): Promise<void> {
    const { own, load, nodes } = this.#targets;
    own.record(at, pageOf((await this.#metrics.exposition()).body));
    load.record(at, this.#load?.page() ?? new Map());
    for (const node of this.#cluster.nodes)
      nodes[node.index]!.record(at, pageOf(await node.scrape(), this.#model.unmodelled));
  }

  async #flush(): Promise<void> {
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
    const [elapsedMs, totalMs] = [this.#clock.now() - load!.from, scenario.load.durationMs];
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
