/**
 * Runs the load of a run as one k6 process, or as several segments. Each further k6 starts ahead of its turn, runs the script's
 * setup(), and waits. It begins at the moment when the one before stops starting operations, so the load has no gap.
 */

import { addAbortListener } from 'node:events';
import { join } from 'node:path';
import { systemClock, untilOrSkipped } from '../context/clock.ts';
import { WARM_UP_MS } from '../context/pause.ts';
import type { KilledRun } from '../context/resume_state.ts';
import { loadTimeMaxMs } from '../inputs/scenario/load_plan.ts';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import { formatDuration } from '../model/duration.ts';
import { loadedMs, RUN_FILES } from '../model/record.ts';
import type { Segment } from '../model/segment.ts';
import type { K6 } from '../programs/k6/k6.ts';
import { addressing } from './addressing.ts';
import { connectedNodes } from './connected_nodes.ts';
import type { Load, LoadContext } from './context.ts';
import { nextStartMs } from './head_start.ts';
import { type PartOfLoad, Segments } from './segments.ts';
import { SpeedMeter } from './speed_meter.ts';
import { searchCapacity } from './steps/capacity.ts';
import { fitToCapacity } from './steps/fit.ts';
import { measurePeak } from './steps/peak.ts';
import { StepRunner } from './steps/runner.ts';
import { noteEarlierEntries, openConnections, routeWorkload } from './workload_start.ts';

/** For this long after the start of the load, k6's sockets are searched for a connection to a node. */
const CONNECTED_MS = 10_000;
/** A setup() that takes longer than this is reported to the user. */
const SETUP_NOTICE_MS = 3000;
/** The shortest load that a script accepts. */
const SEGMENT_MS_MIN = 1000;
/** setup() waits for a moment without a fault, until its turn is this near. */
const SETUP_AHEAD_MS = 5000;
/** A segment that begins later than this is reported to the user. */
const LATE_MS = 1000;
const POLL_MS = 100;

export class LoadChain implements Load {
  readonly #context: LoadContext;
  readonly #segments: Segments;
  readonly #failure = new AbortController();
  /** Aborts when the run does, or when a k6 process fails. */
  readonly #signal: AbortSignal;
  /** Also aborts when the run is cut short. */
  readonly #ending: AbortSignal;
  /** One promise for each process that has made load. It resolves when the process has ended. */
  readonly #followed: Promise<void>[] = [];
  #meter: SpeedMeter | undefined;
  /** The segment that makes the load now. */
  #current: Segment | undefined;
  /** The length of the load after that segment. */
  #leftMs = 0;
  #isSilenced = false;

  constructor(context: LoadContext) {
    const { signal, cutShort = signal } = context.options;
    this.#context = context;
    this.#segments = new Segments(context);
    this.#signal = AbortSignal.any([signal, this.#failure.signal]);
    this.#ending = AbortSignal.any([this.#signal, cutShort]);
  }

