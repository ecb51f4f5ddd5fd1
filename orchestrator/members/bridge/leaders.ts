/** Finds out who leads. A cluster in which several nodes say that they lead has not recovered, even if each of them is ready. */
import { type BridgeState, LEADER } from '../../model/bridge.ts';
import { rivalsIn } from '../../model/shards.ts';
import { askBridge, shardsAtBridge } from '../../programs/bridge_api.ts';
import type { ClusterNode } from '../types.ts';

const ROLE_MS = 1000;

export interface Leadership {
  /** Whether all nodes have answered, and at most one leads, or one in each shard. A node that is silent may be a second leader. */
  readonly isSettled: boolean;
  /** The positions of the leaders, if there is more than one. */
  readonly rivals: readonly number[] | undefined;
  /** The shard that they say they lead. */
  readonly shard?: string | undefined;
}

/** Asks the nodes whether they lead. Only nodes behind the bridge are asked. */
export async function leadershipOf(nodes: readonly Pick<ClusterNode, 'index' | 'bridgeUrl'>[]): Promise<Leadership> {
  const asked = nodes.filter(({ bridgeUrl }) => bridgeUrl !== undefined);
  const roles = await Promise.all(
    asked.map(({ bridgeUrl }) => askBridge(`${bridgeUrl}/ready`, { timeoutMs: ROLE_MS }).catch(() => null)),
  );
  const leaders = asked.filter((_, position) => roles[position] === LEADER).map(({ index }) => index);
  const found = leaders.length > 1 ? await rivalsAmong(leaders, asked[0]!.bridgeUrl!) : undefined;
  return { isSettled: found === undefined && !roles.includes(null), rivals: undefined, ...found };
}

/**
 * Returns those of several leaders that are rivals. The leaders of different shards are none.
 * @param url that of any node at the bridge
 */
async function rivalsAmong(
  leaders: readonly number[],
  url: string,
): Promise<Omit<Leadership, 'isSettled'> | undefined> {
  const map = await shardsAtBridge(url).catch(() => undefined);
  return map === undefined ? { rivals: leaders } : rivalsIn(map, leaders);
}

/** Returns the series of the metric of leaders. With shards, a role says nothing unless its shard is known. */
export function leaderSeries({ roles, shards }: Pick<BridgeState, 'roles' | 'shards'>) {
  return roles.flatMap((role, index): { index: number; shard?: string; leads: boolean }[] =>
    shards === undefined
      ? [{ index, leads: role === LEADER }]
      : Object.entries(shards[index] ?? {}).map(([shard, own]) => ({
          index,
          shard,
          leads: role !== null && own === LEADER,
        })),
  );
}
