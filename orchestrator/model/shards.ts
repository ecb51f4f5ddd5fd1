/** What the bridge knows of a system whose data are split into shards, and what follows from that. Pure. */
import type { SystemManifest } from '../../api/system.ts';
import { listText } from '../../basics/list_text.ts';
import { LEADER } from './bridge.ts';
import type { Span } from './verdict.ts';

/** The request header by which a client asks for the leader of its key's shard. Its value is `leader`. */
export const SEND_TO_HEADER = 'gameday-send-to';

/** The answer to a call has this header in a system with shards: the node that got the call, or -1 if that is not known. */
export const NODE_HEADER = 'gameday-node';
/** The checkers' `NO_NODE`. The bridge starts sooner without them. */
export const UNKNOWN_NODE = -1;

/** With `shardOf`, the answer to a call has this header: the shard of its key, percent-encoded. */
export const SHARD_HEADER = 'gameday-shard';

/** The role of a node that passes requests on, and holds no data. */
export const ROUTER = 'router';

/** A node's role in each shard that it holds. */
export type ShardRoles = Readonly<Record<string, string>>;

export interface NodeShards {
  /** What the node said at the last poll: `leader` if it leads a shard, null if it did not answer. */
  readonly role: string | null;
  /** Whether its connection has `role` or `shards`. If not, `role` says `leader` whenever it answers. */
  readonly hasRole: boolean;
  /** Its last answer to `shards()`, however old. Absent if it has never given one. */
  readonly shards?: ShardRoles;
  /** For each shard that it has ever held, the first time that it said so, and the time that it no longer did. */
  readonly held?: Readonly<Record<string, { readonly from: number; readonly to?: number }>>;
  /** The methods of its connection, as in `ConnectionMethods`. */
  readonly calls: readonly string[];
}

/** The answer to `GET /nodes/N/shards`, and `shards` in run.json, where it is from the end of the faults. */
export interface ShardMap {
  /** The manifest's `routes`. */
  readonly routes: boolean;
  readonly hasShardOf: boolean;
  /** By the index of the node. */
  readonly nodes: readonly NodeShards[];
  /** The load's calls by shard, with the times of the first and the last. Empty without `shardOf`. */
  readonly used: Readonly<Record<string, Span & { readonly calls: number }>>;
  /** With `routes`: the times in which calls of the load failed or hung. */
  readonly troubles: readonly Span[];
}

type Holdings = { readonly nodes: readonly Pick<NodeShards, 'shards'>[] };

/** Whether the manifest says that no node holds all the data. */
export function isSharded({ shardOf, routes }: Pick<SystemManifest, 'shardOf' | 'routes'>): boolean {
  return shardOf !== undefined || routes === true;
}

/** Whether it is known for each key which nodes hold it. */
export function knowsHolders({ hasShardOf, nodes }: ShardMap): boolean {
  return hasShardOf && nodes.some(({ shards }) => shards !== undefined);
}

/** Returns the shards that any node holds, in the order of their names. */
export function shardNames({ nodes }: Holdings): string[] {
  return sortedShards(nodes.flatMap(({ shards = {} }) => Object.keys(shards)));
}

export function sortedShards(shards: Iterable<string>): string[] {
  return [...new Set(shards)].sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
}

/** Returns the nodes that hold the shard, or did when they last answered. */
export function holdersOf({ nodes }: Pick<ShardMap, 'nodes'>, shard: string): number[] {
  return nodes.flatMap(({ shards = {} }, index) => (Object.hasOwn(shards, shard) ? [index] : []));
}

/** Returns each node's role in the shard: null if it does not answer, or does not hold the shard. */
export function rolesIn({ nodes }: Pick<ShardMap, 'nodes'>, shard: string): (string | null)[] {
  return nodes.map(({ role, shards = {} }) => (role !== null && Object.hasOwn(shards, shard) ? shards[shard]! : null));
}

/** Returns the nodes that answer, and say that they lead the shard. */
export function leadersIn(map: Pick<ShardMap, 'nodes'>, shard: string): number[] {
  return rolesIn(map, shard).flatMap((role, index) => (role === LEADER ? [index] : []));
}

/** Returns those of the nodes that say they lead the same shard, or undefined if no two do. Their last answers count. */
export function rivalsIn(map: Holdings, among: readonly number[]): { rivals: number[]; shard: string } | undefined {
  return shardNames(map)
    .map((shard) => ({ shard, rivals: among.filter((index) => map.nodes[index]?.shards?.[shard] === LEADER) }))
    .find(({ rivals }) => rivals.length > 1);
}

/** More shards than this are counted instead of named. */
const NAMED_MAX = 6;

/** Returns a phrase such as `shard 1`, `shards a and b`, or `12 shards`. */
export function shardsText(shards: readonly string[]): string {
  if (shards.length === 0) return 'no shard';
  if (shards.length > NAMED_MAX) return `${shards.length} shards`;
  return `${shards.length === 1 ? 'shard' : 'shards'} ${listText(sortedShards(shards))}`;
}

/** Returns a phrase such as `leader of shard 0, follower of shards 1 and 2`. */
export function shardRolesText(roles: ShardRoles): string {
  const words = [...new Set(Object.values(roles))].sort((a, b) => Number(b === LEADER) - Number(a === LEADER));
  const having = (word: string) => Object.keys(roles).filter((shard) => roles[shard] === word);
  return words.map((word) => `${word} of ${shardsText(having(word))}`).join(', ') || 'without a shard';
}
