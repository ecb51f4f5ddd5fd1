/**
 * Starts the nodes of a cluster. A node with a set-up waits for the nodes before it, since it may copy their data.
 * That wait is limited: in a system with a quorum, the first node is not ready until others run. And without a path or a connection,
 * "ready" means only that a port is open. So a set-up that fails while the earlier nodes are not known to serve is tried again.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { PAUSES_MS, STEP_FAILED, WAIT_SHARE } from '../../members/cluster_set_up.ts';
import { areReadyWithin } from '../../members/readiness.ts';
import type { ClusterOptions } from '../../members/types.ts';
import { hasCode } from '../../model/error.ts';
import type { ProcessNode } from './node.ts';

type Options = Pick<ClusterOptions, 'readyTimeoutMs' | 'signal'>;

/** Resolves when all nodes have started, which is before they are ready. @param started the nodes of earlier groups */
export async function startInOrder(
  nodes: readonly ProcessNode[],
  options: Options,
  started: readonly ProcessNode[] = [],
): Promise<void> {
  let needsQuorum = false;
  for (const [position, node] of nodes.entries()) {
    options.signal.throwIfAborted();
    if (node.member.needsSetUp)
      needsQuorum = !(await setUpAfter([...started, ...nodes.slice(0, position)], node, needsQuorum, options));
    await node.start();
  }
}

/**
 * @param needsQuorum the set-up of the previous node has succeeded while the nodes before it were not ready
 * @returns whether the earlier nodes were ready
 */
async function setUpAfter(
  earlier: readonly ProcessNode[],
  node: ProcessNode,
  needsQuorum: boolean,
  options: Options,
): Promise<boolean> {
  const { readyTimeoutMs, signal } = options;
  const showsService = earlier.every((each) => each.showsService);
  for (let tries = 0; ; tries += 1) {
    const waitMs = needsQuorum && tries === 0 ? 0 : readyTimeoutMs * WAIT_SHARE;
    const wereReady = await areReadyWithin(earlier, waitMs, signal);
    try {
      await node.member.setUp(signal);
      return wereReady;
    } catch (error) {
      const couldBeEarly = earlier.length > 0 && !(wereReady && showsService);
      const hasFailed = hasCode(error, 'CLUSTER_START') && error.details.reason === STEP_FAILED;
      if (!hasFailed || !couldBeEarly || tries === PAUSES_MS.length) throw error;
    }
    await delay(PAUSES_MS[tries], undefined, { signal }).catch(() => signal.throwIfAborted());
  }
}
