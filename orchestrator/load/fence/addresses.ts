/** Looks up where an allowed host is. */

import { lookup } from 'node:dns/promises';
import { isLoopbackName } from '../../model/routes.ts';
import { localHosts } from '../../programs/k6/machine_addresses.ts';

/** Returns an IPv6 address only if the host has no other, and undefined if the host is unknown. */
export async function addressOf(host: string): Promise<string | undefined> {
  const found = await lookup(host, { order: 'ipv4first' }).catch(() => undefined);
  return found?.address;
}

export function isThisMachine(address: string): boolean {
  return isLoopbackName(address) || localHosts().includes(address);
}
