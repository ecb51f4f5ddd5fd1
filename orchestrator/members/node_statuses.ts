/** Tells `gameday watch` how the nodes of a run are, where only the run itself can reach them. */
import { serveJson } from '../programs/loopback.ts';
import type { ClusterNode } from './types.ts';

export interface NodeStatus {
  readonly ready: boolean;
  readonly roles: readonly string[];
}

type Asked = Pick<ClusterNode, 'isReady' | 'hasRole'>;

const ANSWER_MS = 5000;

export async function statusOf(node: Asked, roles: readonly string[]): Promise<NodeStatus> {
  const ready = await node.isReady();
  const has = await Promise.all(roles.map((role) => ready && node.hasRole(role)));
  return { ready, roles: roles.filter((_, place) => has[place]) };
}

/** Answers every request with the status of each node, in their order. */
export function serveStatuses(nodes: readonly Asked[], roles: readonly string[]) {
  return serveJson(() => Promise.all(nodes.map((node) => statusOf(node, roles))));
}

export async function askStatuses(url: string): Promise<readonly NodeStatus[]> {
  const response = await fetch(url, { signal: AbortSignal.timeout(ANSWER_MS) });
  if (!response.ok) throw new Error(`the run did not report the state of its nodes: status ${response.status}`);
  return (await response.json()) as NodeStatus[];
}
