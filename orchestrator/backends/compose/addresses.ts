/** The ports on loopback through which k6, Prometheus and Gameday reach the containers of a run. */

import type { SystemMetrics } from '../../../api/system.ts';
import {
  type Endpoint,
  endpointAt,
  HOST_NAMES,
  healthRequest,
  hostNamesOf,
  type Layout,
  publishedAs,
  type ReplicaPort,
  replicaPorts,
  runsK6,
  tcpPorts,
} from '../../inputs/index.ts';
import { scrapeTimes } from '../../model/index.ts';
import { isAddressName } from '../../programs/index.ts';
import type { Front, TargetGroup } from '../../run/index.ts';
import type { Publication } from './own_copy.ts';

/** The host names that k6 accepts in its option `hosts`. */
const K6_HOST = /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/i;

/** Lists each port that the run or the script may use, without duplicates. */
export function portsToPublish(layout: Layout): ReplicaPort[] {
  const { project, started, nodes, entry, scrapes } = layout;
  const entries = replicaPorts(project, entry);
  const ofHealth = [...nodes, ...entries].flatMap((node) => {
    const request = healthRequest(project.services[node.service]!);
    return request === undefined ? [] : [{ ...node, port: request.port }];
  });
  const ofFile = started.flatMap((service) =>
    tcpPorts(project.services[service]!).map(({ target }) => ({ service, port: target, replica: 0 })),
  );
  const ofScript = Object.values(scriptVariables(layout)).flatMap((value) => {
    const endpoint = value.includes('://') ? endpointAt(project, value) : undefined;
    return endpoint === undefined ? [] : [{ ...endpoint, replica: 0 }];
  });
  const all = [...nodes, ...entries, ...scrapes, ...ofHealth, ...ofFile, ...ofScript];
  return [
    ...new Map(
      all.map(({ service, replica, port }) => [`${service} ${replica} ${port}`, { service, replica, port }]),
    ).values(),
  ];
}

/**
 * The variables that the project's own k6 service gives its script. An address is kept only if it leads to a service
 * other than the entry, because the run decides where the load goes.
 */
export function scriptVariables({ project, started, entry }: Layout): Record<string, string> {
  const loaders = Object.entries(project.services).filter(([name, service]) => runsK6(name, service));
  const variables = Object.entries(loaders.length === 1 ? (loaders[0]![1].environment ?? {}) : {});
  const isKept = (name: string, value: string) => {
    if (name.startsWith('K6_')) return false;
    if (!value.includes('://')) return value.startsWith('/') || !(isAddressName(name) || name.endsWith('PORT'));
    const service = endpointAt(project, value)?.service ?? '';
    return started.includes(service) && service !== entry.service;
  };
  return Object.fromEntries(
    variables.flatMap(([name, value]) => (value && isKept(name, value) ? [[name, value.replaceAll('$$', '$')]] : [])),
  );
}

export class Addresses {
  readonly #layout: Layout;
  readonly #publications: readonly Publication[];

  constructor(layout: Layout, publications: readonly Publication[]) {
    this.#layout = layout;
    this.#publications = publications;
  }

  /** Returns an address such as `127.0.0.1:20480`. */
  of({ service, replica, port }: ReplicaPort): string {
    const found = this.#publications.find(
      (each) => each.service === service && each.replica === replica && each.port === port,
    );
    return `127.0.0.1:${found!.published}`;
  }

  /** The other published ports of a node's container, named by their numbers in it. */
  otherPorts({ service, replica, port }: ReplicaPort): Record<string, number> {
    const others = this.#publications.filter(
      (each) => each.service === service && each.replica === replica && each.port !== port,
    );
    return Object.fromEntries(others.map((each) => [String(each.port), each.published]));
  }

  front(): Front {
    const { project, entry, started } = this.#layout;
    const urls = replicaPorts(project, entry).map((place) => `http://${this.of(place)}${entry.path}`);
    // If the run leaves a proxy out, the script must not reach the user's own proxy at those ports.
    const leftOut = Object.entries(project.services)
      .flatMap(([service, described]) => tcpPorts(described).map(({ target }) => ({ service, port: target })))
      .filter(({ service }) => !started.includes(service))
      .flatMap((endpoint) => this.#usualAddresses(endpoint))
      .map((address) => [address, this.of({ ...entry, replica: 0 })]);
    const first = this.#publications.filter(({ replica }) => replica === 0);
    const hosts = first.flatMap((place) => this.#usualAddresses(place).map((address) => [address, this.of(place)]));
    return { urls, hosts: Object.fromEntries([...leftOut, ...hosts]) };
  }

  scrapeTargets(metrics: SystemMetrics | undefined): TargetGroup[] {
    const { intervalMs, timeoutMs } = scrapeTimes(metrics);
    return this.#layout.scrapes.map((scrape) => {
      const { pathname, searchParams } = new URL(scrape.path, 'http://localhost');
      return {
        targets: [this.of(scrape)],
        labels: {
          __metrics_path__: decodeURIComponent(pathname),
          ...Object.fromEntries([...searchParams].map(([name, value]) => [`__param_${name}`, value])),
          ...scrape.labels,
          // Only nodes have a number. Prometheus treats an empty label as absent.
          node: String(scrape.node ?? ''),
          __scrape_interval__: `${intervalMs}ms`,
          __scrape_timeout__: `${timeoutMs}ms`,
        },
      };
    });
  }

  /** The addresses at which a script would reach this port in the user's own project. */
  #usualAddresses({ service, port }: Endpoint): string[] {
    const { project } = this.#layout;
    const published = tcpPorts(project.services[service]!).flatMap((each) =>
      each.target === port ? publishedAs(each) : [],
    );
    const names = hostNamesOf(project, service).filter((name) => K6_HOST.test(name));
    return [
      ...published.flatMap((number) => HOST_NAMES.map((host) => `${host}:${number}`)),
      ...names.map((name) => `${name}:${port}`),
    ];
  }
}
