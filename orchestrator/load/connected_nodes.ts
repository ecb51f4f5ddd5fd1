/**
 * Finds the nodes that a process is connected to. This is the only evidence of a load whose protocol k6 does not count.
 */
import { lookup } from 'node:dns/promises';
import { BlockList, isIPv6 } from 'node:net';
import type { NodeRecord } from '../model/members.ts';
import { readSockets } from '../programs/process/connections.ts';

/** Returns the indices of the nodes to which the process has an open connection. */
export async function connectedNodes(pid: number, nodes: readonly NodeRecord[]): Promise<number[]> {
  const sockets = [...(await readSockets([pid])).values()].filter((socket) => socket.pid === pid && socket.isOpen);
  const connected: number[] = [];
  for (const { index, url, ports } of nodes) {
    const peers = sockets.filter(({ peerPort }) => Object.values(ports).includes(peerPort));
    if (peers.length === 0) continue;
    const addresses = await resolveHost(new URL(url).hostname.replace(/^\[|\]$/g, ''));
    if (peers.some(({ peerHost }) => addresses.check(peerHost, isIPv6(peerHost) ? 'ipv6' : 'ipv4')))
      connected.push(index);
  }
  return connected;
}

/** Resolves a host into a BlockList, which matches an address in any notation. */
async function resolveHost(host: string): Promise<BlockList> {
  const list = new BlockList();
  for (const { address, family } of await lookup(host, { all: true }).catch(() => []))
    list.addAddress(address, family === 6 ? 'ipv6' : 'ipv4');
  return list;
}
