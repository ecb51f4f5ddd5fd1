/**
 * Runs trials side by side, each in a worker process. A trial's addresses, packet filters and mounts belong to the
 * namespaces of its process, and its checkers would delay the faults of another trial in the same process.
 */

import type { ChildProcess } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { createInterface } from 'node:readline';
import type { SystemManifest } from '../../../api/system.ts';
import { type Deferred, deferred } from '../../../basics/deferred.ts';
import { memoryLimitBytes } from '../../../basics/memory_limit.ts';
import { GamedayError, recordedError } from '../../model/error.ts';
import type { TrialResult } from '../../model/trial.ts';
import { answerReading } from '../../programs/k6/reading.ts';
import { isInOwn } from '../../programs/namespaces/own.ts';
import { JOB_VARIABLE } from '../../programs/process/ports.ts';
import { startAgain } from '../../run/index.ts';
import type { Refusal, TrialRunner, TrialWishes } from '../context.ts';
import type { Design } from '../design.ts';
import type { SearchHost } from '../trial_runner.ts';
import { FOLDER_VARIABLE, type ToPool, type ToWorker } from './messages.ts';

/** What a trial of three nodes needs, with its load and its checkers. */
const CORES_EACH = 3;
const BYTES_EACH = 2 * 2 ** 30;
const DEFAULT_JOBS_MAX = 8;

/** A Compose project gets one job, because nothing says how large it is. */
export function defaultJobs(
  { start }: Pick<SystemManifest, 'start'>,
  cores = availableParallelism(),
  bytes = memoryLimitBytes(),
): number {
  if (start === undefined) return 1;
  return Math.max(1, Math.floor(Math.min(cores / CORES_EACH, bytes / BYTES_EACH, DEFAULT_JOBS_MAX)));
}

export class TrialPool implements TrialRunner {
  readonly jobs: number;
  readonly #own: TrialRunner;
  readonly #signal: AbortSignal;
  readonly #workers: readonly Worker[];

  /**
   * Starts the workers. This process has no disk mounted now, so their namespaces hold none that is not theirs.
   * @param own runs the scenarios for the reports
   */
  constructor(jobs: number, own: TrialRunner, host: SearchHost, folder: string) {
    this.jobs = jobs;
    this.#own = own;
    this.#signal = host.signals.signal;
    this.#workers = Array.from(
      { length: jobs },
      (_, place) => new Worker(host, { [FOLDER_VARIABLE]: folder, [JOB_VARIABLE]: `${place + 1}/${jobs}` }),
    );
  }

  now(): number {
    return this.#own.now();
  }

  async trial(
    design: Design,
    seed: number,
    { signal: own, ...wishes }: TrialWishes = {},
  ): Promise<TrialResult | Refusal> {
    const worker = this.#workers.find(({ isBusy }) => !isBusy);
    if (worker === undefined) throw new Error(`more than ${this.jobs} trials were started at once`);
    const signal = AbortSignal.any([this.#signal, ...(own ? [own] : [])]);
    return worker.run({ type: 'trial', design, seed, wishes }, signal);
  }

  report(...given: Parameters<TrialRunner['report']>): Promise<string | undefined> {
    return this.#own.report(...given);
  }

  /** Resolves when all workers have ended. */
  async close(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.close()));
  }
}

class Worker {
  isBusy = false;
  readonly #child: ChildProcess;
  readonly #ready = deferred<undefined>();
  /** Resolves with the error for a trial that the worker can no longer answer. */
  readonly #gone = deferred<GamedayError>();
  #answer: Deferred<Extract<ToPool, { type: 'ended' | 'failed' }>> | undefined;

  constructor(host: SearchHost, env: Readonly<Record<string, string>>) {
    const { progress, signals } = host;
    const namespaces = (['network', 'mount'] as const).filter(isInOwn);
    // In a process group of its own, the worker outlives a SIGKILL to the search's group, and removes its nodes.
    this.#child = startAgain(host, namespaces, { stdio: ['ignore', 'ignore', 'pipe', 'ipc'], detached: true, env });
    createInterface({ input: this.#child.stderr! }).on('line', (line) => progress.note(line));
    const lose = (how: string) =>
      this.#gone.resolve(
        new GamedayError(
          'ABORTED',
          `a process of --jobs ${how}: stop what is still running with \`gameday down --all\``,
        ),
      );
    this.#child.on('error', ({ message }) => lose(`failed (${message})`));
    this.#child.on('exit', (code, signal) => lose(signal ? `was ended by ${signal}` : `exited with code ${code}`));
    this.#child.on('message', (message: ToPool) => {
      if (message.type === 'ready') this.#ready.resolve(undefined);
      else if (message.type === 'reading') void answerReading(message, signals.signal).then((read) => this.#send(read));
      else this.#answer?.resolve(message);
    });
  }

  /** If the signal aborts, it rejects once the trial's nodes are gone. */
  async run(order: ToWorker, signal: AbortSignal): Promise<TrialResult | Refusal> {
    const cancel = () => this.#send({ type: 'cancel' });
    this.isBusy = true;
    try {
      await Promise.race([this.#ready.promise, this.#gone.promise]);
      signal.throwIfAborted();
      this.#answer = deferred();
      this.#send(order);
      signal.addEventListener('abort', cancel);
      const answer = await Promise.race([this.#answer.promise, this.#gone.promise]);
      if (!(answer instanceof GamedayError) && answer.type === 'ended') return answer.result;
      signal.throwIfAborted();
      throw answer instanceof GamedayError ? answer : recordedError(answer.error);
    } finally {
      signal.removeEventListener('abort', cancel);
      this.isBusy = false;
    }
  }

  async close(): Promise<void> {
    if (this.#child.connected) this.#child.disconnect();
    await this.#gone.promise;
  }

  /** A message to a worker that has ended is dropped. */
  #send(message: ToWorker): void {
    this.#child.send(message, () => {});
  }
}
