/**
 * Tracks all descendants of a command, in any group or session. A process is a member if it was one before, carries the
 * command's mark, is the child of a member, or is in a session that a member created. Pids are reused, so each rule
 * starts from a process whose start time or mark matches.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { isStopped, type ProcessRow, type ProcessTable, readProcess, readProcessTable } from './process_table.ts';

export interface ProcessIdentity {
  readonly pid: number;
  /** The start time as an opaque string, only for comparing. */
  readonly started: string;
}

/** The `started` value of a process that ended before its start time could be read. It matches no live process. */
export const ENDED_AT_ONCE = '';

/** The process of a command, which may have ended. */
export interface TreeRoot extends ProcessIdentity {
  /** See `mark.ts`. Only nodes have one. */
  readonly mark?: string | undefined;
}

/** How a tree has ended after SIGTERM. */
export type Ending = 'in order' | 'killed';

/**
 * The time allowed for a signal to take effect. That is normally instant, but not on a stalled machine or a slow disk.
 */
const SIGNAL_MS_MAX = 5000;
/** The grace period after an interruption, when the orchestrator itself has only seconds left. */
const INTERRUPTED_GRACE_MS = 1000;
const POLL_MS = { min: 5, max: 200 };
/** Stopped processes cannot fork, so a few rounds find them all. */
const FREEZE_ROUNDS_MAX = 20;
/** A process never joins a tree, and its pid is not reused within this time. So the scans of one kill read all processes only once. */
const STRANGERS_MS = 500;

export class ProcessTree {
  readonly #roots: readonly TreeRoot[];
  readonly #readTable: typeof readProcessTable;
  /** The members at the last scan. */
  #known: readonly ProcessIdentity[];
  /** The other processes at the last full scan. */
  #strangers = { pids: [] as readonly number[], at: Number.NEGATIVE_INFINITY };

  constructor(roots: readonly TreeRoot[], readTable = readProcessTable) {
    this.#roots = roots;
    this.#known = roots;
    this.#readTable = readTable;
  }

  /** Returns the live members, parents before their children. */
  members(table?: ProcessTable): readonly ProcessRow[] {
    return table === undefined ? this.#scanNow([]) : this.#scan(table, []);
  }

  /**
   * Call this as soon as a root has ended. Its pid is not reused yet, so its session still holds only its own orphans.
   * @returns the live members
   */
  noteOrphans(): readonly ProcessRow[] {
    return this.#scanNow(this.#roots.map(({ pid }) => pid));
  }

  /**
   * Sends SIGSTOP, and resolves with the members once all have stopped. If one does not, it resumes all and rejects.
   */
  async pause(): Promise<readonly ProcessRow[]> {
    let signalledAt: number | undefined;
    // Only a scan that begins after all members have stopped is sure to include all their children.
    for (let still: readonly ProcessRow[] = []; ;) {
      // A scan can take seconds on a busy machine, so only one that begins after the time limit can show a failure.
      const isLate = signalledAt !== undefined && performance.now() - signalledAt > SIGNAL_MS_MAX;
      const members = this.members();
      const moving = members.filter((member) => !isHalted(member, members));
      if (moving.length === 0 && members.every((member) => includes(still, member))) return members;
      if (moving.length > 0 && isLate) {
        this.resume();
        throw new Error(`${describeProcesses(moving)} still running after SIGSTOP`);
      }
      still = members.filter((member) => !moving.includes(member));
      send(moving, 'SIGSTOP');
      signalledAt ??= performance.now();
      if (moving.length > 0) await pollAfter(signalledAt);
    }
  }

  /** Sends SIGCONT, to children first, because `su` and `sudo` stop themselves when they find their child stopped. */
  resume(): void {
    send(this.members().toReversed(), 'SIGCONT');
  }

  /**
   * Sends SIGSTOP to all members and then SIGKILL, so that none forks in between or sees another one end. Returns the
   * members that it signalled.
   */
  killNow(): readonly ProcessRow[] {
    const frozen: ProcessRow[] = [];
    for (let round = 0; round < FREEZE_ROUNDS_MAX; round += 1) {
      const fresh = this.members().filter((member) => !includes(frozen, member));
      if (fresh.length === 0) break;
      send(fresh, 'SIGSTOP');
      frozen.push(...fresh);
    }
    // Children are killed first, because the kernel wakes a stopped group whose parent has ended.
    send(frozen.toReversed(), 'SIGKILL');
    return frozen;
  }

  /** Sends SIGKILL, and resolves with the number of processes when all are gone. */
  async kill(): Promise<number> {
    const killed = this.killNow();
    const started = performance.now();
    const survivors = () => {
      // On Linux, asking for the killed processes costs much less than a scan, which then only confirms the end.
      const known = process.platform === 'linux' ? killed.filter(isRunning) : [];
      return known.length > 0 ? known : this.members();
    };
    for (let left = survivors(); left.length > 0; left = survivors()) {
      if (performance.now() - started > SIGNAL_MS_MAX)
        throw new Error(`${describeProcesses(left)} still there after SIGKILL`);
      send(left, 'SIGKILL');
      await pollAfter(started);
    }
    return killed.length;
  }

