/** Runs k6 on one load script and follows it by its REST API. */

import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { GamedayError } from '../../model/error.ts';
import type { Child, ChildOptions } from '../process/child.ts';
import type { ExitStatus } from '../process/exit_status.ts';
import { k6Environment } from './k6_environment.ts';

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
  /** Where the script's console goes: the history of all operations. */
  readonly historyFile: string;
  /** A free port for its REST API. */
  readonly apiPort: number;
  readonly spawn: (options: ChildOptions) => Promise<Child>;
  /**
   * Collects garbage once before the load, and then only at the limit of memory: on one core a collection holds up all users for seconds.
   * The load reuses the memory of the init code. On a virtual machine, touching new memory takes k6 as long as its requests do.
   */
  readonly collectsFirst?: boolean;
}

export interface LoadProgress {
  /** Operations finished since the start. */
  readonly operations: number;
  /** Of these; 0 where the script does not count them. */
  readonly failed: number;
}

/** From k6's `errext/exitcodes`: the load ran, and a threshold or the script itself (`exec.test.fail()`) found the system wanting. */
const FOUND_WANTING = new Set([99, 110]);
/** Names the Prometheus that receives what k6 measures; without it k6 has its summary only. */
const REMOTE_WRITE_URL = 'K6_PROMETHEUS_RW_SERVER_URL';
/** k6's own choice, with the count: a threshold on a metric without samples is met, and the other numbers are 0 then. */
const SUMMARY_STATISTICS = ['count', 'avg', 'min', 'med', 'max', 'p(90)', 'p(95)', 'p(99)'];
/** k6's execution status. It limits setup() and teardown() itself, by the options `setupTimeout` and `teardownTimeout`. */
const STATUS = { pausedBeforeRun: 4, setup: 6, running: 7, teardown: 8 } as const;
/** For the init code of the script and of all virtual users. */
const INIT_TIMEOUT_MS = 300_000;
const POLL_MS = 25;
const ANSWER_TIMEOUT_MS = 1000;
const COLLECTION_TIMEOUT_MS = 30_000;

/** True when k6 did its work and found the system wanting; false when it found nothing; throws `LOAD_FAILED` otherwise. */
export function foundWanting(status: ExitStatus, logTail: string): boolean {
  if (status.code === 0) return false;
  if (status.code !== null && FOUND_WANTING.has(status.code)) return true;
  const how = status.signal ? `was ended by ${status.signal}` : `exited with code ${status.code}`;
  throw new GamedayError('LOAD_FAILED', `k6 ${how}; the end of its log:\n${logTail}`);
}

type K6Process = Pick<Child, 'status' | 'exited' | 'signal' | 'stop'>;

export class K6 {
  readonly #child: K6Process;
  readonly #api: string;
  readonly #logFile: string;

  constructor(child: K6Process, apiPort: number, logFile: string) {
    this.#child = child;
    this.#api = `http://127.0.0.1:${apiPort}`;
    this.#logFile = logFile;
  }

  static async start(options: LoadOptions): Promise<K6> {
    const address = `127.0.0.1:${options.apiPort}`;
    // In place of the user's own configuration of k6, which may have thresholds turned off. What the script says goes before it.
    const configFile = join(dirname(options.summaryFile), 'k6-config.json');
    writeFileSync(configFile, `${JSON.stringify({ summaryTrendStats: SUMMARY_STATISTICS })}\n`);
    const words = [
      ...['run', '--quiet', '--no-color', '--no-usage-report', '--address', address, '--config', configFile],
      ...(REMOTE_WRITE_URL in options.environment ? ['--out', 'experimental-prometheus-rw'] : []),
      ...['--summary-export', options.summaryFile],
      ...(options.collectsFirst ? ['--paused', '--profiling-enabled'] : []),
      // Raw, since the console would otherwise be wrapped in k6's log lines; k6's own log loses its levels by that.
      ...['--console-output', options.historyFile, '--log-format', 'raw'],
      options.entry === undefined ? options.script : '-',
    ];
    const { environment, workingDirectory, logFile, binary, spawn } = options;
    const shell = options.collectsFirst ? { ...process.env, GOGC: process.env.GOGC || 'off' } : process.env;
    const child = await spawn({
      name: 'k6',
      command: binary,
      arguments: words,
      environment: k6Environment(shell, environment),
      // k6 looks for protocol files beside the script that it runs, or in this directory if it reads the script from its input.
      workingDirectory: options.entry === undefined ? workingDirectory : realpathSync(dirname(options.script)),
      input: options.entry,
      logFile,
    });
    return new K6(child, options.apiPort, logFile);
  }

