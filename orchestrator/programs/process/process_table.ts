/** Lists the live processes of this machine: from `/proc` on Linux, from `ps` elsewhere. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { markIn, markOf } from './mark.ts';

export interface ProcessRow {
  readonly pid: number;
  /** See `ProcessIdentity`. */
  readonly started: string;
  readonly parent: number;
  /** The pid of the session leader. With `ps` it is the process group, since macOS does not show sessions. */
  readonly session: number;
  /** One letter: `T` is stopped, `t` stopped under a debugger, `D` waits in the kernel. */
  readonly state: string;
}

/** All processes at one moment. Threads of the kernel may be left out. */
export interface ProcessTable {
  readonly rows: readonly ProcessRow[];
  /**
   * Returns the processes that carry a mark.
   * @param since `started` of the marked command; older processes are skipped
   */
  marked(mark: string, since: string): readonly ProcessRow[];
}

/** `/proc` is listed at most this often for one table, if new processes keep appearing. */
const LISTINGS_MAX = 5;
const PS_COLUMNS = 'pid=,ppid=,pgid=,stat=,lstart=';
const PS_OUTPUT_BYTES_MAX = 256 * 1024 * 1024;

/** @param unwanted processes that may be left out, which saves the CPU for reading them */
export function readProcessTable(unwanted: readonly number[] = []): ProcessTable {
  return process.platform === 'linux' ? tableFromProc(unwanted) : tableFromPs();
}

/** Reads one process; undefined if it is not alive. */
export function readProcess(pid: number): ProcessRow | undefined {
  if (process.platform === 'linux') return rowFromProc(pid, bootId());
  return orUndefined(() => rowsFromPs(ps('-o', PS_COLUMNS, '-p', String(pid)))[0]);
}

export function isStopped({ state }: ProcessRow): boolean {
  return state === 'T' || state === 't';
}

function tableFromProc(unwanted: readonly number[]): ProcessTable {
  const boot = bootId();
  const listed = new Map<number, ProcessRow | undefined>(unwanted.map((pid) => [pid, undefined]));
  // A process may fork and end between being listed and being read. The next listing then has its child.
  for (let listing = 0; listing < LISTINGS_MAX; listing += 1) {
    const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
    const unread = pids.filter((pid) => !listed.has(pid));
    if (unread.length === 0) break;
    const skipped = listing === 0 ? kernelThreads() : undefined;
    for (const pid of unread) listed.set(pid, skipped?.has(pid) ? undefined : rowFromProc(pid, boot));
  }
  const rows = [...listed.values()].filter((row) => row !== undefined);
  const marks = new Map<number, string | undefined>();
  const cachedMarkOf = (pid: number) => {
    if (!marks.has(pid)) marks.set(pid, markOf(pid));
    return marks.get(pid);
  };
  return {
    rows,
    marked: (mark, since) =>
      rows.filter((row) => startTicks(row.started) >= startTicks(since) && cachedMarkOf(row.pid) === mark),
  };
}

/**
 * Returns the children of `kthreadd`, which are most of `/proc` on many machines. A container has none, since its pid 2 is
 * something else.
 */
function kernelThreads(): ReadonlySet<number> {
  try {
    if (!/^2 \(kthreadd\) \w 0 0 0 /.test(readFileSync('/proc/2/stat', 'utf8'))) return new Set();
    return new Set(readFileSync('/proc/2/task/2/children', 'utf8').split(' ').map(Number));
  } catch {
    return new Set();
  }
}

function rowFromProc(pid: number, boot: string): ProcessRow | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    // Field 2 of proc_pid_stat(5), the command, is in parentheses and may hold spaces and parentheses itself.
    const rest = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const field = (number: number) => rest[number - 3]!;
    const state = field(3);
    // A zombie whose other threads have not ended yet still holds its files and ports.
    const threads = Number(field(20));
    if ((state === 'Z' || state === 'X') && threads <= 1) return undefined;
    // The start time counts from boot, so it needs the boot id to be unique.
    return { pid, started: `${boot}:${field(22)}`, parent: Number(field(4)), session: Number(field(6)), state };
  } catch {
    return undefined;
  }
}

function bootId(): string {
  return readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
}

/** Returns the start time in ticks since boot; 0 if it is unknown. */
function startTicks(started: string): number {
  return Number(started.split(':')[1]) || 0;
}

function tableFromPs(): ProcessTable {
  const rows = rowsFromPs(ps('-A', '-o', PS_COLUMNS));
  let marks: ReadonlyMap<number, string | undefined> | undefined;
  return {
    rows,
    marked(mark) {
      marks ??= marksFromPs();
      return rows.filter(({ pid }) => marks?.get(pid) === mark);
    },
  };
}

function rowsFromPs(output: string): ProcessRow[] {
  return output.split('\n').flatMap((line) => {
    const [pid, parent, group, state, ...started] = line.trim().split(/\s+/);
    if (state === undefined || state.startsWith('Z')) return [];
    return {
      pid: Number(pid),
      started: `${started.join(' ')} UTC`,
      parent: Number(parent),
      session: Number(group),
      state: state[0]!,
    };
  });
}

/**
 * Reads the marks from `ps e`, which appends the environment to the command. The command is removed first, so that an
 * argument cannot pass for a mark.
 */
function marksFromPs(): Map<number, string | undefined> {
  const commands = commandsFromPs('axww');
  const marks = new Map<number, string | undefined>();
  for (const [pid, text] of commandsFromPs('axeww')) {
    const command = commands.get(pid);
    if (command !== undefined && text.startsWith(command))
      marks.set(pid, markIn(text.slice(command.length).split(' ')));
  }
  return marks;
}

function commandsFromPs(options: string): Map<number, string> {
  const lines = ps(options, '-o', 'pid=,command=').matchAll(/^ *(\d+) +(.*)$/gm);
  return new Map([...lines].map(([, pid, command]) => [Number(pid), command!.trimEnd()]));
}

function ps(...words: string[]): string {
  return execFileSync('ps', words, {
    // `ps` prints times in the caller's zone and language, and these may differ between two commands of Gameday.
    env: { ...process.env, TZ: 'UTC0', LC_ALL: '', LC_TIME: 'C' },
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
    maxBuffer: PS_OUTPUT_BYTES_MAX,
  });
}
