/** Child processes: each the leader of a process group of its own, registered, its output in a log file. */

import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, fstatSync, openSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { GamedayError } from '../../model/error.ts';
import type { ExitStatus } from './exit_status.ts';
import { ENDED_AT_ONCE, identify } from './identity.ts';
import { tailOf } from './log_cause.ts';
import { MARK_VARIABLE, withMarkAsLimit } from './mark.ts';
import { ProcessTree, type TreeRoot } from './process_tree.ts';
import type { ProcessRegistry } from './registry.ts';

export interface ChildOptions {
  /** For people: `node 1`. */
  readonly name: string;
  readonly command: string;
  readonly arguments: readonly string[];
  /** On top of the orchestrator's own environment; undefined takes a variable away. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
  /** Appended to. */
  readonly logFile: string;
  /** Its standard input; by default it has none. */
  readonly input?: string;
  /** See `mark.ts`. A marked child stays in the registry when it ends: its descendants may go on. */
  readonly mark?: string;
}

/** The error for a process that could not be created. */
function startError({ name, command, workingDirectory }: ChildOptions, cause: NodeJS.ErrnoException): GamedayError {
  let why = cause.message;
  if (cause.code === 'EACCES') why = `"${command}" is not executable`;
  if (cause.code === 'ENOENT')
    why = existsSync(workingDirectory)
      ? `"${command}" was not found: install it, or correct the command`
      : `the directory ${workingDirectory} does not exist`;
  return new GamedayError('PROCESS_START', `cannot start ${name}: ${why}`, { cause });
}

/** Where in a file the output of a process begins; before it is that of earlier ones. */
interface ChildLog {
  readonly file: string;
  readonly start: number;
}

export class Child {
  readonly name: string;
  readonly pid: number;
  readonly root: TreeRoot;
  /** Resolves once; never rejects. */
  readonly exited: Promise<ExitStatus>;
  readonly #process: ChildProcess;
  readonly #log: ChildLog;
  #status: ExitStatus | undefined;
  #released = false;

  private constructor(
    name: string,
    process: ChildProcess,
    { root, exited, log }: { root: TreeRoot; exited: Promise<ExitStatus>; log: ChildLog },
  ) {
    this.name = name;
    this.pid = root.pid;
    this.root = root;
    this.#process = process;
    this.#log = log;
    this.exited = exited.then((status) => {
      this.#status = status;
      return status;
    });
  }

  /** Resolves when the process exists; rejects when it could not be started. */
  static async start(options: ChildOptions, registry: ProcessRegistry): Promise<Child> {
    const log = openSync(options.logFile, 'a');
    const logStart = fstatSync(log).size;
    try {
      const { mark, workingDirectory } = options;
      const marker = mark === undefined ? {} : { [MARK_VARIABLE]: mark };
      const env = childEnvironment(process.env, { ...options.environment, ...registry.environment(), ...marker });
      const words = [options.command, ...options.arguments];
      const [command, ...rest] =
        mark === undefined ? words : withMarkAsLimit(words, mark, { path: env.PATH, workingDirectory });
      const child = spawn(command!, rest, {
        cwd: workingDirectory,
        // A group of its own: signals reach what it started too, and Ctrl-C in the terminal reaches only the orchestrator.
        detached: true,
        stdio: [options.input === undefined ? 'ignore' : 'pipe', log, log],
        env,
      });
      // A process that ends before it has read its input is noticed by its exit.
      child.stdin?.on('error', () => undefined).end(options.input);
      const exited = new Promise<ExitStatus>((resolve) => {
        child.once('exit', (code, signal) => resolve({ code, signal }));
      });
      await new Promise<void>((resolve, reject) => {
        child.once('spawn', resolve);
        child.once('error', (error) => reject(startError(options, error)));
      });
      const { pid } = child;
      if (pid === undefined) throw new Error(`${options.name} has no process id`);
      const root = { pid, started: identify(pid)?.started ?? ENDED_AT_ONCE, mark };
      try {
        registry.add(options.name, pid, mark);
      } catch (error) {
        // Nobody would find it again.
        new ProcessTree([root]).killNow();
        throw error;
      }
      const started = new Child(options.name, child, { root, exited, log: { file: options.logFile, start: logStart } });
      if (mark === undefined) void exited.then(() => started.#released || registry.remove(pid));
      return started;
    } finally {
      closeSync(log);
    }
  }

  /** Undefined while it runs. */
  get status(): ExitStatus | undefined {
    return this.#status;
  }

  /** The last lines that this process wrote; empty when the file is gone. */
  logTail(lines: number): string {
    return tailOf(this.#log.file, lines, this.#log.start);
  }

  /** The orchestrator may end while the child goes on; the registry keeps it. */
  release(): void {
    this.#released = true;
    this.#process.unref();
  }

  /** To the whole group. A process that is gone is no mistake. */
  signal(signal: NodeJS.Signals): void {
    if (this.#status === undefined) signalGroup(this.pid, signal);
  }

  /** SIGTERM (and SIGCONT, since a stopped process hears nothing else), then SIGKILL after `graceMs`. */
  async stop(graceMs: number): Promise<ExitStatus> {
    this.signal('SIGTERM');
    this.signal('SIGCONT');
    const aborter = new AbortController();
    const late = delay(graceMs, 'late' as const, { signal: aborter.signal }).catch(() => 'late' as const);
    if ((await Promise.race([this.exited, late])) === 'late') this.signal('SIGKILL');
    aborter.abort();
    return this.exited;
  }
}

/** To the process group of that number, or to the process alone when it leads none. One that is gone is no mistake. */
export function signalGroup(pid: number, signal: NodeJS.Signals): void {
  for (const receiver of [-pid, pid]) {
    try {
      process.kill(receiver, signal);
      return;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
}

/** Proxies are for the tools' downloads; what runs here talks to itself over loopback, and k6 to nodes that `added` names. */
function childEnvironment(own: NodeJS.ProcessEnv, added: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const loopback = '127.0.0.1,localhost,::1';
  const noProxy = [own.NO_PROXY ?? own.no_proxy, loopback, added.NO_PROXY].filter(Boolean).join(',');
  return { ...own, ...added, NO_PROXY: noProxy, no_proxy: noProxy };
}
