/** The programs that a benchmark runs to their end beside the nodes. */

import { addAbortListener } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { runK6 } from '../../orchestrator/programs/k6/run.ts';
import { Child, type ChildOptions } from '../../orchestrator/programs/process/child.ts';
import { exitText } from '../../orchestrator/programs/process/exit_status.ts';
import type { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';

const STOP_MS = 1000;
const LOG_LINES = 15;

export class Programs {
  /** Ends the benchmark. */
  readonly signal: AbortSignal;
  readonly #k6: string;
  readonly #root: string;
  readonly #registry: ProcessRegistry;

  constructor({ root, signal }: BenchContext, registry: ProcessRegistry, k6: string) {
    this.#k6 = k6;
    this.#root = root;
    this.#registry = registry;
    this.signal = signal;
  }

  /** Runs k6 on a script of `loadtests/`, and rejects unless it passes. */
  async load(script: string, environment: Readonly<Record<string, string>>, logFile: string): Promise<void> {
    const { failure } = await runK6({
      binary: this.#k6,
      script: join(this.#root, 'loadtests', script),
      environment,
      workingDirectory: this.#root,
      summaryFile: `${logFile}.summary.json`,
      logFile,
      registry: this.#registry,
      signal: this.signal,
    });
    if (failure !== undefined) throw new Error(`k6 reports a failed test:\n${logTail(logFile)}`);
  }

  /** Runs another program, and rejects with the end of its log unless it exits with 0. An interruption stops it. */
  async run(options: Omit<ChildOptions, 'workingDirectory'>): Promise<void> {
    this.signal.throwIfAborted();
    const child = await Child.start({ ...options, workingDirectory: this.#root }, this.#registry);
    using _ = addAbortListener(this.signal, () => void child.stop(STOP_MS));
    const status = await child.exited;
    this.signal.throwIfAborted();
    if (status.code !== 0) throw new Error(`${options.name} ${exitText(status)}:\n${logTail(options.logFile)}`);
  }
}

export function logTail(file: string): string {
  return readFileSync(file, 'utf8').trimEnd().split('\n').slice(-LOG_LINES).join('\n');
}
