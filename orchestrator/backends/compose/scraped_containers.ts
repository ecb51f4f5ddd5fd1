/** Tells the run's Prometheus where the containers are, if the manifest names a `prometheus.yml`. */

import { isSameReplica } from '../../inputs/compose/hosts.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import type { Cluster } from '../../members/types.ts';
import { docker } from '../../programs/docker.ts';
import { publishedPort } from './addresses.ts';
import { ContainerNode } from './container_node.ts';
import type { Publication } from './own_copy.ts';

/** Prints a line for each container, with its addresses in the order of its networks' names. */
const ADDRESSES = '{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}};';

/** @param folder the folder of the copy, for the jobs and their secrets */
export async function withScrapedContainers(
  cluster: Cluster,
  layout: Layout,
  publications: readonly Publication[],
  folder: string,
): Promise<Cluster> {
  if (layout.scrapeSources.file === undefined) return cluster;
  const members = cluster.all.map(({ member }) => member).filter((member) => member instanceof ContainerNode);
  const lines = await docker(['inspect', '--format', ADDRESSES, ...members.map(({ id }) => id)]);
  const ips = lines.split('\n').map((line) => /[\d.]+/.exec(line)?.[0]);
  return {
    ...cluster,
    scrapedContainers: {
      layout,
      folder,
      publishedPort: (place) => publishedPort(publications, place),
      ipOf: (replica) => ips[members.findIndex(({ container }) => isSameReplica(container, replica))],
      isStopped: (replica) =>
        members.some(({ container, state }) => isSameReplica(container, replica) && state === 'stopped'),
    },
  };
}
