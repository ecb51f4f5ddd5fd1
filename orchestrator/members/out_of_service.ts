/** Verifies that a node really stopped or paused. Otherwise a run could pass because nothing was broken. */
import { setTimeout as delay } from 'node:timers/promises';

/** How long a node may keep answering after it was stopped or paused. */
const OUT_OF_SERVICE_MS = 5000;
const POLL_MS = 100;
/** If Gameday's own event loop stalls for longer, a probe can time out although the node answers. */
const STALL_MS = 500;
/** How long to try for a probe without a stall. */
const STALLED_MS_MAX = 30_000;

interface Probed {
  readonly name: string;
  readiness(): Promise<true | string>;
}

/**
 * Resolves when the node is no longer ready, and rejects if it stays ready. A probe during a stall counts for neither.
 * @param what completes the error message `node 1 still answers 5 s after …`
 */
export async function untilOutOfService(node: Probed, what: string, signal: AbortSignal): Promise<void> {
  const startedMs = performance.now();
  for (;;) {
    const { isReady, hasStalled } = await probe(node);
    const waitedMs = performance.now() - startedMs;
    if (hasStalled) {
      if (waitedMs > STALLED_MS_MAX)
        throw new Error(`this machine is too busy to tell whether ${node.name} still answers after ${what}`);
    } else if (!isReady) {
      return;
    } else if (waitedMs > OUT_OF_SERVICE_MS) {
      throw new Error(`${node.name} still answers ${OUT_OF_SERVICE_MS / 1000} s after ${what}`);
    }
    await delay(POLL_MS, undefined, { signal });
  }
}

async function probe(node: Probed): Promise<{ readonly isReady: boolean; readonly hasStalled: boolean }> {
  let checkedMs = performance.now();
  let hasStalled = false;
  const checkForStall = () => {
    const nowMs = performance.now();
    hasStalled ||= nowMs - checkedMs > STALL_MS;
    checkedMs = nowMs;
  };
  const timer = setInterval(checkForStall, POLL_MS);
  try {
    const isReady = (await node.readiness()) === true;
    checkForStall();
    return { isReady, hasStalled };
  } finally {
    clearInterval(timer);
  }
}
