/** A process that an earlier command started and left running. It is not a child of this one, so it is polled. */

import { setTimeout as delay } from 'node:timers/promises';
import { type Child, signalGroup } from './child.ts';
import type { ExitStatus } from './exit_status.ts';
import { isRunning, type TreeRoot } from './process_tree.ts';

/** The parts of `Child` that a node uses. */
export type NodeProcess = Pick<Child, 'pid' | 'root' | 'status' | 'exited' | 'signal' | 'stop' | 'release'>;

/** Outside Linux each poll starts `ps`, and a process may be watched for hours. */
const POLL_MS = process.platform === 'linux' ? 20 : 500;
/** The exit status of an adopted process is unknown: only its parent, which is gone, could get it. */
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

  /** Resolves when the process has ended. Polling starts at the first access. */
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

  /** Does nothing, since the process is not a child of this one. */
  release(): void {}
}
