/** A process that an earlier command started and left running: known by its identity, watched by looking. */

import { setTimeout as delay } from 'node:timers/promises';
import { type Child, signalGroup } from './child.ts';
import type { ExitStatus } from './exit_status.ts';
import { isRunning } from './identity.ts';
import type { TreeRoot } from './process_tree.ts';

/** What a node needs of its process. */
export type NodeProcess = Pick<Child, 'pid' | 'root' | 'status' | 'exited' | 'signal' | 'stop' | 'release'>;

/** Outside Linux each look starts `ps`, and a process may be watched for hours. */
const POLL_MS = process.platform === 'linux' ? 20 : 500;
/** How it ended is told to its parent only, which is gone. */
const GONE: ExitStatus = { code: null, signal: null };

export class AdoptedProcess implements NodeProcess {
  readonly root: TreeRoot;
  #exited: Promise<ExitStatus> | undefined;

  constructor(root: TreeRoot) {
    this.root = root;
  }

  get pid(): number {
    return this.root.pid;
  }

  get status(): ExitStatus | undefined {
    return isRunning(this.root) ? undefined : GONE;
  }

  /** Looks for its end from the first time that somebody asks. */
  get exited(): Promise<ExitStatus> {
    this.#exited ??= (async () => {
      while (isRunning(this.root)) await delay(POLL_MS);
      return GONE;
    })();
    return this.#exited;
  }

  signal(signal: NodeJS.Signals): void {
    if (isRunning(this.root)) signalGroup(this.pid, signal);
  }

  async stop(graceMs: number): Promise<ExitStatus> {
    this.signal('SIGTERM');
    this.signal('SIGCONT');
    if ((await Promise.race([this.exited, delay(graceMs, 'late' as const, { ref: false })])) === 'late')
      this.signal('SIGKILL');
    return this.exited;
  }

  /** It never was this process's child. */
  release(): void {}
}
