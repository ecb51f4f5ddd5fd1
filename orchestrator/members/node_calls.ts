/** The calls that a node makes on its data: the watcher that sees them, and their record for a search. */
import { setTimeout as delay } from 'node:timers/promises';
import type { CallCount, NodeCallCount } from '../model/crash_points.ts';
import { mergeCounts } from '../programs/call_watcher/file_patterns.ts';
import type { CallWatcher } from '../programs/call_watcher/watcher.ts';

/** How often a node that starts is asked whether it is ready. */
export const READY_POLL_MS = 100;

interface Watched {
  readonly state: string;
  isReady(): Promise<boolean>;
}

/** Calls in the window that began at `from`, in epoch milliseconds. */
type DatedCalls = CallCount & { readonly from: number };

export class NodeCalls {
  readonly watcher: CallWatcher;
  readonly #node: Watched;
  /** Undefined while nothing is recorded. */
  #recorded: DatedCalls[] | undefined;
  /** When the present window began. Calls before the first are left out. */
  #from: number | undefined;
  /** Stands for the start that is being recorded. */
  #start: object | undefined;

  constructor(watcher: CallWatcher, node: Watched) {
    this.watcher = watcher;
    this.#node = node;
  }

  async beginRecord(): Promise<void> {
    await this.watcher.count();
    this.#recorded = [];
  }

  async endRecord(): Promise<readonly DatedCalls[]> {
    await this.#turnTo(undefined);
    const recorded = this.#recorded ?? [];
    this.#recorded = undefined;
    return recorded;
  }

  /** Begins a new window of the record. */
  async cut(at: number): Promise<void> {
    if (this.#recorded === undefined) return;
    const recorded = this.#turnTo(this.#start);
    this.#from = at;
    // A watcher that has ended is reported through its `failure`.
    await recorded.catch(() => undefined);
  }

  /** Starts the node by `launch`, and records its calls until it is ready as those of a start. */
  async start(launch: () => Promise<void>): Promise<void> {
    if (this.#recorded === undefined) return launch();
    const start = {};
    await this.#turnTo(start);
    await launch();
    // A watcher that has ended is reported through its `failure`.
    this.#followStart(start).catch(() => undefined);
  }

  async #followStart(start: object): Promise<void> {
    do {
      await delay(READY_POLL_MS);
      if (this.#start !== start || this.#node.state === 'stopped') return;
    } while (!(await this.#node.isReady()));
    if (this.#start === start) await this.#turnTo(undefined);
  }

  /** Records the calls so far, and notes whether the next ones belong to a start. */
  async #turnTo(start: object | undefined): Promise<void> {
    const during = this.#start && { during: 'start' as const };
    const from = this.#from;
    this.#start = start;
    const counts = await this.watcher.count();
    if (from !== undefined) this.#recorded?.push(...counts.map((row) => ({ ...row, ...during, from })));
  }
}

type Members = readonly { readonly index: number; readonly calls?: NodeCalls | undefined }[];

/**
 * Begins to record the calls of all members. The result ends that, and returns the calls by node and window. It takes the start of
 * the load and the times at which windows may begin: one that began at another time, for a step that failed, joins the one before.
 */
export async function recordCalls(members: Members) {
  await Promise.all(members.map(({ calls }) => calls?.beginRecord()));
  return async (loadFrom: number, steps: readonly number[]): Promise<NodeCallCount[]> => {
    const windowOf = ({ from }: DatedCalls) => Math.max(loadFrom, ...steps.filter((at) => at <= from)) - loadFrom;
    const ofMembers = members.map(async ({ index: node, calls }) =>
      [...Map.groupBy((await calls?.endRecord()) ?? [], windowOf)].flatMap(([fromMs, rows]) =>
        mergeCounts(rows.map(({ from, ...row }) => row)).map((row) => ({ ...row, node, fromMs })),
      ),
    );
    return (await Promise.all(ofMembers)).flat();
  };
}

/** Begins a new window in the record of each member, if calls are recorded. Never rejects. */
export async function cutCalls(members: Members, at: number): Promise<void> {
  await Promise.all(members.map(({ calls }) => calls?.cut(at)));
}

/** Throws if a watcher has ended. Its node's calls then fail, which must not count against the system. */
export function assertWatched(members: Members): void {
  const failure = members.map(({ calls }) => calls?.watcher.failure).find(Boolean);
  if (failure !== undefined) throw failure;
}
