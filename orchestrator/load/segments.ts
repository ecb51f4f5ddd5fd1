/** Starts the k6 processes of a load, and records how each one ends. `chain.ts` decides when. */

import { appendFile, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Spike } from '../../loadtests/lib/levels.ts';
import { plannedOperations } from '../../loadtests/profiles.ts';
import type { KilledRun } from '../context/resume_state.ts';
import { toolPaths } from '../inputs/manifest/systems.ts';
import { RUN_FILES } from '../model/record.ts';
import { historyFile, k6Name, loadFiles, type Segment } from '../model/segment.ts';
import type { ScriptChanges } from '../programs/k6/entry.ts';
import { type LoadEnvironmentOptions, loadEnvironment, loadInput } from '../programs/k6/environment.ts';
import { K6 } from '../programs/k6/k6.ts';
import type { ExitStatus } from '../programs/process/exit_status.ts';
import type { LoadContext } from './context.ts';
import { LoadFiles } from './files.ts';
import { k6Options } from './k6_options.ts';
import { samplesFile } from './recorder.ts';
import { keepThresholdSamples } from './threshold_samples.ts';

/** The delay before the next segment's files are prepared. Nodes need the CPU while their code warms up. */
const PREPARE_DELAY_MS = 30_000;
/** The time in which a k6 that made no load may mark its series as ended. */
const DISCARD_MS = 2000;

/** The time that one k6 process covers, on the load's clock. */
export interface PartOfLoad {
  readonly pastMs: number;
  readonly durationMs: number;
}

export class Segments {
  readonly #context: LoadContext;
  readonly #files: LoadFiles;
  /** The last segment, and the earlier ones whose end is not recorded yet, by number. */
  readonly #open = new Map<number, Segment>();
  readonly #processes = new Map<number, K6>();
  /** When each process was started. */
  readonly #starts: number[];
  /** What setup() has returned in a step before the load. The first process then does not call it again. */
  prepared: ScriptChanges['prepared'];

