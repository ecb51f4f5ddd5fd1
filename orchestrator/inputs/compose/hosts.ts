/** The containers of a project, and the addresses under which the team's scripts and its Prometheus reach them. */

import { type HostPort, hostPortOf, isLocalName, isLoopbackName, matchingKey } from '../../model/routes.ts';
import type { ComposeProject } from './project.ts';
import {
  type Endpoint,
  hostNamesOf,
  portsOf,
  publishedAs,
  replicaNames,
  replicasOf,
  usualServices,
} from './services.ts';
import { isFields } from './yaml_file.ts';

export interface Replica {
  readonly service: string;
  /** The index of the container within its service, from 0. */
  readonly replica: number;
}

/** A port of one container. */
export type ReplicaPort = Replica & Endpoint;

/** Entries in the form of k6's option `hosts`, such as `{ 'shop.example.org:443': '127.0.0.1:8443' }`. */
export type Aliases = Readonly<Record<string, string>>;

/** The names by which a container reaches the machine: those of Docker Desktop, and the gateway of Docker's default network. */
const MACHINE = ['host.docker.internal', 'gateway.docker.internal', '172.17.0.1'];

export class Hosts {
  readonly project: ComposeProject;
  /** The services that the run starts. */
  readonly started: readonly string[];
  /** A service without replicas counts as one container, since it still has its names. */
  readonly all: readonly Replica[];
  readonly #knownIp: (container: Replica) => string | undefined;

  /** @param knownIp the address of a container that runs */
  constructor(
    project: ComposeProject,
    started: readonly string[],
    knownIp: (container: Replica) => string | undefined = () => undefined,
  ) {
    this.project = project;
    this.started = started;
    this.#knownIp = knownIp;
    this.all = Object.entries(project.services).flatMap(([service, described]) =>
      Array.from({ length: replicasOf(described) || 1 }, (_, replica) => ({ service, replica })),
    );
  }

  /** Returns the container's IP address. One that does not run gets an address that is reserved for benchmarks. */
  ipOf(container: Replica): string {
    const place = this.all.findIndex((each) => isSameReplica(each, container));
    return this.#knownIp(container) ?? `198.18.${place >> 8}.${place & 255}`;
  }

  /** Returns the containers that Docker's DNS gives for a name, or the one that has an IP address. */
  named(host: string): Replica[] {
    const { project } = this;
    const name = host.toLowerCase().replace(/^tasks\.|\.$/g, '');
    const isAmong = (names: readonly string[], service: string) => {
      const networks = networksOf(project, service).map((network) => `.${network}`);
      return names.some((each) => ['', ...networks].some((domain) => `${each}${domain}`.toLowerCase() === name));
    };
    const alone = this.all.filter(
      (each) =>
        isAmong(replicaNames(project, each.service, each.replica), each.service) ||
        [this.ipOf(each), ...this.#fixedIps(each.service)].includes(name),
    );
    const shared = this.all.filter(({ service }) => isAmong(hostNamesOf(project, service), service));
    return this.#preferStarted(alone.length > 0 ? alone : shared);
  }

  /** Lists the ports of the machine that the project publishes. A started service comes before one that is left out. */
  published(protocol = 'tcp'): (readonly [number, ReplicaPort])[] {
    const { services } = this.project;
    return [...new Set([...this.started, ...Object.keys(services)])].flatMap((service) =>
      portsOf(services[service]!, protocol).flatMap((each) =>
        // Replicas take the ports of a range one after the other.
        publishedAs(each).map((number, position) => {
          const replica = position < replicasOf(services[service]!) ? position : 0;
          return [number, { service, port: each.target, replica }] as const;
        }),
      ),
    );
  }

  /**
   * Returns the ports in containers that may answer at an address. There are none if it is outside the project.
   * @param onMachine the port of this machine to which the caller's own names map the address
   */
  behind({ host, port }: HostPort, onMachine?: number): ReplicaPort[] {
    const wanted = onMachine ?? (isLoopbackName(host) || MACHINE.includes(host) ? port : undefined);
    const [, published] = this.published().find(([number]) => number === wanted) ?? [];
    const named = isLoopbackName(host) ? [] : this.named(host);
    if (named.some(({ service }) => service !== published?.service)) return named.map((each) => ({ ...each, port }));
    return published === undefined ? [] : [published];
  }

  /** Services of different profiles may have one name or port. */
  #preferStarted<Found extends Replica>(found: Found[]): Found[] {
    const started = found.filter(({ service }) => this.started.includes(service));
    return started.length > 0 ? started : found;
  }

  #fixedIps(service: string): unknown[] {
    const networks: unknown[] = Object.values(this.project.services[service]!.networks ?? {});
    return networks.filter(isFields).map(({ ipv4_address }) => ipv4_address);
  }
}

/**
 * Returns the container's port that a script reaches at an address such as `shop.test:8080` or `http://api:3000/v1`.
 * @param started by default the services without a profile
 * @param aliases the script's own `hosts`, and the names of /etc/hosts
 */
export function placeAt(
  { project, started }: { readonly project: ComposeProject; readonly started?: readonly string[] },
  written: string,
  aliases: Aliases = {},
): ReplicaPort | undefined {
  const address = hostPortOf(written);
  if (address === undefined) return undefined;
  const { host, port } = address;
  const keys = Object.keys(aliases);
  const alias = aliases[matchingKey(keys, `${host}:${port}`) ?? matchingKey(keys, host) ?? ''];
  const [, aliasHost = alias ?? '', aliasPort = port] = /^([^:]*|\[.*\]):(\d+)$/.exec(alias ?? '') ?? [];
  const onMachine = isLoopbackName(aliasHost) || isLocalName(host) ? Number(aliasPort) : undefined;
  return new Hosts(project, started ?? usualServices(project)).behind(address, onMachine)[0];
}

export function isSameReplica(one: Replica, other: Replica): boolean {
  return one.service === other.service && one.replica === other.replica;
}

/** Returns the names that Docker gives to the networks of a service in the team's own project, sorted. */
export function networksOf({ name, services, networks }: ComposeProject, service: string): string[] {
  const keys = Object.keys(services[service]!.networks ?? { default: null });
  return keys.map((key) => String(Reflect.get(networks?.[key] ?? {}, 'name') ?? `${name}_${key}`)).sort();
}
