/** The places where real nodes can run. Containers are a case of `elsewhere`; `simulated/cluster.ts` has a clock of its own. */
import { type Place, placeOf } from '../place.ts';
import { connectElsewhere } from './elsewhere.ts';
import { ProcessCluster } from './process_cluster.ts';
import type { Cluster, ClusterOptions } from './types.ts';

/** Resolves when every node is ready; when it rejects, nothing is left running. */
type StartCluster = (options: ClusterOptions) => Promise<Cluster>;

const PLACES = {
  processes: ProcessCluster.start,
  elsewhere: connectElsewhere,
} satisfies Record<Place['name'], StartCluster>;

export function startCluster(options: ClusterOptions): Promise<Cluster> {
  return PLACES[placeOf(options.manifest).name](options);
}
