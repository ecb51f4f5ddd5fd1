/** Finds where an address leads in the user's own project, and maps all such addresses to the ports of the run's copy. */

import {
  hostNamesOf,
  type Layout,
  publishedAs,
  type ReplicaPort,
  replicaNames,
  replicasOf,
  tcpPorts,
} from '../../inputs/index.ts';
import {
  type HostPort,
  hostPortOf,
  isLocalName,
  isLoopbackName,
  LOCAL_DOMAINS,
  matchingKey,
} from '../../model/index.ts';

/** Entries in the form of k6's option `hosts`, such as `{ 'shop.example.org:443': '127.0.0.1:8443' }`. */
export type Hosts = Readonly<Record<string, string>>;

/** The host names that k6 accepts in its option `hosts`. Compose also allows underscores. */
export const K6_HOST = /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/i;

export interface Call extends HostPort {
  readonly place: ReplicaPort;
}

/** Returns the names that a file in the form of /etc/hosts gives to this machine. */
export function localAliases(text: string): Hosts {
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim().toLowerCase().split(/\s+/));
  const names = lines.flatMap(([address = '', ...rest]) => (isLoopbackName(address) ? rest : []));
  return Object.fromEntries(names.map((name) => [name, '127.0.0.1']));
}

/** Lists the ports of the host that the project publishes. A started service comes before one that is left out. */
function publishedPorts({ project, started }: Layout): (readonly [number, ReplicaPort])[] {
  return [...new Set([...started, ...Object.keys(project.services)])].flatMap((service) => {
    const described = project.services[service]!;
    return tcpPorts(described).flatMap((each) =>
      // Replicas take the ports of a range one after the other.
      publishedAs(each).map((number, position) => {
        const replica = position < replicasOf(described) ? position : 0;
        return [number, { service, port: each.target, replica }] as const;
      }),
    );
  });
}

export function publishedAt(layout: Layout, port: number): ReplicaPort | undefined {
  return publishedPorts(layout).find(([number]) => number === port)?.[1];
}

/**
 * Returns the container's port to which the address leads at the user's, or undefined if it is outside the project.
 * @param aliases the script's own `hosts`, and the names of /etc/hosts
 */
export function placeAt(layout: Layout, { host, port }: HostPort, aliases: Hosts): ReplicaPort | undefined {
  const { project } = layout;
  const keys = Object.keys(aliases);
  const alias = aliases[matchingKey(keys, `${host}:${port}`) ?? matchingKey(keys, host) ?? ''];
  const [, aliasHost = alias ?? '', aliasPort = port] = /^([^:]*|\[.*\]):(\d+)$/.exec(alias ?? '') ?? [];
  const published = isLoopbackName(aliasHost) || isLocalName(host) ? publishedAt(layout, Number(aliasPort)) : undefined;
  const hasName = (names: readonly string[]) => names.some((name) => name.toLowerCase() === host);
  const service = Object.keys(project.services).find((name) => hasName(hostNamesOf(project, name)));
  if (service === undefined || service === published?.service || isLoopbackName(host)) return published;
  const replicas = [...Array(replicasOf(project.services[service]!)).keys()];
  return { service, port, replica: replicas.find((each) => hasName(replicaNames(project, service, each))) ?? 0 };
}

/**
 * Returns the key of `hosts` for an address that the script names. k6 takes `user_service` only as `*service`, so there is
 * none if another of the script's hosts has the same ending and port.
 */
export function keyOf(call: Call, all: readonly Call[]): string | undefined {
  const { host, port } = call;
  if (K6_HOST.test(host)) return `${host}:${port}`;
  const ending = host.replace(/.*_/, '');
  const rivals = all.filter((other) => other.host !== host && other.port === port && other.host.endsWith(`_${ending}`));
  return K6_HOST.test(ending) && rivals.length === 0 ? `*${ending}:${port}` : undefined;
}

export interface MapOptions {
  /** The ports that the copy publishes. */
  readonly places: readonly ReplicaPort[];
  /** The addresses in the project that the script names. */
  readonly calls: readonly Call[];
  /** The script's own `hosts`. */
  readonly ownHosts: Hosts;
  /** The ports on which k6 also has to reach another machine, such as a login server. */
  readonly sharedPorts: readonly number[];
}

/**
 * Maps keys of `hosts` to the containers' ports. A published port is taken under every host name, so that no redirect and no
 * computed name reaches the user's own containers.
 */
export function hostMap(
  layout: Layout,
  { places, calls, ownHosts, sharedPorts }: MapOptions,
): Map<string, ReplicaPort> {
  const { project, started, entry } = layout;
  const local = ['127.0.0.1', '0.0.0.0', ...LOCAL_DOMAINS.flatMap((domain) => [domain, `*.${domain}`])];
  const ofHost = publishedPorts(layout)
    .toReversed()
    .flatMap(([port, place]) =>
      (sharedPorts.includes(port) ? local : ['*']).map((host) => [`${host}:${port}`, place] as const),
    );
  const ofNetwork = places.flatMap((place) => {
    const { service, replica, port } = place;
    const names = replica === 0 ? hostNamesOf(project, service) : replicaNames(project, service, replica);
    return names.filter((name) => K6_HOST.test(name)).map((name) => [`${name.toLowerCase()}:${port}`, place] as const);
  });
  const ofScript = Object.entries(ownHosts).flatMap(([key, value]) => {
    const target = /:\d+$/.test(value) ? hostPortOf(value) : undefined;
    const place = target && isLoopbackName(target.host) ? publishedAt(layout, target.port) : undefined;
    return place === undefined ? [] : [[key, place] as const];
  });
  const named = calls.flatMap((call) => {
    const key = keyOf(call, calls);
    return key === undefined ? [] : [[key, call.place] as const];
  });
  // If the run leaves a proxy out, the entry takes its requests.
  const inCopy = (place: ReplicaPort) => (started.includes(place.service) ? place : { ...entry, replica: 0 });
  return new Map([...ofHost, ...ofNetwork, ...ofScript, ...named].map(([key, place]) => [key, inCopy(place)]));
}
