/** Runs the load of a run as one k6 process, or as several segments that follow each other. */

import { join } from 'node:path';
import { plannedOperations } from '../../../loadtests/profiles.ts';
import { loadTimeMaxMs, scriptFile, toolPaths } from '../../inputs/index.ts';
import { historyFile, loadedMs, loadFiles, RUN_FILES, type Segment } from '../../model/index.ts';
import {
  K6,
  type LoadEnvironmentOptions,
  type LoadProgress,
  loadEnvironment,
  loadInput,
} from '../../programs/index.ts';
import type { KilledRun } from '../resume/killed_run.ts';
import { WARM_UP_MS } from '../resume/pause.ts';
import { addressing } from './addressing.ts';
import { connectedNodes } from './connected_nodes.ts';
import type { LoadContext } from './context.ts';
import { LoadFiles } from './files.ts';
import { k6Options } from './k6_options.ts';
import { measurePeak } from './peak_search.ts';
import { SpeedMeter } from './speed_meter.ts';
import { noteEarlierEntries, routeWorkload } from './workload_start.ts';

/** For this long after the start of the load, k6's sockets are searched for a connection to a node. */
const CONNECTED_MS = 10_000;
/** A setup() that takes longer than this is reported to the user. */
const SETUP_NOTICE_MS = 3000;
/** The delay before the next segment's files are prepared. Nodes need the CPU while their code warms up. */
const PREPARE_DELAY_MS = 30_000;
/** The shortest load that a script accepts. */
const SEGMENT_MS_MIN = 1000;

export class LoadChain {
  readonly #context: LoadContext;
  readonly #files: LoadFiles;
  #k6: K6 | undefined;
  #meter: SpeedMeter | undefined;
  #segment: Segment | undefined;
  /** The last known totals over all k6 processes. */
  #total: LoadProgress = { operations: 0, failed: 0 };

