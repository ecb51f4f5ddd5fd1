/** The containers that a team's `prometheus.yml` scrapes: where they are, and when they are ready. */

import { isSameReplica, type Replica, type ReplicaPort } from '../../inputs/compose/hosts.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { isProxy } from '../../inputs/compose/roles.ts';
import type { Cluster } from '../../members/types.ts';
import { docker } from '../../programs/docker.ts';
import { type Addresses, publishedPort } from './addresses.ts';
import { ContainerNode } from './container_node.ts';
import type { Publication } from './own_copy.ts';
import { answers, type Probe } from './readiness.ts';

/** Prints a line for each container, with its addresses in the order of its networks' names. */
const ADDRESSES = '{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}};';

/** How long a node that takes no load is waited for. Its target may be dead at home, too. */
const PATIENCE_MS = 20_000;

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
  const nodeOf = (replica: Replica) =>
    cluster.all.find(({ member }) => member instanceof ContainerNode && isSameReplica(member.container, replica));
  return {
    ...cluster,
    scrapedContainers: {
      layout,
      folder,
      publishedPort: (place) => publishedPort(publications, place),
      ipOf: (replica) => ips[members.findIndex(({ container }) => isSameReplica(container, replica))],
      isStopped: (replica) => nodeOf(replica)?.member.state === 'stopped',
      positionOf: (replica) => nodeOf(replica)?.index,
    },
  };
}

/** Counts a container as ready when its port, or one that is scraped, answers at all. */
export function answersAnywhere(place: ReplicaPort, layout: Layout, addresses: Addresses): Probe {
  const scraped = layout.scrapes.filter((each) => isSameReplica(each, place));
  // The node may count a request for another path than that of its metrics as an error.
  const paths = new Map([[place.port, '/'], ...scraped.map(({ port, path }) => [port, path] as const).reverse()]);
  const isOptional = layout.scrapeSources.file !== undefined && !takesLoad(place.service, layout);
  let giveUpAt = isOptional ? Date.now() + PATIENCE_MS : Number.POSITIVE_INFINITY;
  return async () => {
    const all = await Promise.all([...paths].map(([port, path]) => answers(addresses.of({ ...place, port }), path)()));
    if (!all.includes(true)) return Date.now() > giveUpAt || all[0]!;
    giveUpAt = Number.POSITIVE_INFINITY;
    return true;
  };
}

/** Whether the service is the entry, one that the entry needs, or one that may be behind a proxy which does not say. */
function takesLoad(service: string, { project, entry }: Layout): boolean {
  const needs = (name: string) => Object.keys(project.services[name]?.depends_on ?? {});
  const needed = new Set([entry.service]);
  for (const name of needed) for (const other of needs(name)) needed.add(other);
  return needed.has(service) || (needed.size === 1 && isProxy(entry.service, project.services[entry.service]!));
}