  constructor(context: LoadContext) {
    const { options, journal, tools } = context;
    const { loaded, seed, signal } = options;
    this.#context = context;
    this.#starts = [...(journal.record.load?.segmentStarts ?? [journal.record.startedAt])];
    this.#files = new LoadFiles(loaded.manifest, {
      script: loaded.scenario.load.script,
      seed,
      signal,
      directory: this.#path(RUN_FILES.load),
      tools: toolPaths(loaded.manifest, tools),
    });
  }

  get open(): Segment[] {
    return [...this.#open.values()];
  }

  /** The segment that was started last. */
  get last(): Segment | undefined {
    return this.open.at(-1);
  }

  /** The processes of the open segments. */
  get processes(): K6[] {
    return this.open.flatMap(({ number }) => this.#processes.get(number) ?? []);
  }

  k6({ number }: Segment): K6 {
    return this.#processes.get(number)!;
  }

  adopt(killedRun: KilledRun): void {
    const { segment, earlierSegments = [] } = killedRun.state;
    for (const each of [...earlierSegments, segment]) {
      this.#open.set(each.number, each);
      this.#processes.set(each.number, killedRun.k6(each));
    }
  }

  /** Notes how far the last segment has come. */
  advance(change: Pick<Segment, 'waiting' | 'beganAt'>): void {
    this.#keep({ ...this.last!, ...change });
  }

  /** Lets the manifest prepare the files of the next segment in the background. */
  prepareFiles(part: PartOfLoad): void {
    const input = this.#nextInput(part);
    const delayMs = Math.min(PREPARE_DELAY_MS, this.last!.durationMs / 4);
    this.#files.prepare(input.segment, plannedOperations(loadInput(input)), delayMs);
  }

  /** Cancels the preparation of files. */
  close(): void {
    this.#files.close();
  }

  /** Starts the next process. All but the first wait for their turn. */
  async start(part: PartOfLoad): Promise<void> {
    const { journal } = this.#context;
    const { durationMs } = part;
    const input = this.#nextInput(part);
    const { segment: number, scenario } = input;
    const operations = scenario.load.profile !== 'script' ? plannedOperations(loadInput(input)) : 0;
    const variables = { ...(await this.#files.take(number, operations)), ...loadEnvironment(input) };
    const planned = (this.last?.planned ?? 0) + operations;
    const waiting = number > 0 ? 'starting' : undefined;
    // A resumed load gets a second process even without `segment`.
    const isTagged = number > 0 || scenario.load.segmentMs !== undefined;
    if (number > 0) {
      this.#starts[number] = Date.now();
      journal.update({ load: { ...journal.record.load!, segmentStarts: [...this.#starts] } });
    }
    const k6 = await K6.start({
      ...k6Options(this.#context, scenario.load, variables, {
        segment: isTagged ? String(number) : undefined,
        prepared: number === 0 ? this.prepared : undefined,
      }),
      name: k6Name(number),
      setsUpAhead: waiting !== undefined,
      onApiPort: (apiPort) => this.#keep({ number, apiPort, durationMs, planned, waiting }),
      summaryFile: this.#path(loadFiles(number).summaryPath),
      logFile: this.#path(loadFiles(number).logPath),
      historyFile: this.#path(historyFile(number)),
    });
    this.#processes.set(number, k6);
  }

  /** Records the end of a process. One that waits for its last answers may end after the next. */
  noteEnd({ number, planned }: Segment, { code }: ExitStatus): void {
    const { journal } = this.#context;
    const before = journal.record.load!;
    // The highest exit code stays, so that one segment with a crossed threshold fails the run.
    const exitCode = code === null ? before.exitCode : Math.max(code, before.exitCode ?? 0);
    const to = Date.now();
    const length = Math.max(number + 1, before.segmentEnds?.length ?? 0);
    const segmentEnds = Array.from({ length }, (_, each) => before.segmentEnds?.[each] ?? to).with(number, to);
    const latest = number === length - 1 && { ...loadFiles(number), planned };
    journal.update({ load: { ...before, ...latest, to, segmentEnds, exitCode } });
    if (number !== this.last!.number) this.#open.delete(number);
  }

  /** Keeps what the verdict needs of the samples of a process that has ended, if k6 has not judged its thresholds. */
  async keepThresholds({ number }: Segment): Promise<void> {
    const { endsAtRecovery, capacity, own } = this.#context.options.loaded.scenario.load;
    if (endsAtRecovery && capacity === undefined)
      await keepThresholdSamples(this.#path(samplesFile(number)), this.#path(RUN_FILES.thresholds), own?.thresholds);
  }

  /** Removes a process whose turn never came. What its setup() wrote goes into the history before it, for the checkers. */
  async discardWaiting(): Promise<void> {
    const { number, waiting } = this.last!;
    if (waiting === undefined) return;
    await this.#processes.get(number)?.stop(DISCARD_MS);
    const history = await readFile(this.#path(historyFile(number)), 'utf8').catch(() => '');
    await appendFile(this.#path(historyFile(number - 1)), history.replace(/^\{"header":.*\n/m, ''));
    const { summaryPath, logPath } = loadFiles(number);
    for (const file of [historyFile(number), summaryPath, logPath]) await rm(this.#path(file), { force: true });
  }

  #keep(segment: Segment): void {
    this.#open.set(segment.number, segment);
    this.#context.onSegment();
  }

  #nextInput({ pastMs, durationMs }: PartOfLoad): LoadEnvironmentOptions {
    const { options, journal, targets, membersUrl, prometheusUrl } = this.#context;
    const { loaded, seed, traceShare, cutShort } = options;
    const segment = (this.last?.number ?? -1) + 1;
    const { ratePerSecond, sendTo, own: measured } = journal.record.scenario.load;
    const { load } = loaded.scenario;
    const own = load.own?.parts ? measured : load.own;
    const [idle, spikes] = [load.idle && from(load.idle, pastMs), load.spikes && from(load.spikes, pastMs)];
    const scenario = { ...loaded.scenario, load: { ...load, durationMs, ratePerSecond, sendTo, idle, spikes, own } };
    const mayBeStopped = cutShort !== undefined || load.endsEarly === true;
    const runId = journal.directory.id;
    return { runId, segment, seed, targets, membersUrl, scenario, prometheusUrl, traceShare, mayBeStopped };
  }

  #path(file: string): string {
    return join(this.#context.journal.directory.path, file);
  }
}

/** Returns the times that are left after `pastMs` of the load, counted from then. */
function from<Time extends Pick<Spike, 'atMs' | 'forMs'>>(all: readonly Time[], pastMs: number): Time[] {
  return all
    .map((time) => {
      const atMs = time.atMs - pastMs;
      return { ...time, atMs: Math.max(0, atMs), forMs: time.forMs + Math.min(0, atMs) };
    })
    .filter(({ forMs }) => forMs > 0);
}
