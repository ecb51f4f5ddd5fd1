/**
 * All processes that descend from a command, whatever their group or session. A process belongs to the tree when it was seen in it
 * before, carries the command's mark, is the child of a member, or is in a session that a member has founded. Numbers alone prove
 * nothing, since they are reused: each rule starts from a process whose start time or mark matches.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { isRunning, type ProcessIdentity } from './identity.ts';
import { isStopped, type ProcessRow, type ProcessTable, readProcess, readProcessTable } from './process_table.ts';

/** The process of a command, which may have ended. */
export interface TreeRoot extends ProcessIdentity {
  /** See `mark.ts`. Only nodes have one. */
  readonly mark?: string | undefined;
}

/** How a tree has ended after SIGTERM. */
export type Ending = 'in order' | 'killed';

/** A signal is delivered at once; this is for a machine that is not there at the moment, or a slow disk. */
const SIGNAL_MS_MAX = 5000;
/** Who is interrupted has seconds left, of which a slow shutdown gets so much. */
const INTERRUPTED_GRACE_MS = 1000;
const POLL_MS = { min: 5, max: 200 };
/** Stopped processes fork no more, so few rounds find all. */
const FREEZE_ROUNDS_MAX = 20;

export class ProcessTree {
  readonly #roots: readonly TreeRoot[];
  readonly #readTable: () => ProcessTable;
  /** The members at the last look. */
  #known: readonly ProcessIdentity[];

  constructor(roots: readonly TreeRoot[], readTable = readProcessTable) {
    this.#roots = roots;
    this.#known = roots;
    this.#readTable = readTable;
  }

  /** The living members, parents before their children. */
  members(table = this.#readTable()): readonly ProcessRow[] {
    return this.#look(table, []);
  }

