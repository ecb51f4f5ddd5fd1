/** The ports on loopback through which k6, Prometheus and Gameday reach the containers of a run. The gateway relays them. */

import type { ElsewhereTarget, SystemManifest, SystemMetrics } from '../../../api/system.ts';
import { isSameReplica, type ReplicaPort } from '../../inputs/compose/hosts.ts';
import { groupOfService, type Layout, replicaPorts } from '../../inputs/compose/layout.ts';
import { type Endpoint, healthRequest, publishedAs, tcpPorts } from '../../inputs/compose/services.ts';
import type { TargetGroup } from '../../members/scraping.ts';
import { pathLabels } from '../../model/scrape_targets.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import type { Publication } from './own_copy.ts';

/**
 * Lists each port that the run or the script may use, without duplicates.
 * @param called the ports that the script names
 */
export function portsToPublish(layout: Layout, called: readonly Endpoint[] = []): ReplicaPort[] {
  const { project, started, nodes, entry, scrapes } = layout;
  const entries = replicaPorts(project, entry);
  const ofHealth = [...nodes, ...entries].flatMap((node) => {
    const request = healthRequest(project.services[node.service]!);
    return request === undefined ? [] : [{ ...node, port: request.port }];
  });
  const ofFile = started.flatMap((service) =>
    tcpPorts(project.services[service]!).map(({ target }) => ({ service, port: target })),
  );
  const ofScript = called.filter(({ service }) => started.includes(service));
  const ofClients = [...ofFile, ...ofScript].flatMap((endpoint) => replicaPorts(project, endpoint));
  const all = [...nodes, ...layout.servers, ...entries, ...scrapes, ...layout.logins, ...ofHealth, ...ofClients];
  return [
    ...new Map(
      all.map(({ service, replica, port }) => [`${service} ${replica} ${port}`, { service, replica, port }]),
    ).values(),
  ];
}

/** A project with Gameday's labels keeps the ports of its file. */
export function ownPublications({ project, started }: Layout): Publication[] {
  return started.flatMap((service) =>
    tcpPorts(project.services[service]!).flatMap((each) => {
      const [published] = publishedAs(each);
      return published ? { service, replica: 0, port: each.target, published, host: each.host_ip } : [];
    }),
  );
}

/** Returns the port on loopback that leads to a container's port. */
export function publishedPort(publications: readonly Publication[], place: ReplicaPort): number | undefined {
  return publications.find((each) => isSameReplica(each, place) && each.port === place.port)?.published;
}

export class Addresses {
  readonly #layout: Layout;
  readonly #publications: readonly Publication[];

  constructor(layout: Layout, publications: readonly Publication[]) {
    this.#layout = layout;
    this.#publications = publications;
  }

  /** Returns an address such as `127.0.0.1:20480`. */
  of(place: ReplicaPort): string {
    return `127.0.0.1:${publishedPort(this.#publications, place)!}`;
  }

  /** Returns a member's address. Its other ports are named by their numbers in the container, and as its group names them. */
  targetOf(place: ReplicaPort, groups: SystemManifest['groups']): ElsewhereTarget & object {
    const group = groupOfService(place.service, groups);
    const others = this.#publications.filter((each) => isSameReplica(each, place) && each.port !== place.port);
    const ports = others.flatMap(({ port, published }) => {
      const named = groups?.[group]?.ports.find(({ first }) => first === port);
      return [port, named?.name ?? port].map((name) => [name, published]);
    });
    return { url: `http://${this.of(place)}`, group, ports: Object.fromEntries(ports) };
  }

  /** Returns the nodes' targets for a manifest without `compose.prometheus`. */
  scrapeTargets(metrics: SystemMetrics | undefined): TargetGroup[] {
    const { intervalMs, timeoutMs } = scrapeTimes(metrics);
    return this.#layout.scrapes.map((scrape) => ({
      targets: [this.of(scrape)],
      labels: {
        ...pathLabels(scrape.path),
        ...scrape.labels,
        node: String(scrape.node),
        __scrape_interval__: `${intervalMs}ms`,
        __scrape_timeout__: `${timeoutMs}ms`,
      },
    }));
  }
}