  /**
   * Sends SIGTERM to each member, and SIGKILL to those left after `graceMs`. Resolves when all are gone.
   * @param interruption shortens the wait to one second
   */
  async terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    const started = performance.now();
    let deadline = started + graceMs;
    const told: ProcessRow[] = [];
    for (let members = this.members(); members.length > 0; members = this.members()) {
      // A child that appears later may be part of its parent's shutdown, so it is signalled only once the parent is
      // gone.
      const isDue = (member: ProcessRow) => told.length === 0 || !members.some(({ pid }) => pid === member.parent);
      const due = members.filter((member) => !includes(told, member) && isDue(member));
      send(due, 'SIGTERM');
      // A stopped process handles SIGTERM only after SIGCONT.
      send(due.toReversed(), 'SIGCONT');
      told.push(...due);
      if (interruption?.aborted) deadline = Math.min(deadline, performance.now() + INTERRUPTED_GRACE_MS);
      if (performance.now() >= deadline) return (await this.kill()) === 0 ? 'in order' : 'killed';
      await pollAfter(started);
    }
    return 'in order';
  }

  #scanNow(ownSessions: readonly number[]): ProcessRow[] {
    const at = performance.now();
    if (at - this.#strangers.at < STRANGERS_MS) return this.#scan(this.#readTable(this.#strangers.pids), ownSessions);
    const table = this.#readTable();
    const members = this.#scan(table, ownSessions);
    // `noteOrphans` may yet claim what is in the session of a root.
    const isStranger = (row: ProcessRow) =>
      !members.includes(row) && !this.#roots.some(({ pid }) => pid === row.session);
    this.#strangers = { pids: table.rows.filter(isStranger).map(({ pid }) => pid), at };
    return members;
  }

  #scan(table: ProcessTable, ownSessions: readonly number[]): ProcessRow[] {
    const rows = table.rows.filter(({ pid }) => pid !== process.pid);
    const marked = this.#roots.flatMap(({ mark, started }) => (mark === undefined ? [] : table.marked(mark, started)));
    const sessions = new Set(ownSessions);
    const members = new Map<number, ProcessRow>();
    const belongs = (row: ProcessRow) =>
      members.has(row.parent) || sessions.has(row.session) || marked.includes(row) || includes(this.#known, row);
    for (let before = -1; members.size > before;) {
      before = members.size;
      for (const row of rows) {
        if (members.has(row.pid) || !belongs(row)) continue;
        members.set(row.pid, row);
        // A root that the user started is in the session of the user's shell, which must not join the tree.
        const isFounded = row.session === row.pid || this.#roots.some(({ pid }) => pid === row.session);
        if (isFounded) sessions.add(row.session);
      }
    }
    const found = [...members.values()].sort((a, b) => depthInTree(a, members) - depthInTree(b, members));
    this.#known = found;
    return found;
  }
}

/** Whether the command of a root, or anything that it has started, still runs. */
export function isAlive(root: TreeRoot): boolean {
  return isRunning(root) || (root.mark !== undefined && new ProcessTree([root]).members().length > 0);
}

/** Whether any of the processes that were paused runs again. */
export function anyAwake(paused: readonly ProcessRow[]): boolean {
  const now = paused.flatMap(({ pid }) => readProcess(pid) ?? []).filter((row) => includes(paused, row));
  return now.some((row) => !isHalted(row, now));
}

/** Whether a process is stopped. A parent in `vfork` counts if its child is stopped, since it waits in the kernel. */
function isHalted(row: ProcessRow, members: readonly ProcessRow[]): boolean {
  if (isStopped(row)) return true;
  return row.state === 'D' && members.some((child) => child.parent === row.pid && isStopped(child));
}

function includes(processes: readonly ProcessIdentity[], wanted: ProcessIdentity): boolean {
  return processes.some((other) => isSameProcess(other, wanted));
}

function depthInTree(row: ProcessRow, members: ReadonlyMap<number, ProcessRow>): number {
  let depth = 0;
  for (let at = members.get(row.parent); at !== undefined && depth < members.size; at = members.get(at.parent))
    depth += 1;
  return depth;
}

/**
 * Signals the processes. It ignores those that have ended, and those of another user, which the next scan still shows.
 */
export function send(processes: readonly ProcessRow[], signal: NodeJS.Signals): void {
  for (const { pid } of processes) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'ESRCH' && code !== 'EPERM') throw error;
    }
  }
}

/** Waits for the next poll. The interval grows with the time already waited. */
function pollAfter(started: number): Promise<void> {
  return delay(Math.min(POLL_MS.max, POLL_MS.min + (performance.now() - started) / 10));
}

/** Returns the subject of a message: `process 12 is`, `processes 12, 13 are`. */
function describeProcesses(processes: readonly ProcessRow[]): string {
  const pids = processes.map(({ pid }) => pid).join(', ');
  return processes.length === 1 ? `process ${pids} is` : `processes ${pids} are`;
}

// Identifies a process by its pid and its start time, since pids are reused. A process is signalled only if both still
// match.

/**
 * Returns the identity of a process, or undefined if it does not exist. A zombie counts as gone, since it holds no resources and
 * handles no signals.
 */
export function identify(pid: number): ProcessIdentity | undefined {
  const row = readProcess(pid);
  return row && { pid, started: row.started };
}

export function isRunning(identity: ProcessIdentity): boolean {
  const live = identify(identity.pid);
  return live !== undefined && isSameProcess(live, identity);
}

/** Whether two identities name one process. Older files hold the start time from `ps` in local time, without a zone. */
export function isSameProcess(one: ProcessIdentity, other: ProcessIdentity): boolean {
  if (one.pid !== other.pid) return false;
  if (one.started === other.started) return true;
  const fromPs = one.started.endsWith(' UTC') || other.started.endsWith(' UTC');
  return fromPs && Date.parse(one.started) === Date.parse(other.started);
}
