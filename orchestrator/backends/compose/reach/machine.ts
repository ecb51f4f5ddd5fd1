/** The names and addresses under which a container reaches the user's machine, and the ports that the original has there. */

import { hostname, networkInterfaces } from 'node:os';
import { type ComposeProject, publishedAs } from '../../../inputs/index.ts';
import { GamedayError, isLoopbackName } from '../../../model/index.ts';
import { docker } from '../../../programs/index.ts';

/** Where Docker runs in a virtual machine, these names lead out of it, also to the user's loopback. */
export const DESKTOP_NAMES = ['host.docker.internal', 'gateway.docker.internal'];

/** Matches an entry such as `0.0.0.0:8080-8082->80-82/tcp` in the ports that `docker ps` shows. */
const LISTED_PORTS = /:(\d+)(?:-(\d+))?->[\d-]+\/(\w+)/g;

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

/** Throws COMPOSE if a running container has one of the ports. */
export async function assertNotRunning(ports: readonly OriginalPort[], reason: string): Promise<void> {
  for (const line of (await docker(['ps', '--format', '{{.Names}} {{.Ports}}'])).split('\n'))
    for (const [, first, last = first, protocol] of line.matchAll(LISTED_PORTS))
      if (ports.some((port) => port.protocol === protocol && port.first <= Number(last) && Number(first) <= port.last))
        throw new GamedayError('COMPOSE', `the container ${line.split(' ')[0]} runs on port ${first}, and ${reason}`, {
          hint: 'stop your stack for the run: `docker compose stop`',
        });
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
