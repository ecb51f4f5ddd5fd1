/** When a container is ready whose metrics may need credentials or TLS, or may not exist, as with a team's `prometheus.yml`. */

import { isSameReplica, type ReplicaPort } from '../../inputs/compose/hosts.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { isProxy } from '../../inputs/compose/roles.ts';
import type { Addresses } from './addresses.ts';
import { answers, type Probe } from './readiness.ts';

/** How long a node that takes no load is waited for. Its target may be dead at home, too. */
const PATIENCE_MS = 20_000;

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