  /**
   * Sets the rate of a load that depends on a measurement, chooses the nodes to which a workload sends, and warns of addresses that are replaced.
   * Call it before the first k6 process starts. Throws LOAD_FAILED.
   */
  async calibrate(): Promise<void> {
    const { loaded, emit } = this.#context.options;
    const { load } = loaded.scenario;
    const { warnings } = addressing(scriptFile(loaded.home, load), loaded.manifest, load, this.#context);
    for (const message of warnings) emit({ type: 'warning', message });
    await routeWorkload(this.#context);
    await openConnections(this.#context);
    const steps = new StepRunner(this.#context);
    if (load.capacity !== undefined) await searchCapacity(this.#context, steps);
    if (load.ofPeak !== undefined) await this.#measurePeak(steps);
    await noteEarlierEntries(this.#context);
    // This step is harder than the load, so its writes are checked too, and must not count as earlier entries.
    if (load.ofPeakMax !== undefined) await fitToCapacity(this.#context, steps, load.ofPeakMax);
    this.#segments.prepared = steps.prepared;
  }

  async #measurePeak(steps: StepRunner): Promise<void> {
    const { journal, registry } = this.#context;
    this.#meter = await SpeedMeter.start(join(journal.directory.path, RUN_FILES.logs), registry);
    await measurePeak(this.#context, steps, this.#meter);
  }

  /** The machine's speed meter; defined only for a load with `of_peak`. */
  get meter(): SpeedMeter | undefined {
    return this.#meter;
  }

  /** Cancels the preparation of files for the next segment. */
  close(): void {
    this.#segments.close();
  }

  /** The k6 process that makes the load now. */
  get k6(): K6 | undefined {
    return this.#current && this.#segments.k6(this.#current);
  }

  /** The segments that `gameday resume` would take over. */
  get segments(): readonly Segment[] {
    return this.#segments.open;
  }

  /** Suspends the load until the returned function is called. */
  pause(): () => Promise<void> {
    // A k6 that waits for its turn sends metrics too. A setup() is left to finish, since it would time out.
    const inSetup = this.segments
      .filter(({ waiting }) => waiting === 'in setup')
      .map((each) => this.#segments.k6(each));
    const resumes = this.#segments.processes.filter((k6) => !inSetup.includes(k6)).map((k6) => k6.pause());
    this.#isSilenced = true;
    return async () => {
      this.#isSilenced = false;
      await Promise.all(resumes.map((resume) => resume()));
    };
  }

  async end(): Promise<void> {
    await this.k6?.end();
  }

  async stop(graceMs: number): Promise<void> {
    await Promise.all(this.#segments.processes.map((k6) => k6.stop(graceMs)));
  }

  /** Starts the first k6 process, and resolves when it makes load. */
  async begin(durationMs: number): Promise<void> {
    this.#leftMs = durationMs;
    await this.#segments.start(this.#next);
    await this.#takeTurn();
  }

  /**
   * Takes over the k6 processes of a killed orchestrator, starts the next one if none makes load, and ends the pause.
   * @returns the time at which the load ends
   */
  async resume(killedRun: KilledRun): Promise<number> {
    const { journal } = this.#context;
    const { record } = journal;
    const pause = record.pauses!.at(-1)!;
    const restMs = Math.max(0, record.scenario.load.durationMs - loadedMs(record, pause.from));
    this.#segments.adopt(killedRun);
    const begun = this.segments.filter(({ waiting }) => waiting === undefined);
    const last = begun.at(-1);
    this.#current = last !== undefined && killedRun.isRunning(last) ? last : undefined;
    for (const segment of begun) if (segment !== this.#current) await this.#follow(segment);
    if (this.#current === undefined) {
      this.#leftMs = WARM_UP_MS + restMs;
      await this.#getReady(Date.now());
      await this.#takeTurn();
    }
    const to = Date.now() + WARM_UP_MS;
    this.#leftMs = Math.floor((to + restMs - this.#turnAt) / 1000) * 1000;
    journal.update({ pauses: record.pauses!.with(-1, { ...pause, to }) });
    return to + restMs;
  }

  /**
   * Runs the rest of the load. Resolves early if the run is cut short.
   * @throws LOAD_FAILED
   */
  async finish(): Promise<void> {
    const { options, journal } = this.#context;
    using _ = addAbortListener(this.#ending, () => this.close());
    await this.#runSegments().catch((error: unknown) => {
      // The next segment is not needed if the run is cut short.
      if (!options.cutShort?.aborted) this.#failure.abort(error);
    });
    await Promise.all(this.#followed);
    this.#signal.throwIfAborted();
    await this.#segments.discardWaiting();
    const { peak, load } = journal.record;
    if (peak !== undefined)
      journal.update({ peak: { ...peak, loadSpeed: this.#meter?.recent((load!.to! - load!.from) / 1000) } });
  }

  get #next(): PartOfLoad {
    const { durationMs, segmentMs = this.#leftMs } = this.#context.options.loaded.scenario.load;
    return { pastMs: durationMs - this.#leftMs, durationMs: Math.min(this.#leftMs, segmentMs) };
  }

  /** When the current segment stops starting operations. */
  get #turnAt(): number {
    const { beganAt = Date.now(), durationMs } = this.#current!;
    return beganAt + durationMs;
  }

  async #runSegments(): Promise<void> {
    for (;;) {
      const current = this.#current!;
      const turnAt = this.#turnAt;
      const ended = new AbortController();
      const followed = this.#follow(current).catch((error: unknown) => this.#failure.abort(error));
      this.#followed.push(followed.then(() => ended.abort()));
      if (this.#segments.last!.waiting === undefined) {
        if (this.#leftMs < SEGMENT_MS_MIN) return;
        this.#segments.prepareFiles(this.#next);
      }
      const { record } = this.#context.journal;
      const to = loadedMs(record, turnAt);
      const aheadMs = to - nextStartMs({ from: to - current.durationMs, to }, record.scenario.faults);
      await untilOrSkipped(systemClock, turnAt - aheadMs, this.#ending, ended.signal);
      await this.#waitWhile(() => this.#isSilenced);
      await this.#getReady(turnAt);
      const lateMs = Date.now() - turnAt;
      await untilOrSkipped(systemClock, turnAt, this.#ending, ended.signal);
      await this.#waitWhile(() => this.#isSilenced);
      await this.#takeTurn();
      if (lateMs > LATE_MS) {
        const message = `the load paused for ${formatDuration(lateMs)}: the next k6 was not ready in time`;
        this.#context.options.emit({ type: 'warning', message });
      }
    }
  }

  /** Starts the next k6 and runs its setup(), as far as a killed orchestrator has not done so. */
  async #getReady(turnAt: number): Promise<void> {
    const segments = this.#segments;
    if (segments.last!.waiting === 'ready') return;
    if (segments.last!.waiting === undefined) await segments.start(this.#next);
    const k6 = segments.k6(segments.last!);
    await k6.initialised(this.#ending);
    await this.#waitWhile(() => this.#isDisturbed() && Date.now() < turnAt - SETUP_AHEAD_MS);
    segments.advance({ waiting: 'in setup' });
    // A run that is cut short waits for setup(), whose writes belong in the history.
    await k6.setUp(this.#signal);
    segments.advance({ waiting: 'ready' });
  }

  #isDisturbed(): boolean {
    const { faults } = this.#context.journal.record;
    return faults.some(({ injectedAt, recoveredAt }) => injectedAt !== undefined && recoveredAt === undefined);
  }

  async #waitWhile(holds: () => boolean): Promise<void> {
    while (holds()) await systemClock.until(Date.now() + POLL_MS, this.#ending);
  }

  /** Lets the k6 that was started last begin its load. */
  async #takeTurn(): Promise<void> {
    const segments = this.#segments;
    let noticeAt: number | undefined;
    const beganAt = await segments.k6(segments.last!).running(this.#signal, () => {
      noticeAt ??= Date.now() + SETUP_NOTICE_MS;
      if (Date.now() < noticeAt) return;
      noticeAt = Number.POSITIVE_INFINITY;
      this.#context.options.emit({ type: 'setup' });
    });
    segments.advance({ waiting: undefined, beganAt });
    this.#current = segments.last!;
    this.#leftMs -= this.#current.durationMs;
  }

  /** Follows a k6 process until it exits, and ends it if the run is cut short. Throws LOAD_FAILED. */
  async #follow(segment: Segment): Promise<void> {
    const { options, onTick } = this.#context;
    const { loaded, cutShort } = options;
    const k6 = this.#segments.k6(segment);
    using _ = cutShort && addAbortListener(cutShort, () => void k6.end());
    const onPoll = async () => {
      // A busy or suspended k6 may have missed the first request.
      if (cutShort?.aborted) return k6.end();
      if (segment !== this.#current) return;
      onTick();
      await this.#noteConnections();
    };
    const durationMsMax = loadTimeMaxMs({ ...loaded.scenario.load, durationMs: segment.durationMs });
    this.#segments.noteEnd(segment, await k6.follow({ signal: this.#signal, durationMsMax, onPoll }));
    await k6.testFailure();
    await this.#segments.keepThresholds(segment);
  }

  async #noteConnections(): Promise<void> {
    const { journal, registry } = this.#context;
    const { load, nodes } = journal.record;
    // A workload speaks only to the bridge, and listing the sockets costs much CPU.
    if (journal.record.scenario.load.workload !== undefined) return;
    const k6 = registry.processes.find(({ name }) => name === 'k6');
    if (k6 === undefined || load!.connectedNodes !== undefined || Date.now() > load!.from + CONNECTED_MS) return;
    const connected = await connectedNodes(k6.pid, nodes);
    if (connected.length > 0) journal.update({ load: { ...journal.record.load!, connectedNodes: connected } });
  }
}