  constructor(context: LoadContext) {
    this.#context = context;
    const {
      options: { loaded, seed, signal },
      journal,
      tools,
    } = context;
    this.#files = new LoadFiles(loaded.manifest, {
      script: loaded.scenario.load.script,
      seed,
      signal,
      directory: join(journal.directory.path, RUN_FILES.load),
      tools: toolPaths(loaded.manifest, tools),
    });
  }

  /**
   * Sets the rate of a load with `of_peak`, chooses the nodes to which a workload sends, and warns of addresses that are replaced.
   * Call it before the first k6 process starts. Throws LOAD_FAILED.
   */
  async calibrate(): Promise<void> {
    const { loaded, emit } = this.#context.options;
    const { load } = loaded.scenario;
    const { warnings } = addressing(scriptFile(loaded.home, load), loaded.manifest, load, this.#context);
    for (const message of warnings) emit({ type: 'warning', message });
    await routeWorkload(this.#context);
    await this.#measurePeak();
    await noteEarlierEntries(this.#context);
  }

  async #measurePeak(): Promise<void> {
    const { options, journal, registry } = this.#context;
    const { ofPeak } = options.loaded.scenario.load;
    if (ofPeak === undefined) return;
    this.#meter = await SpeedMeter.start(join(journal.directory.path, RUN_FILES.logs), registry);
    await measurePeak(this.#context, ofPeak, this.#meter);
  }

  /** The machine's speed meter; defined only for a load with `of_peak`. */
  get meter(): SpeedMeter | undefined {
    return this.#meter;
  }

  /** Cancels the preparation of files for the next segment. */
  close(): void {
    this.#files.close();
  }

  /** The k6 process that was started last. */
  get k6(): K6 | undefined {
    return this.#k6;
  }

  /**
   * Starts the next k6 process, and resolves when it runs.
   * @param leftMs the duration of the remaining load
   * @returns the duration that remains after this process
   */
  async next(leftMs: number): Promise<number> {
    const { loaded, signal, emit } = this.#context.options;
    const durationMs = Math.min(leftMs, loaded.scenario.load.segmentMs ?? leftMs);
    this.#k6 = await this.#start(durationMs);
    let noticeAt: number | undefined;
    await this.#k6.running(signal, () => {
      noticeAt ??= Date.now() + SETUP_NOTICE_MS;
      if (Date.now() < noticeAt) return;
      noticeAt = Number.POSITIVE_INFINITY;
      emit({ type: 'setup' });
    });
    const nextMs = Math.min(durationMs, leftMs - durationMs);
    if (nextMs >= SEGMENT_MS_MIN)
      this.#files.prepare(
        this.#segment!.number + 1,
        plannedOperations(loadInput(this.#nextInput(nextMs))),
        Math.min(PREPARE_DELAY_MS, durationMs / 4),
      );
    return leftMs - durationMs;
  }

  get segment(): Segment | undefined {
    return this.#segment;
  }

  /**
   * Takes over the k6 process of a killed orchestrator, or starts the next one, and ends the pause.
   * @returns the time at which the load ends
   */
  async resume(killedRun: KilledRun): Promise<number> {
    const { journal } = this.#context;
    const { record } = journal;
    const pause = record.pauses!.at(-1)!;
    const restMs = Math.max(0, record.scenario.load.durationMs - loadedMs(record, pause.from));
    this.#k6 = killedRun.k6();
    this.#segment = killedRun.state.segment;
    // A k6 whose orchestrator was killed may still be waiting to be resumed.
    await this.#k6.runningOrEnded(this.#context.options.signal);
    if (!killedRun.isLoading) {
      await this.follow();
      await this.next(WARM_UP_MS + restMs);
    }
    const to = Date.now() + WARM_UP_MS;
    journal.update({ pauses: record.pauses!.with(-1, { ...pause, to }) });
    return to + restMs;
  }

  /** Runs further processes until `leftMs` are over. */
  async finish(leftMs: number): Promise<void> {
    let remainingMs = leftMs;
    while (remainingMs >= SEGMENT_MS_MIN) {
      remainingMs = await this.next(remainingMs);
      await this.follow();
    }
  }

  /**
   * Emits progress events until the current k6 process exits.
   * @throws LOAD_FAILED
   */
  async follow(): Promise<void> {
    const { options, journal, onTick } = this.#context;
    const { signal, loaded, emit } = options;
    const k6 = this.#k6!;
    const { number, durationMs, planned } = this.#segment!;
    const earlier = this.#total;
    let last = { operations: (await k6.progress())?.operations ?? 0, at: Date.now() };
    const onPoll = async () => {
      onTick();
      await this.#noteConnections();
      const progress = await k6.progress();
      if (progress === undefined) return;
      const now = { ...progress, at: Date.now() };
      const ratePerSecond = ((now.operations - last.operations) * 1000) / Math.max(1, now.at - last.at);
      last = now;
      const times = { elapsedMs: loadedMs(journal.record, now.at), totalMs: loaded.scenario.load.durationMs };
      this.#total = { operations: earlier.operations + progress.operations, failed: earlier.failed + progress.failed };
      emit({ type: 'load', ...times, ...this.#total, ratePerSecond });
    };
    const durationMsMax = loadTimeMaxMs({ ...loaded.scenario.load, durationMs });
    const status = await k6.follow({ signal, durationMsMax, onPoll });
    const before = journal.record.load!;
    // The highest exit code stays, so that one segment with a crossed threshold fails the run.
    const exitCode = status.code === null ? before.exitCode : Math.max(status.code, before.exitCode ?? 0);
    const to = Date.now();
    const segmentEnds = [...(before.segmentEnds ?? []).slice(0, number), to];
    journal.update({ load: { ...before, ...loadFiles(number), to, segmentEnds, planned, exitCode } });
    const { peak } = journal.record;
    const loadSpeed = this.#meter?.recent((to - before.from) / 1000);
    if (peak !== undefined) journal.update({ peak: { ...peak, loadSpeed } });
    await k6.testFailure();
  }

  async #noteConnections(): Promise<void> {
    const { journal, registry } = this.#context;
    const { load, nodes } = journal.record;
    const k6 = registry.processes.find(({ name }) => name === 'k6');
    if (k6 === undefined || load!.connectedNodes !== undefined || Date.now() > load!.from + CONNECTED_MS) return;
    const connected = await connectedNodes(k6.pid, nodes);
    if (connected.length > 0) journal.update({ load: { ...journal.record.load!, connectedNodes: connected } });
  }

  /** Returns the input of the next k6 process. */
  #nextInput(durationMs: number): LoadEnvironmentOptions {
    const { options, journal, targets, prometheusUrl } = this.#context;
    const { loaded, seed, traceShare } = options;
    const segment = (this.#segment?.number ?? -1) + 1;
    const { ratePerSecond, sendTo } = journal.record.scenario.load;
    const scenario = { ...loaded.scenario, load: { ...loaded.scenario.load, durationMs, ratePerSecond, sendTo } };
    return { runId: journal.directory.id, segment, seed, targets, scenario, prometheusUrl, traceShare };
  }

  async #start(durationMs: number): Promise<K6> {
    const { journal, onSegment } = this.#context;
    const { path } = journal.directory;
    const input = this.#nextInput(durationMs);
    const { segment, scenario } = input;
    const operations = scenario.load.own === undefined ? plannedOperations(loadInput(input)) : 0;
    const prepared = await this.#files.take(segment, operations);
    const planned = (this.#segment?.planned ?? 0) + operations;
    return K6.start({
      ...k6Options(this.#context, { ...prepared, ...loadEnvironment(input) }),
      onApiPort: (apiPort) => {
        this.#segment = { number: segment, apiPort, durationMs, planned };
        onSegment();
      },
      summaryFile: join(path, loadFiles(segment).summaryPath),
      logFile: join(path, loadFiles(segment).logPath),
      historyFile: join(path, historyFile(segment)),
    });
  }
}
