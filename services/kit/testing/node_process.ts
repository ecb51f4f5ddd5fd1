import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { COMPILE_CACHE } from '../../../basics/program_command.ts';
import { until } from '../../../basics/until.ts';
import type { Readiness } from '../http.ts';

export type Flags = Readonly<Record<string, string | number>>;
export type Variables = Readonly<Record<string, string>>;

/** A real process of a node, on a port that stays the same when it is started again. */
export class NodeProcess {
  readonly url: string;
  readonly #main: string;
  readonly #flags: readonly string[];
  readonly #environment: Variables;
  #child: ChildProcess | undefined;
  #closed: Promise<unknown[]> | undefined;
  stdout = '';
  stderr = '';

  /** Prepares to run the file `main`. The flags must include `port`. */
  constructor(main: string, flags: Flags, environment: Variables = {}) {
    this.url = `http://127.0.0.1:${flags.port}`;
    this.#main = main;
    this.#flags = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    this.#environment = environment;
  }

  start(): this {
    this.stderr = '';
    const child = spawn(process.execPath, ['--no-warnings', this.#main, ...this.#flags], {
      env: { PATH: process.env.PATH, NODE_COMPILE_CACHE: COMPILE_CACHE, ...this.#environment },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    child.stdout.on('data', (piece) => {
      this.stdout += piece;
    });
    child.stderr.on('data', (piece) => {
      this.stderr += piece;
    });
    this.#child = child;
    this.#closed = once(child, 'close');
    return this;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  /** Waits for the end of the process and of its output, and returns its exit code or signal. */
  async exit(): Promise<number | string | null> {
    await this.#closed;
    return this.#child!.exitCode ?? this.#child!.signalCode;
  }

  async kill(signal: NodeJS.Signals = 'SIGKILL'): Promise<number | string | null> {
    this.#child?.kill(signal);
    return this.#child === undefined ? null : this.exit();
  }

  async ready(): Promise<this> {
    const what = () => `readiness of ${this.url} (it said: ${this.stderr})`;
    await until(async () => (await this.readiness())?.ready === true, { everyMs: 25, what });
    return this;
  }

  async readiness(): Promise<Readiness | null> {
    const response = await fetch(`${this.url}/ready`).catch(() => null);
    return response === null ? null : ((await response.json()) as Readiness);
  }

  /** Returns the sum of a metric's series that have this text in their labels. */
  async metric(name: string, labels = ''): Promise<number> {
    const text = await (await fetch(`${this.url}/metrics`)).text();
    const lines = text.split('\n').filter((line) => line.startsWith(name) && line.includes(labels));
    return lines.reduce((sum, line) => sum + Number(line.slice(line.lastIndexOf(' ') + 1)), 0);
  }
}
