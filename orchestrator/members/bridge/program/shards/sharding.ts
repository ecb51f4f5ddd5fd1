/** Puts together what the bridge does for a manifest with `shardOf` or `routes`. */

import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Plan, System } from '../../../../../api/system.ts';
import { LEADER, READER_HEADER } from '../../../../model/bridge.ts';
import { NODE_HEADER, SEND_TO_HEADER, SHARD_HEADER, UNKNOWN_NODE } from '../../../../model/shards.ts';
import type { DrivenNode } from '../driven_node.ts';
import type { MethodCall } from '../methods.ts';
import { Mistake } from '../mistakes.ts';
import { ShardProbes } from './probes.ts';
import { ShardKeys, ShardRouter } from './router.ts';

type ShardFields = Pick<System, 'shardOf' | 'routes'>;

export interface Sharding {
  readonly router: ShardRouter;
  readonly probes: ShardProbes<DrivenNode>;
}

/** Returns undefined for a system whose nodes each hold everything. */
export function shardingOf(
  manifest: ShardFields,
  plan: Plan,
  nodes: readonly DrivenNode[],
  onMistake: (message: string) => void,
): Sharding | undefined {
  if (manifest.shardOf === undefined && !manifest.routes) return undefined;
  const keys = manifest.shardOf && new ShardKeys((key) => manifest.shardOf!(key, plan));
  const options = { nodes, keys, routes: manifest.routes === true, onMistake };
  const router = new ShardRouter(options);
  return { router, probes: new ShardProbes(options, router) };
}

/** Returns what `connect` returned, unless it has `shards` and the manifest does not say how a key finds its shard. */
export function fitToShards<Opened>({ shardOf, routes }: ShardFields, opened: Opened): Opened {
  if (shardOf !== undefined || routes || (opened as { shards?: unknown } | null)?.shards === undefined) return opened;
  throw new Mistake(
    'the connection has `shards`, so the manifest needs `shardOf`, or `routes: true` if the driver finds the node itself: see docs/reference/clusters.md',
  );
}

/** Makes a call of the load at the node that should get it, and tells the client which one that was. */
export async function callInShard<T>(
  sharding: Sharding | undefined,
  asked: DrivenNode,
  call: MethodCall,
  { request, response }: { readonly request: IncomingMessage; readonly response: ServerResponse },
  perform: (node: DrivenNode) => Promise<T>,
): Promise<T> {
  if (sharding === undefined) return perform(asked);
  const { router } = sharding;
  const { headers } = request;
  response.setHeader(NODE_HEADER, UNKNOWN_NODE);
  const shards = [...new Set(router.shardsOf(call.keys))];
  if (shards.length === 1) response.setHeader(SHARD_HEADER, encodeURIComponent(shards[0]!));
  const { node, index } = await router.route(asked, call, shards, {
    toLeader: headers[SEND_TO_HEADER] === LEADER,
    isReader: headers[READER_HEADER] !== undefined,
  });
  response.setHeader(NODE_HEADER, index);
  return router.watch(node, () => perform(node));
}
