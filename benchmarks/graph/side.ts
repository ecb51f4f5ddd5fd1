/** A cluster for one measurement: three nodes and one server, of the graph or of a peer, in fresh directories. */
import { join } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import type { ProcessCluster } from '../../orchestrator/backends/processes/cluster.ts';
import type { ClusterOptions } from '../../orchestrator/run/cluster/types.ts';
import { startCluster } from '../start_cluster.ts';
import type { GraphPlan } from './plan.ts';
import { Writers } from './writers.ts';

export const NODES = 3;
const STOP_MS = 10_000;
let started = 0;

export class Side implements AsyncDisposable {
  readonly cluster: ProcessCluster;
  readonly writers: Writers;

  private constructor(cluster: ProcessCluster, writers: Writers) {
    this.cluster = cluster;
    this.writers = writers;
  }

  static async start(
    { context, registry }: GraphPlan,
    manifest: SystemManifest,
    more: Pick<ClusterOptions, 'openLinks'> = {},
  ): Promise<Side> {
    const directory = join(context.directory, `side-${++started}`);
    const cluster = await startCluster(context, directory, { registry, manifest, count: NODES, ...more });
    return new Side(
      cluster,
      new Writers(
        cluster.nodes.map(({ url }) => url),
        `side${started}-`,
      ),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.writers[Symbol.asyncDispose]();
    await this.cluster.stop(STOP_MS);
  }
}
