/** A cluster for one measurement: three nodes and one server, of the graph or of a peer, in fresh directories. */
import type { SystemManifest } from '../../api/system.ts';
import type { ClusterOptions } from '../../orchestrator/members/types.ts';
import { startCluster } from '../cluster.ts';
import type { Plan } from '../plan.ts';
import { Writers } from './writers.ts';

export const NODES = 3;

export type Side = Awaited<ReturnType<typeof startSide>>;

export async function startSide(
  { context, registry }: Plan,
  manifest: SystemManifest,
  more: Pick<ClusterOptions, 'openLinks'> = {},
) {
  const running = await startCluster(context, { registry, manifest, count: NODES, ...more });
  const writers = new Writers(running.urls);
  const dispose = async () => {
    await writers[Symbol.asyncDispose]();
    await running[Symbol.asyncDispose]();
  };
  return { urls: running.urls, writers, [Symbol.asyncDispose]: dispose };
}
