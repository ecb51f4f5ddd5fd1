/** Tells `gameday watch` how the nodes of a run are, where only the run itself can reach them. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { refusalOf } from '../programs/loopback.ts';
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
export async function serveStatuses(
  nodes: readonly Asked[],
  roles: readonly string[],
): Promise<{ readonly url: string; stop(): void }> {
  const server = createServer(({ headers }, response) => {
    const refusal = refusalOf(headers);
    if (refusal !== undefined) return void response.writeHead(refusal.status).end(refusal.message);
    Promise.all(nodes.map((node) => statusOf(node, roles))).then(
      (statuses) => response.end(JSON.stringify(statuses)),
      () => response.writeHead(500).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop: () => server.close().closeAllConnections(),
  };
}

export async function askStatuses(url: string): Promise<readonly NodeStatus[]> {
  const response = await fetch(url, { signal: AbortSignal.timeout(ANSWER_MS) });
  if (!response.ok) throw new Error(`the run did not say how its nodes are: status ${response.status}`);
  return (await response.json()) as NodeStatus[];
}
