/** The containers of a project, and the names and addresses under which the team's Prometheus reaches them. */

import type { ComposeProject } from './project.ts';
import { HOST_NAMES, hostNamesOf, publishedAs, replicaNames, replicasOf, tcpPorts } from './services.ts';
import { isFields } from './yaml_file.ts';

export interface Replica {
  readonly service: string;
  /** The index of the container within its service, from 0. */
  readonly replica: number;
}

/** Names of the machine itself: those of Docker Desktop, and the gateway of Docker's default network. */
const MACHINE = [...HOST_NAMES, '[::1]', '172.17.0.1', 'gateway.docker.internal', 'docker.for.mac.localhost'];

export class Hosts {
  readonly project: ComposeProject;
  /** The services that the run starts. */
  readonly started: readonly string[];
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
      Array.from({ length: replicasOf(described) }, (_, replica) => ({ service, replica })),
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

  /** Returns the ports in containers that may answer at a URL. There are none if it is outside the project. */
  behind({ hostname, port: written, protocol }: URL): (Replica & { readonly port: number })[] {
    const port = Number(written || (protocol === 'https:' ? 443 : 80));
    if (!MACHINE.includes(hostname)) return this.named(hostname).map((container) => ({ ...container, port }));
    const published = this.all.flatMap(({ service, replica }) => {
      const described = this.project.services[service]!;
      // The replicas share a range of ports, and one of them gets a single port.
      const isOwn = (range: number[]) =>
        range.includes(port) && (replicasOf(described) === 1 || range[replica] === port);
      const found = tcpPorts(described).find((each) => isOwn(publishedAs(each)));
      return found === undefined ? [] : [{ service, replica, port: found.target }];
    });
    return this.#preferStarted(published);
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

export function isSameReplica(one: Replica, other: Replica): boolean {
  return one.service === other.service && one.replica === other.replica;
}

/** Returns the names that Docker gives to the networks of a service in the team's own project, sorted. */
export function networksOf({ name, services, networks }: ComposeProject, service: string): string[] {
  const keys = Object.keys(services[service]!.networks ?? { default: null });
  return keys.map((key) => String(Reflect.get(networks?.[key] ?? {}, 'name') ?? `${name}_${key}`)).sort();
}
