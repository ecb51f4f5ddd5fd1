/** Verifies that a node really stopped or paused. Otherwise a run could pass because nothing was broken. */
import { setTimeout as delay } from 'node:timers/promises';

/** How long a node may keep answering after it was stopped or paused. */
const OUT_OF_SERVICE_MS = 5000;
const POLL_MS = 100;
/** If Gameday's own event loop stalls for longer, a probe can time out although the node answers. */
const STALL_MS = 500;

interface Probed {
  readonly name: string;
  readiness(): Promise<true | string>;
}

/**
 * Resolves when the node is no longer ready, and rejects if it stays ready.
 * @param what completes the error message `node 1 still answers 5 s after …`
 */
export async function untilOutOfService(node: Probed, what: string, signal: AbortSignal): Promise<void> {
  const deadline = performance.now() + OUT_OF_SERVICE_MS;
  for (;;) {
    const { isReady, hasStalled } = await probe(node);
    if (!isReady && !hasStalled) return;
    if (performance.now() > deadline) {
      if (!isReady) return;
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
