/** A sound program may answer EIO, or the loss of one of its processes, by exiting or by refusing all work. */
import { setTimeout as delay } from 'node:timers/promises';
import { READY_POLL_MS } from '../../members/node_calls.ts';
import type { ClusterNode } from '../../members/types.ts';
import type { RestartListener } from '../process.ts';
import type { Strike } from '../types.ts';

/** A node that is still ready this long after its last error has decided to go on. */
const DECISION_MS = 500;
/** A node that neither exits nor gets ready in this time after the errors is started again, as its operator would. */
const PATIENCE_MS = 2000;

/** Returns the function that brings back a target of the strike, and resolves with the words for what that took. */
export function bringingBack({ signal, note }: Strike, nodeState: RestartListener) {
  const restarted: number[] = [];
  return async (node: ClusterNode, sinceErrorMs: number): Promise<string> => {
    if (signal.aborted) return '';
    const began = performance.now();
    const waitedMs = () => performance.now() - began;
    await delay(node.state === 'running' ? Math.max(0, DECISION_MS - sinceErrorMs) : 0);
    while (node.state === 'running' && waitedMs() < PATIENCE_MS) {
      if (await node.isReady()) return '; the node kept running';
      await delay(READY_POLL_MS);
    }
    const hasExited = node.exitStatus !== undefined;
    // Another fault has paused or ended it, and brings it back.
    if (!hasExited && node.state !== 'running') return '';
    if (!hasExited) await node.kill();
    await node.start();
    restarted.push(node.index);
    note({ restarted: [...restarted] });
    await nodeState.restarted(node);
    return `; the node ${hasExited ? 'exited' : 'was not ready'}, and was restarted`;
  };
}
