/** The names and addresses under which a container reaches the user's machine, and the ports that the original has there. */

import { hostname, networkInterfaces } from 'node:os';
import type { ComposeProject } from '../../../inputs/compose/project.ts';
import { publishedAs } from '../../../inputs/compose/services.ts';
import { isLoopbackName } from '../../../model/routes.ts';

/** Where Docker runs in a virtual machine, these names lead out of it, also to the user's loopback. */
export const DESKTOP_NAMES = ['host.docker.internal', 'gateway.docker.internal'];

/** A port or a range that the user's project publishes. */
export interface OriginalPort {
  readonly service: string;
  readonly protocol: string;
  readonly first: number;
  readonly last: number;
  readonly isOnLoopback: boolean;
}

export function originalPorts({ services }: ComposeProject): OriginalPort[] {
  return Object.entries(services).flatMap(([service, { ports = [] }]) =>
    ports.flatMap((port) => {
      const numbers = publishedAs(port).filter((number) => number > 0);
      if (numbers.length === 0) return [];
      const { protocol = 'tcp', host_ip: address = '' } = port;
      const isOnLoopback = /^(127\.|::1$)/.test(address);
      return { service, protocol, first: numbers[0]!, last: numbers.at(-1)!, isOnLoopback };
    }),
  );
}

/** Returns the service that publishes a TCP port. */
export function publisherOf(ports: readonly OriginalPort[], port: number): string | undefined {
  return ports.find(({ protocol, first, last }) => protocol === 'tcp' && first <= port && port <= last)?.service;
}

export function machineAddresses(): string[] {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return all.filter(({ internal }) => !internal).map(({ address }) => address);
}

/** @param extraHosts the `extra_hosts` of the service or the build that names the host */
export function isMachine(host: string, extraHosts: readonly string[] = []): boolean {
  const names = [...DESKTOP_NAMES, 'host-gateway', '172.17.0.1', hostname().toLowerCase(), ...machineAddresses()];
  return !isLoopbackName(host) && names.includes(addressOf(host, extraHosts));
}

/** Returns the address that `extra_hosts` gives to a name, or else the name. */
export function addressOf(host: string, extraHosts: readonly string[] = []): string {
  const pairs = extraHosts.map((entry) => entry.toLowerCase().split(/[=:](.*)/));
  return pairs.find(([name]) => name === host)?.[1] ?? host;
}
