/** Resolves the targets that name a role in a system with shards. They mean the nodes of one shard that the load uses. */
import type { Prng } from '../../basics/prng.ts';
import type { ClusterNode } from '../members/types.ts';
import { LEADER } from '../model/bridge.ts';
import { holdersOf, leadersIn, ROUTER, type ShardMap, shardNames } from '../model/shards.ts';
import { entriesAtBridge, shardsAtBridge } from '../programs/bridge_api.ts';

const TARGETS = [LEADER, 'follower', 'followers', 'any'];
const FIRST_ENTRY_MS = 500;

type Node = Pick<ClusterNode, 'index' | 'state'> & Partial<Pick<ClusterNode, 'bridgeUrl'>>;

/**
 * Returns undefined if shards make no difference to the target, and nothing if no node matches now.
 * @param nodes those that no permanent fault has taken out
 */
export async function shardTargets<N extends Node>(
  target: string,
  nodes: readonly N[],
  random: Prng,
): Promise<N[] | undefined> {
  const url = nodes[0]?.bridgeUrl;
  const map = url === undefined || !TARGETS.includes(target) ? undefined : await shardsAtBridge(url).catch(() => null);
  // The run reports a bridge that does not answer.
  if (map === null) return [];
  if (map === undefined) return undefined;
  const hasShards = shardNames(map).length > 0;
  // The target may name a group that holds no data, such as routers or controllers.
  if (hasShards && nodes.every(({ index }) => map.nodes[index]?.shards === undefined)) return undefined;
  if (map.hasShardOf && hasShards) return chooseInShards(target, usedShards(map), map, nodes, random);
  // Without `shardOf`, only their entries show which nodes the load uses.
  const withRoles = nodes.filter(({ index, state }) => state === 'running' && map.nodes[index]?.hasRole);
  if (target === 'any' || withRoles.length === 0) return undefined;
  const filled = await withEntries(withRoles);
  const theirShards = shardNames({ nodes: filled.map(({ index }) => map.nodes[index]!) });
  if (hasShards) return chooseInShards(target, theirShards, map, nodes, random);
  const fitting = filled.filter(({ index }) => {
    const { role } = map.nodes[index]!;
    return role !== null && role !== ROUTER && (role === LEADER) === (target === LEADER);
  });
  return target === 'followers' || fitting.length === 0 ? fitting : [random.pick(fitting)];
}

/** Returns the shards that the load has used, or all if there was no load. */
function usedShards(map: ShardMap): string[] {
  const all = shardNames(map);
  const used = all.filter((shard) => Object.hasOwn(map.used, shard));
  return used.length > 0 ? used : all;
}

/** Draws one of the shards in which the target can be found. */
function chooseInShards<N extends Pick<Node, 'index' | 'state'>>(
  target: string,
  shards: readonly string[],
  map: Pick<ShardMap, 'nodes'>,
  nodes: readonly N[],
  random: Prng,
): N[] {
  const isRunning = ({ state }: N) => state === 'running';
  const among = (indices: readonly number[]) => nodes.filter(({ index }) => indices.includes(index));
  const choices = shards.flatMap((shard): N[][] => {
    const holders = among(holdersOf(map, shard));
    if (target === 'any') return holders.filter(isRunning).map((node) => [node]);
    const [leader] = among(leadersIn(map, shard)).filter(isRunning);
    // Without a leader there are no followers yet.
    if (leader === undefined) return [];
    if (target === LEADER) return [[leader]];
    const followers = holders.filter((node) => node !== leader);
    if (target === 'follower') return followers.filter(isRunning).map((node) => [node]);
    return followers.length > 0 && followers.every(isRunning) ? [followers] : [];
  });
  const routers = nodes.filter((node) => isRunning(node) && map.nodes[node.index]?.shards === undefined);
  if (target === 'any') choices.push(...routers.map((node) => [node]));
  // A follower of one shard may lead another.
  const leading = shards.flatMap((shard) => leadersIn(map, shard));
  const plain = target.startsWith('follower')
    ? choices.filter((choice) => !choice.some(({ index }) => leading.includes(index)))
    : [];
  if (plain.length > 0) return random.pick(plain);
  return choices.length === 0 ? [] : random.pick(choices);
}

/** Returns the nodes whose `readAll` has an entry, or all of them if none has. */
async function withEntries<N extends Node>(nodes: readonly N[]): Promise<readonly N[]> {
  const hasEntry = async ({ bridgeUrl }: N) => {
    for await (const _ of entriesAtBridge(bridgeUrl!, AbortSignal.timeout(FIRST_ENTRY_MS))) return true;
    return false;
  };
  // A node that takes long to answer probably has many.
  const have = await Promise.all(nodes.map((node) => hasEntry(node).catch(() => true)));
  return have.includes(true) ? nodes.filter((_, place) => have[place]) : nodes;
}
