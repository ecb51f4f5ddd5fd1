/** Finds out who leads. A cluster in which several nodes say that they lead has not recovered, even if each of them is ready. */
import { LEADER } from '../../model/index.ts';
import { askBridge } from '../../programs/index.ts';
import type { ClusterNode } from '../cluster/types.ts';

const ROLE_MS = 1000;

export interface Leadership {
  /** Whether all nodes have answered, and at most one leads. A node that is silent may be a second leader. */
  readonly isSettled: boolean;
  /** The positions of the leaders, if there is more than one. */
  readonly rivals: readonly number[] | undefined;
}

/** Asks the nodes whether they lead. Only nodes behind the bridge are asked. */
export async function leadershipOf(nodes: readonly Pick<ClusterNode, 'index' | 'bridgeUrl'>[]): Promise<Leadership> {
  const asked = nodes.filter(({ bridgeUrl }) => bridgeUrl !== undefined);
  const roles = await Promise.all(
    asked.map(({ bridgeUrl }) => askBridge(`${bridgeUrl}/ready`, { timeoutMs: ROLE_MS }).catch(() => null)),
  );
  const leaders = asked.filter((_, position) => roles[position] === LEADER).map(({ index }) => index);
  const rivals = leaders.length > 1 ? leaders : undefined;
  return { isSettled: rivals === undefined && !roles.includes(null), rivals };
}
