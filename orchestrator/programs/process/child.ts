/** Starts child processes. Each leads its own process group, is registered, and writes its output to a log file. */

import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, fstatSync, openSync } from 'node:fs';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { GamedayError } from '../../model/error.ts';
import type { ExitStatus } from './exit_status.ts';
import { tailOf } from './log_cause.ts';
import { MARK_VARIABLE, withMarkAsLimit } from './mark.ts';
import { ENDED_AT_ONCE, identify, ProcessTree, type TreeRoot } from './process_tree.ts';
import type { ProcessRegistry } from './registry.ts';

export interface ChildOptions {
  /** The name in messages, such as `node 1`. */
  readonly name: string;
  readonly command: string;
  readonly arguments: readonly string[];
  /** Variables added to the orchestrator's environment; an undefined value removes one. */
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
  /** The file to which the output is appended. */
  readonly logFile: string;
  /** The text for its standard input; by default it has none. */
  readonly input?: string | Uint8Array | Readable;
  /** See `mark.ts`. A marked child stays in the registry when it ends, since its descendants may still run. */
  readonly mark?: string;
}

/** Returns the error for a process that could not be created. */
function startError({ name, command, workingDirectory }: ChildOptions, cause: NodeJS.ErrnoException): GamedayError {
  let why = cause.message;
  if (cause.code === 'EACCES') why = `"${command}" is not executable`;
  if (cause.code === 'ENOENT')
    why = existsSync(workingDirectory)
      ? `"${command}" was not found: install it, or correct the command`
      : `the directory ${workingDirectory} does not exist`;
  return new GamedayError('PROCESS_START', `cannot start ${name}: ${why}`, { cause });
}

/** A log file, and the offset at which this process's output begins after that of earlier processes. */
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
        // In its own group, signals also reach its children, and Ctrl-C in the terminal reaches only the orchestrator.
        detached: true,
        stdio: [options.input === undefined ? 'ignore' : 'pipe', log, log],
        env,
      });
      // A process that ends before it has read its input is noticed by its exit.
      child.stdin?.on('error', () => undefined);
      if (options.input instanceof Readable) options.input.pipe(child.stdin!);
      else child.stdin?.end(options.input);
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
        // An unregistered process could never be found again.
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

  /** The exit status; undefined while the process runs. */
  get status(): ExitStatus | undefined {
    return this.#status;
  }

  /** Returns the last lines that this process wrote, or an empty result when the file is gone. */
  logTail(lines: number): string {
    return tailOf(this.#log.file, lines, this.#log.start);
  }

  /** Lets the orchestrator exit while the child keeps running. The child stays in the registry. */
  release(): void {
    this.#released = true;
    this.#process.unref();
  }

  /** Signals the whole process group. Does nothing if the process has ended. */
  signal(signal: NodeJS.Signals): void {
    if (this.#status === undefined) signalGroup(this.pid, signal);
  }

  /** Sends SIGTERM, and SIGCONT so that a stopped process handles it, then SIGKILL after `graceMs`. */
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

/** Signals the process group `pid`, or only the process if it leads no group. Does nothing if it has ended. */
export function signalGroup(pid: number, signal: NodeJS.Signals): void {
  for (const receiver of [-pid, pid]) {
    try {
      process.kill(receiver, signal);
      return;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // macOS answers EPERM for a group that has only zombies left.
      const hasEnded = code === 'ESRCH' || (code === 'EPERM' && identify(pid) === undefined);
      if (!hasEnded) throw error;
    }
  }
}

/**
 * Returns the child's environment, with `NO_PROXY` extended. A proxy is only for downloading tools, not for loopback or for the
 * nodes in `added.NO_PROXY`.
 */
export function childEnvironment(own: NodeJS.ProcessEnv, added: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const loopback = '127.0.0.1,localhost,::1';
  const noProxy = [own.NO_PROXY ?? own.no_proxy, loopback, added.NO_PROXY].filter(Boolean).join(',');
  return { ...own, ...added, NO_PROXY: noProxy, no_proxy: noProxy };
}
