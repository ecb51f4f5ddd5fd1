/** Runs k6 on one load script and monitors it through its REST API. */

import { writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { CONFIG, FAILED_TEST, REMOTE_WRITE_URL, RESUME, runWords, STATUS } from '../../../tools/k6/interface.ts';
import { GamedayError } from '../../model/error.ts';
import type { Child, ChildOptions } from '../process/child.ts';
import type { ExitStatus } from '../process/exit_status.ts';
import { tailOf } from '../process/log_cause.ts';
import { trustForGo } from '../trust.ts';
import { k6Environment } from './k6_environment.ts';
import { sourceFor } from './source.ts';

export interface LoadOptions {
  /** k6's binary. */
  readonly binary: string;
  /** Absolute path of the script. */
  readonly script: string;
  /** Source of a module that imports the script, and is run in its place. */
  readonly entry?: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly workingDirectory: string;
  readonly summaryFile: string;
  readonly logFile: string;
  /** The file for the script's console output, which is the history of all operations. */
  readonly historyFile: string;
  /** A free port for k6's REST API. */
  readonly apiPort: number;
  readonly spawn: (options: ChildOptions) => Promise<Child>;
  /**
   * Collect garbage once before the load, and after that only at the memory limit: on one core a collection stalls all
   * virtual users for seconds. The load then reuses the memory of the init code. On a virtual machine, touching new
   * memory takes k6 as long as its requests do.
   */
  readonly collectsFirst?: boolean;
  /** k6 runs its init code at once, but setup() and the load only after this. If it rejects, so does `running`. */
  readonly after?: Promise<void> | undefined;
}

export interface LoadProgress {
  /** Operations finished since the start. */
  readonly operations: number;
  /** The number of those that failed; 0 if the script does not count them. */
  readonly failed: number;
}

/** The time allowed for the init code of the script and of all virtual users. */
const INIT_TIMEOUT_MS = 300_000;
const POLL_MS = 25;
/** Without a setup(), k6 runs this soon after it was told to. */
const RESUMED_MS = 2;
const ANSWER_TIMEOUT_MS = 1000;
const COLLECTION_TIMEOUT_MS = 30_000;

/** Whether k6 ran the load and reported a failed test. Throws LOAD_FAILED if k6 itself failed. */
export function reportsFailedTest(status: ExitStatus, logTail: string): boolean {
  if (status.code === 0) return false;
  if (status.code === FAILED_TEST.threshold || status.code === FAILED_TEST.marked) return true;
  const how = status.signal ? `was ended by ${status.signal}` : `exited with code ${status.code}`;
  throw new GamedayError('LOAD_FAILED', `k6 ${how}; the end of its log:\n${logTail}`);
}

type K6Process = Pick<Child, 'status' | 'exited' | 'signal' | 'stop'>;
type StartOptions = Pick<LoadOptions, 'collectsFirst' | 'after'>;

export class K6 {
  readonly #child: K6Process;
  readonly #api: string;
  readonly #logFile: string;
  readonly #start: StartOptions;

  constructor(child: K6Process, apiPort: number, logFile: string, start: StartOptions) {
    this.#start = start;
    this.#child = child;
    this.#api = `http://127.0.0.1:${apiPort}`;
    this.#logFile = logFile;
  }

  static async start(options: LoadOptions): Promise<K6> {
    const { entry, script, environment, logFile, binary, spawn } = options;
    const directory = dirname(options.summaryFile);
    const configFile = join(directory, 'k6-config.json');
    writeFileSync(configFile, CONFIG);
    // k6 looks for protocol files beside its script, or in the working directory if the script comes from stdin.
    const workingDirectory = entry === undefined ? options.workingDirectory : dirname(script);
    const source = await sourceFor({ binary, script, entry, environment, workingDirectory, configFile });
    const words = runWords({
      ...options,
      configFile,
      writesRemotely: REMOTE_WRITE_URL in environment,
      isPaused: Boolean(options.collectsFirst || options.after),
      isProfiled: options.collectsFirst === true,
    });
    const shell = options.collectsFirst ? { ...process.env, GOGC: process.env.GOGC || 'off' } : process.env;
    const child = await spawn({
      name: 'k6',
      command: binary,
      arguments: [...words, source.word],
      environment: { ...trustForGo(shell, () => directory), ...k6Environment(shell, environment), ...source.variables },
      workingDirectory,
      input: source.input,
      logFile,
    });
    return new K6(child, options.apiPort, logFile, options);
  }

  /**
   * Resolves with the time (epoch ms) at which iterations began. Rejects with LOAD_FAILED if k6 ends first.
   * @param onSetup called whenever k6 is seen in the script's setup()
   */
  async running(signal: AbortSignal, onSetup?: () => void): Promise<number> {
    let deadline = performance.now() + INIT_TIMEOUT_MS;
    for (;;) {
      signal.throwIfAborted();
      if (this.#child.status) {
        reportsFailedTest(this.#child.status, this.logTail());
        throw new GamedayError(
          'LOAD_FAILED',
          'k6 ended at once: the script has no load. Let it export `options` with what `loadOptions` returns, as loadtests/README.md shows',
        );
      }
      const status = await this.#status();
      if (status !== undefined && status >= STATUS.running) return Date.now();
      const hasResumed = status === STATUS.pausedBeforeRun && (await this.#resume());
      if (status === STATUS.setup) onSetup?.();
      if (status === STATUS.setup || hasResumed) deadline = performance.now() + INIT_TIMEOUT_MS;
      if (performance.now() > deadline) {
        throw new GamedayError(
          'LOAD_FAILED',
          `k6 has not initialised the script after ${INIT_TIMEOUT_MS / 60_000} minutes: move slow work from its top level into setup(). The end of its log:\n${this.logTail()}`,
        );
      }
      await delay(hasResumed ? RESUMED_MS : POLL_MS);
    }
  }

  /** Waits until k6 is running or has ended. A k6 whose orchestrator was killed may still be waiting to be started. */
  async runningOrEnded(signal: AbortSignal): Promise<void> {
    const over = new AbortController();
    try {
      await Promise.race([this.running(AbortSignal.any([signal, over.signal])), this.exited]);
    } finally {
      over.abort();
    }
  }

  async isInTeardown(): Promise<boolean> {
    return (await this.#status()) === STATUS.teardown;
  }

  get exited(): Promise<ExitStatus> {
    return this.#child.exited;
  }

  /** The operation counts so far; undefined if k6 does not answer, as when it has ended. */
  async progress(): Promise<LoadProgress | undefined> {
    const [iterations, operations = 0] = await Promise.all([this.#count('iterations'), this.#count('operations')]);
    // Successes are asked for last. Otherwise an operation that ends between the two answers would look failed.
    const succeeded = (await this.#count('operations_succeeded')) ?? operations;
    if (iterations === undefined) return undefined;
    return { operations: iterations, failed: Math.max(0, operations - succeeded) };
  }

  async #count(metric: string): Promise<number | undefined> {
    const answer = (await this.#ask(`/v1/metrics/${metric}`)) as
      | { data?: { attributes?: { sample?: { count?: number } } } }
      | undefined;
    return answer?.data?.attributes?.sample?.count;
  }

  /**
   * Stops k6 until the returned function is called. Iterations that were due in the meantime then start all at once.
   */
  pause(): () => Promise<void> {
    this.#child.signal('SIGSTOP');
    return async () => this.#child.signal('SIGCONT');
  }

  /** SIGTERM lets k6 write its summary; SIGKILL follows after `graceMs`. */
  async stop(graceMs: number): Promise<ExitStatus> {
    return this.#child.stop(graceMs);
  }

  logTail(): string {
    return tailOf(this.#logFile, 15);
  }

  async #status(): Promise<number | undefined> {
    const answer = (await this.#ask('/v1/status')) as { data?: { attributes?: { status?: number } } } | undefined;
    return answer?.data?.attributes?.status;
  }

  /** @returns whether k6 has answered */
  async #resume(): Promise<boolean> {
    // Requesting this heap profile makes Go collect garbage.
    if (this.#start.collectsFirst) await this.#ask('/debug/pprof/heap?gc=1', { timeout: COLLECTION_TIMEOUT_MS });
    await this.#start.after;
    return (await this.#ask('/v1/status', { method: 'PATCH', body: RESUME })) !== undefined;
  }

  /** Calls the REST API; undefined if there is no JSON response. */
  async #ask(path: string, { method = 'GET', body: sent = '', timeout = ANSWER_TIMEOUT_MS } = {}): Promise<unknown> {
    return new Promise((resolve) => {
      const asked = request(this.#api + path, { method, agent: false, timeout }, (response) => {
        let body = '';
        response.setEncoding('utf8');
        response.on('data', (part: string) => {
          body += part;
        });
        response.once('end', () => resolve(parsed(body)));
        response.once('error', () => resolve(undefined));
      });
      asked.once('timeout', () => asked.destroy());
      asked.once('error', () => resolve(undefined));
      asked.end(sent);
    });
  }
}

function parsed(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}
