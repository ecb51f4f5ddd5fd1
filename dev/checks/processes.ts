import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import { orUndefined } from '../../basics/or_undefined.ts';
import { COMPILE_CACHE } from '../../basics/program_command.ts';

export interface Ended {
  /** Exit code; null when a signal ended it. */
  readonly code: number | null;
  /** stdout and stderr, in the order of their lines' arrival. */
  readonly output: string;
}

const GRACE_MS = 4000;

/** The child processes of the checks, which end together. */
export class Processes {
  readonly #running = new Set<ChildProcess>();
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Runs a command to its end. Each line of output is also given to `onLine`; `variables` are added to its environment. */
  async run(
    command: string,
    parameters: readonly string[],
    onLine: (line: string) => void = () => {},
    variables: Readonly<Record<string, string>> = {},
  ): Promise<Ended> {
    const env = { ...process.env, ...variables, NODE_COMPILE_CACHE: COMPILE_CACHE };
    // Ctrl-C must not reach it: once it has ended, `endAll` no longer finds what it started.
    const child = spawn(command, parameters, {
      cwd: this.#directory,
      env,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    this.#running.add(child);
    const lines: string[] = [];
    for (const stream of [child.stdout, child.stderr]) {
      createInterface({ input: stream }).on('line', (line) => {
        lines.push(line);
        onLine(line);
      });
    }
    try {
      const code = await new Promise<number | null>((resolve, reject) => {
        child.once('error', reject);
        child.once('close', resolve);
      });
      return { code, output: lines.join('\n') };
    } catch (error) {
      return { code: 127, output: `cannot run ${command}: ${(error as Error).message}` };
    } finally {
      this.#running.delete(child);
    }
  }

  /** Ends every child with all of its descendants, also those in process groups of their own. */
  async endAll(): Promise<void> {
    const roots = [...this.#running].flatMap(({ pid }) => pid ?? []);
    const doomed = await withDescendants(roots);
    signalAll(doomed, 'SIGTERM');
    const deadline = performance.now() + GRACE_MS;
    while (doomed.some(isAlive) && performance.now() < deadline) await delay(50);
    signalAll(doomed, 'SIGKILL');
  }
}

/** The processes and all below them. */
export async function withDescendants(roots: readonly number[]): Promise<number[]> {
  const children = new Map<number, number[]>();
  for (const [pid = 0, parent = 0] of await pidsWithParents()) {
    children.set(parent, [...(children.get(parent) ?? []), pid]);
  }
  const found: number[] = [];
  const visit = (pid: number): void => {
    found.push(pid);
    for (const child of children.get(pid) ?? []) visit(child);
  };
  for (const root of roots) visit(root);
  return found;
}

/** A minimal Linux has no `ps`, and macOS has no `/proc`. */
async function pidsWithParents(): Promise<number[][]> {
  if (process.platform !== 'linux') {
    const { stdout } = await promisify(execFile)('ps', ['-A', '-o', 'pid=', '-o', 'ppid=']);
    return [...stdout.matchAll(/(\d+) +(\d+)/g)].map((row) => row.slice(1).map(Number));
  }
  const rows: number[][] = [];
  for (const pid of (await readdir('/proc')).map(Number).filter(Number.isInteger)) {
    const status = await readFile(`/proc/${pid}/status`, 'utf8').catch(() => '');
    rows.push([pid, Number(/^PPid:\s*(\d+)/m.exec(status)?.[1] ?? 0)]);
  }
  return rows;
}

function isAlive(pid: number): boolean {
  return orUndefined(() => process.kill(pid, 0)) ?? false;
}

function signalAll(pids: readonly number[], signal: NodeJS.Signals): void {
  for (const pid of pids) {
    try {
      process.kill(pid, signal);
    } catch {
      // It has ended meanwhile.
    }
  }
}
