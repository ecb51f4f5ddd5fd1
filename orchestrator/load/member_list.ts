/** Tells the clients of a load which nodes are members now. `loadtests/lib/members.ts` asks. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ClusterNode } from '../members/types.ts';
import { refusalOf } from '../programs/loopback.ts';

export interface MemberList extends Disposable {
  readonly url: string;
}

/** Answers every request with the indices of the members, as JSON. */
export async function serveMembers(nodes: readonly Pick<ClusterNode, 'index' | 'isOutside'>[]): Promise<MemberList> {
  const server = createServer({ keepAliveTimeout: 0 }, ({ headers }, response) => {
    const refusal = refusalOf(headers);
    if (refusal !== undefined) return void response.writeHead(refusal.status).end(refusal.message);
    response.end(JSON.stringify(nodes.filter(({ isOutside }) => !isOutside).map(({ index }) => index)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}
