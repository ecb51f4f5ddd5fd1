/** Runs the command line as a person does, in a `.gameday` directory of the test's own. */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { portOwner } from '../../basics/port_owner.ts';
import type { RunRecord } from '../model/record.ts';
import type { Verdict } from '../model/verdict.ts';
import { identify } from '../programs/process/process_tree.ts';
import { RUN_DIRECTORY_VARIABLE } from '../programs/process/registry.ts';

export const root = resolve(import.meta.dirname, '../..');

/**
 * First port of a cluster that `gameday up` starts in a test. Its nodes take the next ones and, of the key-value store, those 1000 higher: above what runs
 * reserve (20000 to 30000), below what outgoing connections get (from 32768), and apart for each of Jest's workers.
 */
export function portForUp(system = 'kv'): number {
  // The graph's relay is 5764 above its nodes, where an outgoing connection could hold its port.
  const first = system === 'graph' ? 30_000 - 5764 : 30_000;
  const ports = Array.from(
    { length: 10 },
    (_, step) => first + 100 * (Number(process.env.JEST_WORKER_ID ?? 0) % 8) + 10 * step,
  );
  // Another Jest on this machine has workers with the same numbers.
  const free = ports.filter((port) => portOwner(port) === undefined);
  if (free.length === 0) throw new Error(`the ports ${ports.join(', ')} are all taken`);
  return free[randomInt(free.length)]!;
}

const INCONCLUSIVE = 3;

/** Matches the reasons that rest on a measurement of the machine. */
const MACHINE_CAUSE = /: repeat it on a quiet machine$|^during the load the machine had \d+% of the speed/;

/** Whether a verdict is inconclusive, and each of its reasons names the machine's measured load as the cause. */
function isDecidedByMachine({ result, reasons }: Pick<Verdict, 'result' | 'reasons'>): boolean {
  return result === 'inconclusive' && reasons.length > 0 && reasons.every((reason) => MACHINE_CAUSE.test(reason));
}

export interface Ended {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

const GAMEDAY = join(root, 'bin/gameday.mjs');
const LAUNCHER = `
const env = { ...process.env, GAMEDAY_LAUNCHER: String(process.pid) };
require('node:child_process').spawn(process.execPath, process.argv.slice(1), { stdio: 'inherit', env });
`;

export class Playground {
  /** The test's own `.gameday` directory. */
  readonly directory = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-cli-')));
  /** Environment variables to add for each command. */
  readonly environment: Record<string, string> = {};

  readonly #prefix: readonly string[];

  /** @param prefix words that execute each command in another namespace */
  constructor(prefix: readonly string[] = []) {
    this.#prefix = prefix;
  }

  start(...words: string[]): Gameday {
    return new Gameday([GAMEDAY, ...words], this.directory, this.environment, this.#prefix);
  }

  /** With a process in between, as in a run with namespaces; signals go to that one. */
  startByLauncher(...words: string[]): Gameday {
    return new Gameday(['--eval', LAUNCHER, GAMEDAY, ...words], this.directory);
  }

  async run(...words: string[]): Promise<Ended> {
    return this.start(...words).ended;
  }

  /**
   * Runs one scenario. If only the machine's measured load kept it from passing, says so, and replaces it with a second run.
   * A failure is never repeated.
   */
  async runScenario(...words: string[]): Promise<Ended> {
    const first = await this.run('run', ...words);
    const verdict = first.code === INCONCLUSIVE ? this.record().verdict : undefined;
    if (verdict === undefined || !isDecidedByMachine(verdict)) return first;
    process.stderr.write(`\nrepeated: ${words.join(' ')}: ${verdict.reasons.join('; ')}\n`);
    rmSync(this.runDirectory, { recursive: true });
    return this.run('run', ...words);
  }

  /** The directory of the last run. */
  get runDirectory(): string {
    const [last] = readdirSync(join(this.directory, 'runs')).sort().reverse();
    return join(this.directory, 'runs', last!);
  }

  record(): RunRecord {
    return JSON.parse(readFileSync(join(this.runDirectory, 'run.json'), 'utf8')) as RunRecord;
  }

  /** Pids that bear the marker of a run of this playground. */
  processes(): number[] {
    const marker = `${RUN_DIRECTORY_VARIABLE}=${this.directory}/`;
    return environments()
      .filter(({ pid, text }) => text.includes(marker) && identify(pid) !== undefined)
      .map(({ pid }) => pid);
  }

  async remove(): Promise<void> {
    await this.run('down', '--all');
    rmSync(this.directory, { recursive: true, force: true });
  }
}

export class Gameday {
  readonly ended: Promise<Ended>;
  readonly #child: ChildProcess;
  #stdout = '';
  #stderr = '';

  constructor(
    parameters: readonly string[],
    directory: string,
    environment: Readonly<Record<string, string>> = {},
    prefix: readonly string[] = [],
  ) {
    const [command, ...rest] = [...prefix, process.execPath, ...parameters];
    this.#child = spawn(command!, rest, {
      cwd: root,
      env: { ...process.env, ...environment, GAMEDAY_DIRECTORY: directory },
    });
    this.#child.stdout!.on('data', (text) => {
      this.#stdout += text;
    });
    this.#child.stderr!.on('data', (text) => {
      this.#stderr += text;
    });
    this.ended = new Promise((done) => {
      this.#child.once('close', (code) => done({ code, stdout: this.#stdout, stderr: this.#stderr }));
    });
  }

  /** The output on stdout and stderr so far. */
  get said(): string {
    return this.#stdout + this.#stderr;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Closes the pipes, as `head` does when it has seen enough. */
  stopReading(): void {
    this.#child.stdout!.destroy();
    this.#child.stderr!.destroy();
  }

  /** Resolves when the text has been written to either stream. */
  async says(text: string, withinMs = 60_000): Promise<void> {
    const deadline = performance.now() + withinMs;
    while (!this.said.includes(text)) {
      if (performance.now() > deadline || this.#child.exitCode !== null) {
        throw new Error(`"${text}" was never said; it said:\n${this.#stdout}\n${this.#stderr}`);
      }
      await new Promise((resume) => setTimeout(resume, 20));
    }
  }
}

/** Returns the environment of each process. macOS has no `/proc`, and its `ps e` appends the environment to the command. */
function environments(): { pid: number; text: string }[] {
  if (process.platform === 'linux') {
    const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
    return pids.map((pid) => ({ pid: Number(pid), text: environmentOf(pid) }));
  }
  const table = execFileSync('ps', ['axeww', '-o', 'pid=,command='], { encoding: 'utf8', maxBuffer: 2 ** 28 });
  return [...table.matchAll(/^ *(\d+) +(.*)$/gm)].map(([, pid, text]) => ({ pid: Number(pid), text: text! }));
}

function environmentOf(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/environ`, 'utf8');
  } catch {
    return '';
  }
}
