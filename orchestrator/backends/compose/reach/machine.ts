/** The names and addresses under which a container reaches the user's machine. */

import { isLoopbackName } from '../../../model/routes.ts';
import { machineHosts } from '../../../programs/k6/machine_addresses.ts';

export const DOCKER_HOST = 'host.docker.internal';
const NAMES = [DOCKER_HOST, 'gateway.docker.internal', 'host-gateway', '172.17.0.1'];

export function isMachine(host: string): boolean {
  return !isLoopbackName(host) && (NAMES.includes(host) || machineHosts().includes(host));
}

/** Reads entries such as `db=10.0.0.5`. */
export function pairsOf(extraHosts: readonly string[] = []): (readonly [name: string, address: string])[] {
  return extraHosts.map((entry) => entry.toLowerCase().split(/[=:](.*)/, 2) as [string, string]);
}

/** Returns the address that `extra_hosts` gives to a name, or else the name. */
export function addressOf(host: string, extraHosts?: readonly string[]): string {
  return pairsOf(extraHosts).find(([name]) => name === host)?.[1] ?? host;
}
