/** Tells the clients of a load which nodes are members now. `loadtests/lib/members.ts` asks. */
import type { ClusterNode } from '../members/types.ts';
import { serveJson } from '../programs/loopback.ts';

/** Answers every request with the indices of the members, as JSON. */
export function serveMembers(nodes: readonly Pick<ClusterNode, 'index' | 'isOutside'>[]) {
  const members = async () => nodes.filter(({ isOutside }) => !isOutside).map(({ index }) => index);
  return serveJson(members, { keepAliveTimeout: 0 });
}
