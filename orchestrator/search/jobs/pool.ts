/**
 * Runs trials side by side, each in a worker process. A trial's addresses, packet filters and mounts belong to the
 * namespaces of its process, and its checkers would delay the faults of another trial in the same process.
 */

import type { ChildProcess } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { GamedayError, recordedError } from '../../model/error.ts';
import { TRIAL_FLAGS, type TrialResult } from '../../model/trial.ts';
import { answerReading } from '../../programs/k6/reading.ts';
import { isInOwn } from '../../programs/namespaces/own.ts';
import { JOB_VARIABLE } from '../../programs/process/ports.ts';
import { startAgain } from '../../run/index.ts';
import type { Refusal, TrialRunner, TrialWishes } from '../context.ts';
import type { Design } from '../design.ts';
import type { SearchHost } from '../trial_runner.ts';
import { FOLDER_VARIABLE, type ToPool, type ToWorker } from './messages.ts';
import { jobsMax, READING_MS, Room } from './room.ts';

/** So many workers for each core start during the first trial, which leaves the CPUs idle. */
const EARLY_WORKERS_PER_CORE = 2;
const EARLY_WORKERS_MAX = 8;

export class TrialPool implements TrialRunner {
  /** The most trials at a time. */
  readonly #jobs: number;
  /** Absent if the user has chosen the number. */
  readonly #room: Room | undefined;
  readonly #own: TrialRunner;
  readonly #host: SearchHost;
  readonly #folder: string;
  readonly #workers: Worker[] = [];
  #isClosed = false;

  /**
   * This process mounts no disk while workers start, so their namespaces hold none that is not theirs.
   * @param jobs undefined for as many as the machine has room for
   * @param own runs the scenarios for the reports
   */
  constructor(jobs: number | undefined, own: TrialRunner, host: SearchHost, folder: string) {
    this.#jobs = jobs ?? jobsMax();
    this.#room = jobs === undefined ? new Room() : undefined;
    this.#own = own;
    this.#host = host;
    this.#folder = folder;
  }

  hasRoom(running: number): boolean {
    return running < this.#jobs && (this.#room?.take(running) ?? true);
  }

  nextLook(): Promise<void> {
    return delay(READING_MS / 2);
  }

  now(): number {
    return this.#own.now();
  }

  async trial(
    design: Design,
    seed: number,
    { signal: own, onChecking, ...wishes }: TrialWishes = {},
  ): Promise<TrialResult | Refusal> {
    const worker = this.#workers.find(({ isBusy }) => !isBusy) ?? this.#addWorker();
    const signal = AbortSignal.any([this.#host.signals.signal, ...(own ? [own] : [])]);
    const startedAt = performance.now();
    const running = worker.run({ type: 'trial', design, seed, wishes }, signal, onChecking);
    if (this.#workers.length === 1) void this.#startEarly();
    const result = await running;
    if (!('refused' in result)) this.#room?.trialTook(performance.now() - startedAt);
    return result;
  }

  /** Starts workers one after the other, so that they do not slow the first trial down. */
  async #startEarly(): Promise<void> {
    const count = Math.min(this.#jobs, EARLY_WORKERS_MAX, EARLY_WORKERS_PER_CORE * availableParallelism());
    while ((await this.#workers.at(-1)!.started) && !this.#isClosed && this.#workers.length < count) this.#addWorker();
  }

  #addWorker(): Worker {
    const job = this.#workers.length + 1;
    if (job > this.#jobs) throw new Error(`more than ${this.#jobs} trials were started at once`);
    this.#workers.push(
      new Worker(this.#host, { [FOLDER_VARIABLE]: this.#folder, [JOB_VARIABLE]: `${job}/${this.#jobs}` }),
    );
    return this.#workers.at(-1)!;
  }

  report(...given: Parameters<TrialRunner['report']>): Promise<string | undefined> {
    return this.#own.report(...given);
  }

  /** Resolves when all workers have ended. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#workers.map((worker) => worker.close()));
  }
}

class Worker {
  isBusy = false;
  readonly #child: ChildProcess;
  #onChecking: (() => void) | undefined;
  readonly #ready = Promise.withResolvers<undefined>();
  /** Resolves with the error for a trial that the worker can no longer answer. */
  readonly #gone = Promise.withResolvers<GamedayError>();
  #answer: PromiseWithResolvers<Extract<ToPool, { type: 'ended' | 'failed' }>> | undefined;

  constructor(host: SearchHost, env: Readonly<Record<string, string>>) {
    const { progress, signals } = host;
    const namespaces = (['network', 'mount'] as const).filter(isInOwn);
    const engine = { ...host, ownCommand: host.ownCommand?.toSpliced(1, 0, ...TRIAL_FLAGS) };
    // In a process group of its own, the worker outlives a SIGKILL to the search's group, and removes its nodes.
    this.#child = startAgain(engine, namespaces, { stdio: ['ignore', 'ignore', 'pipe', 'ipc'], detached: true, env });
    createInterface({ input: this.#child.stderr! }).on('line', (line) => progress.note(line));
    const lose = (how: string) =>
      this.#gone.resolve(
        new GamedayError('ABORTED', `a search worker ${how}: stop what is still running with \`gameday down --all\``),
      );
    this.#child.on('error', ({ message }) => lose(`failed (${message})`));
    this.#child.on('exit', (code, signal) => lose(signal ? `was ended by ${signal}` : `exited with code ${code}`));
    this.#child.on('message', (message: ToPool) => {
      if (message.type === 'ready') this.#ready.resolve(undefined);
      else if (message.type === 'reading') void answerReading(message, signals.signal).then((read) => this.#send(read));
      else if (message.type === 'checking') this.#onChecking?.();
      else this.#answer?.resolve(message);
    });
  }

  /** Resolves with false if the worker has ended before it was ready. */
  get started(): Promise<boolean> {
    return Promise.race([this.#ready.promise.then(() => true), this.#gone.promise.then(() => false)]);
  }

  /** If the signal aborts, it rejects once the trial's nodes are gone. */
  async run(order: ToWorker, signal: AbortSignal, onChecking?: () => void): Promise<TrialResult | Refusal> {
    const cancel = () => this.#send({ type: 'cancel' });
    this.isBusy = true;
    this.#onChecking = onChecking;
    try {
      await this.started;
      signal.throwIfAborted();
      this.#answer = Promise.withResolvers();
      this.#send(order);
      signal.addEventListener('abort', cancel);
      const answer = await Promise.race([this.#answer.promise, this.#gone.promise]);
      if (answer instanceof GamedayError) throw answer;
      if (answer.type === 'ended') return answer.result;
      // Any other error may say that nodes are left.
      if (answer.error.code === 'INTERRUPTED') signal.throwIfAborted();
      throw recordedError(answer.error);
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
