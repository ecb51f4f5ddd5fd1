/**
 * Handles SIGINT, SIGTERM and SIGHUP. The first signal asks the command to end in order. A second signal, a timeout or a crash
 * kills its children and exits, so they outlive this process only after a SIGKILL. A run under load takes one Ctrl-C before
 * all that, to end with a verdict.
 */

import { join } from 'node:path';
import { INTERRUPTIONS, type InterruptionSignal, interruption } from '../../model/error.ts';
import { EXIT } from '../../model/exit_code.ts';
import { RUN_FILES } from '../../model/record.ts';
import { ProcessTree } from '../../programs/process/process_tree.ts';
import { readRegistry } from '../../programs/process/registry.ts';

/** The id of the parent process with which this process must end. Set by `scale` and `runInNamespaces`. */
export const LAUNCHER_VARIABLE = 'GAMEDAY_LAUNCHER';

/** An interrupted run ends within seven seconds, whatever hangs. */
const SHUTDOWN_MS_MAX = 6500;
/** Signals within this time count as one: supervisors signal a whole group, and npm and the launcher forward what they get. */
const DUPLICATE_MS = 500;
/** How often this process checks that its launcher is alive. */
const LAUNCHER_CHECK_MS = 500;

export class SignalWatch {
  readonly #controller = new AbortController();
  readonly #onForce: (message: string) => void;
  #runDirectory: string | undefined;
  /** When the last signal came that was not a duplicate. */
  #lastAt = Number.NEGATIVE_INFINITY;
  #onCtrlC: (() => void) | undefined;
  #passOn: ((signal: InterruptionSignal) => void) | undefined;

  constructor(onForce: (message: string) => void) {
    this.#onForce = onForce;
    for (const signal of INTERRUPTIONS) process.on(signal, () => this.#received(signal));
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Sets the run whose processes are killed on a forced exit. */
  watch(runDirectory: string): void {
    this.#runDirectory = runDirectory;
  }

  /**
   * Hands the first Ctrl-C to `listener`. It then aborts `signal` only when the result is disposed of, so that the run can be
   * judged and no further one starts.
   */
  takeCtrlC(listener: () => void): Disposable {
    let isTaken = false;
    this.#onCtrlC = () => {
      isTaken = true;
      this.#onCtrlC = undefined;
      listener();
    };
    return {
      [Symbol.dispose]: () => {
        this.#onCtrlC = undefined;
        if (isTaken) this.#controller.abort(interruption('SIGINT'));
      },
    };
  }

  /** Treats the death of the launcher as SIGTERM, since the caller knows only the launcher's process. */
  followLauncher(pid: number): void {
    const timer = setInterval(() => {
      if (process.ppid === pid) return;
      clearInterval(timer);
      this.#received('SIGTERM');
    }, LAUNCHER_CHECK_MS);
    timer.unref();
  }

  /**
   * Forwards signals to another process until `ended` settles. That process decides whether to end in order or by
   * force.
   */
  passOn<T>(send: (signal: InterruptionSignal) => void, ended: Promise<T>): Promise<T> {
    this.#passOn = send;
    return ended.finally(() => {
      this.#passOn = undefined;
    });
  }

  /** Kills the run's processes at once, before a crash or a forced exit. */
  endChildren(): void {
    const registry = this.#runDirectory && readRegistry(join(this.#runDirectory, RUN_FILES.processes));
    if (registry) new ProcessTree(registry.processes).killNow();
  }

  #received(signal: InterruptionSignal): void {
    if (this.#passOn !== undefined) {
      this.#passOn(signal);
      this.#controller.abort(interruption(signal));
      return;
    }
    const isDuplicate = performance.now() - this.#lastAt <= DUPLICATE_MS;
    if (this.signal.aborted) {
      if (!isDuplicate) this.#force(signal, 'a second signal');
      return;
    }
    if (signal === 'SIGINT' && isDuplicate) return;
    this.#lastAt = performance.now();
    if (signal === 'SIGINT' && this.#onCtrlC !== undefined) {
      this.#onCtrlC();
      return;
    }
    this.#controller.abort(interruption(signal));
    setTimeout(() => this.#force(signal, `not finished after ${SHUTDOWN_MS_MAX / 1000} s`), SHUTDOWN_MS_MAX).unref();
  }

  #force(signal: InterruptionSignal, why: string): never {
    this.endChildren();
    this.#onForce(`stopped by force (${why}): stop what is still running with \`gameday down --all\``);
    process.exit(EXIT[signal]);
  }
}
