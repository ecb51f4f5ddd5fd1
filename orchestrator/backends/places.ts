/** The places where real nodes can run. Containers are a case of `elsewhere`; `simulated/cluster.ts` has a clock of its own. */
import { type Place, placeOf } from '../model/place.ts';
import type { Cluster, ClusterOptions } from '../run/cluster/types.ts';
import { connectElsewhere } from './elsewhere/cluster.ts';
import { ProcessCluster } from './processes/cluster.ts';

/** Resolves when every node is ready; when it rejects, nothing is left running. */
type StartCluster = (options: ClusterOptions) => Promise<Cluster>;

const PLACES = {
  processes: ProcessCluster.start,
  elsewhere: connectElsewhere,
} satisfies Record<Place['name'], StartCluster>;

export function startCluster(options: ClusterOptions): Promise<Cluster> {
  return PLACES[placeOf(options.manifest).name](options);
}