  /**
   * Resolves with the time (epoch ms) at which iterations began; rejects with `LOAD_FAILED` when k6 ends before.
   * @param onSetup called whenever k6 is seen in the script's setup()
   */
  async running(signal: AbortSignal, onSetup?: () => void): Promise<number> {
    let deadline = performance.now() + INIT_TIMEOUT_MS;
    for (;;) {
      signal.throwIfAborted();
      if (this.#child.status) {
        foundWanting(this.#child.status, this.logTail());
        throw new GamedayError(
          'LOAD_FAILED',
          'k6 ended at once: the script has no load. Let it export `options` with what `loadOptions` returns, as loadtests/README.md shows',
        );
      }
      const status = await this.#status();
      if (status !== undefined && status >= STATUS.running) return Date.now();
      if (status === STATUS.pausedBeforeRun) await this.#collectAndStart();
      if (status === STATUS.setup) {
        deadline = performance.now() + INIT_TIMEOUT_MS;
        onSetup?.();
      }
      if (performance.now() > deadline) {
        throw new GamedayError(
          'LOAD_FAILED',
          `k6 has not initialised the script after ${INIT_TIMEOUT_MS / 60_000} minutes: move slow work from its top level into setup(). The end of its log:\n${this.logTail()}`,
        );
      }
      await delay(POLL_MS);
    }
  }

  /** For a k6 whose orchestrator was killed: it may still wait to be started. */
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

  /** Undefined when k6 does not answer, as when it has ended. */
  async progress(): Promise<LoadProgress | undefined> {
    const [iterations, operations = 0, succeeded = operations] = await Promise.all(
      ['iterations', 'operations', 'operations_succeeded'].map((metric) => this.#count(metric)),
    );
    return iterations === undefined ? undefined : { operations: iterations, failed: operations - succeeded };
  }

  async #count(metric: string): Promise<number | undefined> {
    const answer = (await this.#ask(`/v1/metrics/${metric}`)) as
      | { data?: { attributes?: { sample?: { count?: number } } } }
      | undefined;
    return answer?.data?.attributes?.sample?.count;
  }

  /** Lets it stand still until the returned function is called. What should have begun meanwhile begins then, all at once. */
  pause(): () => Promise<void> {
    this.#child.signal('SIGSTOP');
    return async () => this.#child.signal('SIGCONT');
  }

  /** SIGTERM lets k6 write its summary; SIGKILL follows after `graceMs`. */
  async stop(graceMs: number): Promise<ExitStatus> {
    return this.#child.stop(graceMs);
  }

  logTail(): string {
    return readFileSync(this.#logFile, 'utf8').trimEnd().split('\n').slice(-15).join('\n');
  }

  async #status(): Promise<number | undefined> {
    const answer = (await this.#ask('/v1/status')) as { data?: { attributes?: { status?: number } } } | undefined;
    return answer?.data?.attributes?.status;
  }

  async #collectAndStart(): Promise<void> {
    // Go collects before it makes this profile.
    await this.#ask('/debug/pprof/heap?gc=1', { timeout: COLLECTION_TIMEOUT_MS });
    const body = JSON.stringify({ data: { type: 'status', id: 'default', attributes: { paused: false } } });
    await this.#ask('/v1/status', { method: 'PATCH', body });
  }

  /** Undefined when there is no answer in JSON. */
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
