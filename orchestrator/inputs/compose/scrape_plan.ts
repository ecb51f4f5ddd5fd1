/** Plans what a run scrapes: the targets of the team's `prometheus.yml`, and the nodes that it lacks. */

import type { ComposeNodes, SystemMetrics } from '../../../api/system.ts';
import type { UnscrapedTarget } from '../../model/scrape_targets.ts';
import { type Hosts, isSameReplica, type ReplicaPort } from './hosts.ts';
import type { PrometheusFile } from './scrape_file.ts';
import { findTargets, type TeamTarget } from './scrape_jobs.ts';
import type { Labels } from './scrape_relabelling.ts';
import { replicaNames, replicasOf } from './services.ts';

export interface Scrape extends ReplicaPort {
  readonly path: string;
  /** The labels of the target's series. */
  readonly labels: Labels;
  /** The position of the node whose target this is; absent for all other targets. */
  readonly node?: number | undefined;
  /** Absent for a node that is scraped as the manifest's `metrics` says. */
  readonly target?: TeamTarget;
}

export interface ScrapePlan {
  /** One entry for each container that may answer a target. */
  readonly scrapes: readonly Scrape[];
  /** The ports at which jobs get their tokens. */
  readonly logins: readonly ReplicaPort[];
  readonly leftOut: readonly UnscrapedTarget[];
}

export interface ScrapeSources {
  readonly file?: PrometheusFile | undefined;
  readonly metrics?: SystemMetrics | undefined;
  readonly jobs?: ComposeNodes['jobs'];
}

export function planScrapes(
  { file, metrics, jobs }: ScrapeSources,
  hosts: Hosts,
  nodes: readonly ReplicaPort[],
): ScrapePlan {
  const { targets = [], leftOut = [] } = file === undefined ? {} : findTargets(file, hosts);
  const listed = targets.flatMap((target) =>
    target.places.map((place): Scrape => ({ ...place, path: target.url.pathname, labels: target.labels, target })),
  );
  const ofNodes = nodes.map((place): Scrape | undefined => {
    const rank = ({ port, path, target }: Scrape) =>
      Number(target!.places.length > 1) * 4 + Number(path !== metrics?.path) * 2 + Number(port !== place.port);
    const own = listed.filter((scrape) => isSameReplica(scrape, place) && !scrape.target!.isProbe);
    if (own.length > 0 || metrics === undefined) return own.toSorted((a, b) => rank(a) - rank(b))[0];
    const labels = { job: jobs?.[place.service] ?? metrics.job ?? place.service, instance: instanceName(hosts, place) };
    return { ...place, path: metrics.path, labels };
  });
  const others = listed.filter((scrape) => !ofNodes.includes(scrape));
  const scrapes = [...ofNodes.flatMap((scrape, node) => (scrape ? [{ ...scrape, node }] : [])), ...others];
  return { scrapes, logins: targets.flatMap(({ login }) => login?.places ?? []), leftOut };
}

/** Returns `api:8080`, or `shop-api-2:8080` for one of several replicas. */
export function instanceName({ project }: Hosts, { service, replica, port }: ReplicaPort): string {
  const isAlone = replicasOf(project.services[service]!) === 1;
  return `${isAlone ? service : replicaNames(project, service, replica)[0]}:${port}`;
}
