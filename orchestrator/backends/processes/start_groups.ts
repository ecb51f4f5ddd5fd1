/** Starts the groups of a cluster one after the other, with the set-up of the cluster in between. */
import { setTimeout as delay } from 'node:timers/promises';
import { assertRunning, notReady, waitUntilReady } from '../../members/readiness.ts';
import type { ClusterOptions } from '../../members/types.ts';
import { groupsOf } from '../../model/groups.ts';
import type { ClusterSetUp } from './cluster_set_up.ts';
import type { ProcessNode } from './node.ts';
import { areReadyWithin, startInOrder, WAIT_SHARE } from './start_order.ts';

const POLL_MS = 50;

/**
 * Resolves when all members have started and the cluster is set up, which is before the nodes are ready. The nodes may need each
 * other to get ready, so only servers are waited for.
 */
export async function startGroups(
  membersByGroup: ReadonlyMap<string, readonly ProcessNode[]>,
  setUp: ClusterSetUp,
  options: ClusterOptions,
): Promise<void> {
  const { manifest, readyTimeoutMs, signal } = options;
  const started: ProcessNode[] = [];
  const setUpWhenListening = async (members: readonly ProcessNode[], group?: string) => {
    await untilListening(members, options);
    // Some nodes get ready only through the set-up, and others must be ready for it.
    await areReadyWithin(members, readyTimeoutMs * WAIT_SHARE, signal);
    await setUp.run(members[0]!, group);
  };
  const isSetUpDue = setUp.isNeeded && manifest.setUpCluster !== undefined;
  for (const { name, takesLoad, setUpCluster } of groupsOf(manifest)) {
    const members = membersByGroup.get(name)!;
    if (!takesLoad) await untilListening(started, options);
    await startInOrder(members, options, started);
    started.push(...members);
    if (setUp.isNeeded && setUpCluster !== undefined) await setUpWhenListening(members, name);
    if (!takesLoad) await (isSetUpDue ? untilListening : waitUntilReady)(members, options);
  }
  if (isSetUpDue) await setUpWhenListening(started);
}

/** @throws CLUSTER_START */
async function untilListening(members: readonly ProcessNode[], options: ClusterOptions): Promise<void> {
  const deadline = performance.now() + options.readyTimeoutMs;
  for (;;) {
    options.signal.throwIfAborted();
    assertRunning(members);
    const listens = await Promise.all(members.map((member) => member.listens()));
    if (listens.every(Boolean)) return;
    if (performance.now() > deadline) throw await notReady(members, options.readyTimeoutMs);
    await delay(POLL_MS);
  }
}
