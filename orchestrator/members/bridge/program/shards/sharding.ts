/** Puts together what the bridge does for a manifest with `shardOf` or `routes`. */

import type { Plan, System } from '../../../../../api/system.ts';
import type { DrivenNode } from '../driven_node.ts';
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