  /** Call the moment that a root has ended: its number is not reused yet, so its session still holds only its own orphans. */
  noteOrphans(): void {
    this.#look(
      this.#readTable(),
      this.#roots.map(({ pid }) => pid),
    );
  }

  /** SIGSTOP; resolves with the members once all stand still. Rejects, with all awake, when one does not. */
  async pause(): Promise<readonly ProcessRow[]> {
    const started = performance.now();
    // Only a look that begins when all stand still has every child that they have forked.
    for (let still: readonly ProcessRow[] = []; ; ) {
      const members = this.members();
      const moving = members.filter((member) => !standsStill(member, members));
      if (moving.length === 0 && members.every((member) => includes(still, member))) return members;
      still = members.filter((member) => !moving.includes(member));
      send(moving, 'SIGSTOP');
      if (performance.now() - started > SIGNAL_MS_MAX) {
        this.resume();
        throw new Error(`${describeProcesses(moving)} still running after SIGSTOP`);
      }
      if (moving.length > 0) await pollAfter(started);
    }
  }

  /** SIGCONT, children first: `su` and `sudo` stop themselves when they find their child stopped. */
  resume(): void {
    send(this.members().toReversed(), 'SIGCONT');
  }

  /** SIGKILL, after SIGSTOP for all: none forks meanwhile, and none sees another end. @returns the members that it was sent to */
  killNow(): readonly ProcessRow[] {
    const frozen: ProcessRow[] = [];
    for (let round = 0; round < FREEZE_ROUNDS_MAX; round += 1) {
      const fresh = this.members().filter((member) => !includes(frozen, member));
      if (fresh.length === 0) break;
      send(fresh, 'SIGSTOP');
      frozen.push(...fresh);
    }
    // Children first: the kernel wakes a stopped group whose parent has ended.
    send(frozen.toReversed(), 'SIGKILL');
    return frozen;
  }

  /** SIGKILL; resolves with the number of processes when all are gone. */
  async kill(): Promise<number> {
    const started = performance.now();
    const count = this.killNow().length;
    for (let left = this.members(); left.length > 0; left = this.members()) {
      if (performance.now() - started > SIGNAL_MS_MAX)
        throw new Error(`${describeProcesses(left)} still there after SIGKILL`);
      send(left, 'SIGKILL');
      await pollAfter(started);
    }
    return count;
  }

  /**
   * SIGTERM for each member, and SIGKILL for all that are left after `graceMs`; resolves when all are gone.
   * @param interruption shortens the wait to a second
   */
  async terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    const started = performance.now();
    let deadline = started + graceMs;
    const told: ProcessRow[] = [];
    for (let members = this.members(); members.length > 0; members = this.members()) {
      // A later child may be a part of its parent's shutdown. It is told only when it has no parent any more.
      const isDue = (member: ProcessRow) => told.length === 0 || !members.some(({ pid }) => pid === member.parent);
      const due = members.filter((member) => !includes(told, member) && isDue(member));
      send(due, 'SIGTERM');
      // A stopped process hears nothing else.
      send(due.toReversed(), 'SIGCONT');
      told.push(...due);
      if (interruption?.aborted) deadline = Math.min(deadline, performance.now() + INTERRUPTED_GRACE_MS);
      if (performance.now() >= deadline) return (await this.kill()) === 0 ? 'in order' : 'killed';
      await pollAfter(started);
    }
    return 'in order';
  }

  #look(table: ProcessTable, ownSessions: readonly number[]): ProcessRow[] {
    const rows = table.rows.filter(({ pid }) => pid !== process.pid);
    const marked = this.#roots.flatMap(({ mark, started }) => (mark === undefined ? [] : table.marked(mark, started)));
    const sessions = new Set(ownSessions);
    const members = new Map<number, ProcessRow>();
    const belongs = (row: ProcessRow) =>
      members.has(row.parent) || sessions.has(row.session) || marked.includes(row) || includes(this.#known, row);
    for (let before = -1; members.size > before; ) {
      before = members.size;
      for (const row of rows) {
        if (members.has(row.pid) || !belongs(row)) continue;
        members.set(row.pid, row);
        // A root that a person has started is in the session of that person's shell.
        const isFounded = row.session === row.pid || this.#roots.some(({ pid }) => pid === row.session);
        if (isFounded) sessions.add(row.session);
      }
    }
    const found = [...members.values()].sort((a, b) => depthOf(a, members) - depthOf(b, members));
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
  return now.some((row) => !standsStill(row, now));
}

/** A process in `vfork` waits in the kernel for its child, and stops only when that goes on. */
function standsStill(row: ProcessRow, members: readonly ProcessRow[]): boolean {
  if (isStopped(row)) return true;
  return row.state === 'D' && members.some((child) => child.parent === row.pid && isStopped(child));
}

function includes(processes: readonly ProcessIdentity[], { pid, started }: ProcessIdentity): boolean {
  return processes.some((other) => other.pid === pid && other.started === started);
}

function depthOf(row: ProcessRow, members: ReadonlyMap<number, ProcessRow>): number {
  let depth = 0;
  for (let at = members.get(row.parent); at !== undefined && depth < members.size; at = members.get(at.parent))
    depth += 1;
  return depth;
}

/** A process that is gone is no mistake. One of another user stays as it is, which the next look shows. */
function send(processes: readonly ProcessRow[], signal: NodeJS.Signals): void {
  for (const { pid } of processes) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code !== 'ESRCH' && code !== 'EPERM') throw error;
    }
  }
}

/** The longer a wait has lasted, the rarer the looks. */
function pollAfter(started: number): Promise<void> {
  return delay(Math.min(POLL_MS.max, POLL_MS.min + (performance.now() - started) / 10));
}

/** `process 12 is`, `processes 12, 13 are` */
function describeProcesses(processes: readonly ProcessRow[]): string {
  const pids = processes.map(({ pid }) => pid).join(', ');
  return processes.length === 1 ? `process ${pids} is` : `processes ${pids} are`;
}
