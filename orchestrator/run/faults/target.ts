/** Resolves a fault's target to nodes at the time of the injection. */

import type { Prng } from '../../../kit/prng.ts';
import { processesIn } from '../../model/process_share.ts';
import type { FaultGroup } from '../../model/scenario.ts';
import type { ClusterNode } from '../cluster/types.ts';

export type TargetNode = Pick<ClusterNode, 'index' | 'service' | 'state' | 'hasRole'>;

/**
 * Resolves a target: `leader` (or another role of the manifest), `follower`, `followers`, `any`, `all`, `node:N`,
 * `30%`, or the name of a backing service, such as `nats` or `nats:N`. The result is empty if no running node matches.
 * `all`, `followers`, a share and a whole service need each of their members to be running. Random choices come from
 * the run's generator, so a seed repeats them.
 */
export async function chooseTargets<N extends TargetNode>(
  target: string,
  members: readonly N[],
  random: Prng,
): Promise<readonly N[]> {
  const nodes = members.filter(({ service }) => service === undefined);
  const [service, number] = target.split(':');
  const servers = members.filter((server) => server.service === service);
  if (servers.length > 0) {
    const wanted = number === undefined ? servers : servers.slice(Number(number), Number(number) + 1);
    return wanted.every(({ state }) => state === 'running') ? wanted : [];
  }
  const share = processesIn(target, nodes.length)?.map((index) => nodes[index]!);
  if (share !== undefined) return share.every(({ state }) => state === 'running') ? share : [];
  const running = nodes.filter((node) => node.state === 'running');
  const numbered = /^node:(\d+)$/.exec(target);
  if (numbered) return running.filter((node) => node.index === Number(numbered[1]));
  if (target === 'any') return pick(running, random);
  const isAllRunning = running.length === nodes.length;
  if (target === 'all') return isAllRunning ? running : [];
  if (target !== 'follower' && target !== 'followers') return withRole(target, running);
  const [leader] = await withRole('leader', running);
  // Without a leader there are no followers yet.
  if (leader === undefined) return [];
  const followers = running.filter((node) => node !== leader);
  if (target === 'follower') return pick(followers, random);
  return isAllRunning ? followers : [];
}

async function withRole<N extends TargetNode>(role: string, nodes: readonly N[]): Promise<N[]> {
  const matches = await Promise.all(nodes.map((node) => node.hasRole(role)));
  return nodes.filter((_, index) => matches[index]).slice(0, 1);
}

function pick<N>(nodes: readonly N[], random: Prng): N[] {
  return nodes.length === 0 ? [] : [random.pick(nodes)];
}

/** The node positions in each group: as listed, or drawn by the seed for groups that are shares. */
export function divide(groups: readonly FaultGroup[], count: number, random: Prng): number[][] {
  const left = Array.from({ length: count }, (_, index) => index);
  return groups.map((group) => {
    if ('nodes' in group) return [...group.nodes];
    const members = Array.from({ length: group.size }, () => left.splice(random.integer(0, left.length), 1)[0]!);
    return members.sort((a, b) => a - b);
  });
}
