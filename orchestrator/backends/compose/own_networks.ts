/**
 * The networks of a project's copy. They are new, and keep their subnets only if the services rely on fixed addresses. The Docker
 * host has no address on them, so the containers reach only each other and the gateway.
 */

import { BlockList, isIPv4 } from 'node:net';
import { byName } from '../../../basics/by_name.ts';
import type { Replica } from '../../inputs/compose/hosts.ts';
import { harmlessPart, SECOND_FILE } from '../../inputs/compose/keys.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { settingsOf } from '../../inputs/compose/named_hosts.ts';
import type { Attachment, ComposeProject, Network, Service } from '../../inputs/compose/project.ts';
import { replicaNames } from '../../inputs/compose/services.ts';
import { GamedayError } from '../../model/error.ts';

/** Takes the place of Docker's default bridge, on which the user's containers may be. */
const OWN_BRIDGE = 'gameday-bridge';
const MTU = 'com.docker.network.driver.mtu';
const SEALED = { 'com.docker.network.bridge.inhibit_ipv4': 'true', 'com.docker.network.enable_ipv6': 'false' };

/** Returns the name by which the gateway finds a container. A replica has no other that is its own and surely short enough. */
export function memberName({ project, started }: Layout, { service, replica }: Replica): string {
  return `gameday-member-${started.indexOf(networkOwner(project, service))}-${replica}`;
}

/** Returns the service in whose network namespace this one runs. With `network_mode: service:…` that is another service. */
export function networkOwner({ services }: ComposeProject, name: string): string {
  return /^service:(.+)/.exec(services[name]!.network_mode ?? '')?.[1] ?? name;
}

export class OwnNetworks {
  readonly #layout: Layout;
  /** The keys of the networks that keep their subnets and fixed addresses. */
  readonly #fixed: readonly string[];

  /** @throws COMPOSE if a service relies on an address that the copy cannot have */
  constructor(layout: Layout) {
    this.#layout = layout;
    const keys = Object.keys(layout.project.networks ?? {});
    this.#fixed = layout.labelled ? keys : keys.filter((key) => needsAddresses(layout, key));
  }

  definition(key: string): Network {
    const network = this.#layout.project.networks?.[key] ?? {};
    const mtu = network.driver_opts?.[MTU];
    const config = network.ipam?.config?.filter(({ subnet = '' }) => !subnet.includes(':'));
    return {
      ...harmlessPart('network', key, network),
      driver_opts: { ...SEALED, ...(mtu && { [MTU]: mtu }) },
      ...(this.#fixed.includes(key) && config && { ipam: { config } }),
    };
  }

  /** Says for each service that cannot get a new address why that is. */
  immovable(): Map<string, string> {
    const { started } = this.#layout;
    const reasons = new Map<string, string>();
    for (const name of started) {
      const { network_mode: mode, networks = {} } = this.attach(name, 0);
      const owner = /^service:(.+)/.exec(mode ?? '')?.[1];
      if (mode !== undefined) reasons.set(name, `it has \`network_mode: ${mode}\`, and so no address of its own`);
      if (owner !== undefined) reasons.set(owner, `${name} shares its network, and would be left behind`);
      const address = Object.values(networks).find((settings) => settings?.ipv4_address)?.ipv4_address;
      if (address) reasons.set(name, `it has the fixed address ${address}`);
    }
    return reasons;
  }

  /** Returns the keys that put a replica on its networks, under the names that it has in the original. */
  attach(name: string, replica: number): Pick<Service, 'networks' | 'network_mode'> {
    const { project } = this.#layout;
    const service = project.services[name]!;
    const { network_mode: mode, networks: kept } = harmlessPart('service', name, service);
    if (mode === 'none' || mode?.startsWith('service:')) return { network_mode: mode, networks: undefined };
    const own = mode === undefined ? (service.networks ?? { default: null }) : { [OWN_BRIDGE]: null };
    const networks = byName<Attachment>();
    for (const [key, settings] of Object.entries<Attachment | null>(own)) {
      const { aliases = [], ipv4_address } = settings ?? {};
      networks[key] = {
        ...kept?.[key],
        ...(this.#fixed.includes(key) && { ipv4_address }),
        aliases: [
          ...new Set([
            name,
            ...replicaNames(project, name, replica),
            ...aliases,
            memberName(this.#layout, { service: name, replica }),
          ]),
        ],
      };
    }
    return { network_mode: undefined, networks };
  }
}

/** Whether a setting names a fixed address on the network, or an address in its subnet. */
function needsAddresses({ project, started }: Layout, key: string): boolean {
  const { ipam, external, driver = 'bridge' } = project.networks![key] ?? {};
  const isOwnBridge = !external && driver === 'bridge';
  const addresses = new BlockList();
  for (const { networks } of Object.values(project.services)) {
    const address = networks?.[key]?.ipv4_address ?? '';
    if (isIPv4(address)) addresses.addAddress(address);
  }
  for (const { subnet = '' } of ipam?.config ?? []) {
    const [base = '', bits] = subnet.split('/');
    if (isOwnBridge && isIPv4(base)) addresses.addSubnet(base, Number(bits));
  }
  if (addresses.rules.length === 0) return false;
  for (const name of started) {
    const service = project.services[name]!;
    const texts = [...settingsOf(project, service).map(({ text }) => text), service.extra_hosts, service.dns];
    const named = texts.join(' ').match(/\b\d+(\.\d+){3}\b/g) ?? [];
    const address = named.find((each) => addresses.check(each));
    if (address === undefined) continue;
    if (isOwnBridge) return true;
    const problem = `the service ${name} names ${address}, which is your own container on the network ${key}`;
    throw new GamedayError('COMPOSE', `${problem}: use the name of that service. ${SECOND_FILE}`);
  }
  return false;
}
