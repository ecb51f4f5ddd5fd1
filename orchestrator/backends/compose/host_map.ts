/** Maps all addresses that lead into the user's own project to the ports of the run's copy. */

import { isIPv4 } from 'node:net';
import { type Aliases, Hosts, placeAt, type ReplicaPort } from '../../inputs/compose/hosts.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { hostNamesOf, replicaNames } from '../../inputs/compose/services.ts';
import { type HostPort, hostPortOf, isLoopbackName } from '../../model/routes.ts';
import { localHosts } from '../../programs/k6/machine_addresses.ts';

/** The host names that k6 accepts in its option `hosts`. Compose also allows underscores. */
const K6_HOST = /^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/i;

export interface Call extends HostPort {
  readonly place: ReplicaPort;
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
  readonly ownHosts: Aliases;
  /** The ports that are taken only under the names of this machine. */
  readonly sharedPorts: readonly number[];
}

/**
 * Maps keys of `hosts` to the containers' ports. A published port is taken under every host name, so that redirects and
 * computed names lead to the copy, too.
 */
export function hostMap(
  layout: Layout,
  { places, calls, ownHosts, sharedPorts }: MapOptions,
): Map<string, ReplicaPort> {
  const { project, started, entry } = layout;
  const local = localHosts().filter((host) => K6_HOST.test(host.replace('*.', '')));
  const ofHost = new Hosts(project, started)
    .published()
    .toReversed()
    .flatMap(([port, place]) =>
      (sharedPorts.includes(port) ? local : ['*', ...local.filter(isIPv4)]).map(
        (host) => [`${host}:${port}`, place] as const,
      ),
    );
  const ofNetwork = places.flatMap((place) => {
    const { service, replica, port } = place;
    const names = replica === 0 ? hostNamesOf(project, service) : replicaNames(project, service, replica);
    return names.filter((name) => K6_HOST.test(name)).map((name) => [`${name.toLowerCase()}:${port}`, place] as const);
  });
  const ofScript = Object.entries(ownHosts).flatMap(([key, value]) => {
    const target = /:\d+$/.test(value) ? hostPortOf(value) : undefined;
    const place = target && isLoopbackName(target.host) ? placeAt(layout, value) : undefined;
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
