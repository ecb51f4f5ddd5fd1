/** Starts the groups of a cluster one after the other, with the set-up of the cluster in between. */

import type { ClusterPlan } from '../../api/system.ts';
import { groupsOf } from '../model/groups.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { setUpCluster, WAIT_SHARE } from './cluster_set_up.ts';
import { areReadyWithin, notReady, unreported, waitUntilReady } from './readiness.ts';
import type { ClusterNode, ClusterOptions } from './types.ts';

/**
 * Resolves when all members have started and the cluster is set up, which is before the nodes are ready. The nodes may need each
 * other to get ready, so only servers are waited for.
 * @param plan undefined if the cluster is set up already
 * @param start starts the members of one group, unless they run already
 */
export async function startGroups<Node extends ClusterNode>(
  all: readonly Node[],
  plan: ClusterPlan | undefined,
  given: ClusterOptions,
  start?: (members: readonly Node[], options: ClusterOptions, started: readonly Node[]) => Promise<void>,
): Promise<void> {
  const options = unreported(given);
  const { manifest, readyTimeoutMs, signal } = options;
  const started: Node[] = [];
  const setUpWhenListening = async (members: readonly ClusterNode[], group?: string) => {
    await untilListening(members, options);
    // Some nodes get ready only through the set-up, and others must be ready for it.
    await areReadyWithin(members, readyTimeoutMs * WAIT_SHARE, signal);
    await setUpCluster(started, plan!, options, group);
  };
  const isSetUpDue = plan !== undefined && manifest.setUpCluster !== undefined;
  for (const { name, takesLoad, setUpCluster: hook } of groupsOf(manifest)) {
    const members = remainingNodes(all).filter(({ group }) => group === name);
    if (!takesLoad) await untilListening(started, options);
    await start?.(members, options, started);
    started.push(...members);
    if (plan !== undefined && hook !== undefined) await setUpWhenListening(members, name);
    if (!takesLoad) await (isSetUpDue ? untilListening : waitUntilReady)(members, options);
  }
  if (isSetUpDue) await setUpWhenListening(started);
}

/** @throws CLUSTER_START */
async function untilListening(members: readonly ClusterNode[], options: ClusterOptions): Promise<void> {
  const { readyTimeoutMs, signal } = options;
  if (!(await areReadyWithin(members, readyTimeoutMs, signal, (member) => member.listens())))
    throw await notReady(members, readyTimeoutMs);
}
