/** The calls that a node makes on its data: the watcher that sees them, and their record for a search. */
import { setTimeout as delay } from 'node:timers/promises';
import type { CallCount } from '../model/crash_points.ts';
import { mergeCounts } from '../programs/call_watcher/file_patterns.ts';
import type { CallWatcher } from '../programs/call_watcher/watcher.ts';

/** How often a node that starts is asked whether it is ready. */
export const READY_POLL_MS = 100;

interface Watched {
  readonly state: string;
  isReady(): Promise<boolean>;
}

export class NodeCalls {
  readonly watcher: CallWatcher;
  readonly #node: Watched;
  /** Undefined while nothing is recorded. */
  #recorded: CallCount[] | undefined;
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

  async endRecord(): Promise<readonly CallCount[]> {
    await this.#turnTo(undefined);
    const recorded = this.#recorded ?? [];
    this.#recorded = undefined;
    return recorded;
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
    this.#start = start;
    const counts = await this.watcher.count();
    this.#recorded?.push(...counts.map((row) => ({ ...row, ...during })));
  }
}

type Members = readonly { readonly calls?: NodeCalls | undefined }[];

/** Begins to record the calls of all members. The result ends that, and returns their sum. */
export async function recordCalls(members: Members): Promise<() => Promise<CallCount[]>> {
  const watched = members.flatMap(({ calls }) => calls ?? []);
  await Promise.all(watched.map((calls) => calls.beginRecord()));
  return async () => mergeCounts((await Promise.all(watched.map((calls) => calls.endRecord()))).flat());
}

/** Throws if a watcher has ended. Its node's calls then fail, which must not count against the system. */
export function assertWatched(members: Members): void {
  const failure = members.map(({ calls }) => calls?.watcher.failure).find(Boolean);
  if (failure !== undefined) throw failure;
}
