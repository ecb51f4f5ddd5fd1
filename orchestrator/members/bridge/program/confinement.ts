/**
 * Keeps the driver to the nodes of the cluster. Without an address, a driver dials its default port, where a server with real
 * data may run on this machine.
 */
import { resolve, sep } from 'node:path';
import type { ClusterPlan, NodePlace } from '../../../../api/system.ts';
import type { BridgeOrder } from '../../../model/bridge.ts';
import { Mistake } from './mistakes.ts';
import type { Address } from './sockets.ts';

const LOOPBACK = /^(localhost|127\.0\.0\.1|::1)$/;
const THIS_MACHINE = /^((.+\.)?localhost|(::ffff:)?127\.[\d.]+|0\.0\.0\.0|::1?)$/i;

/** Returns the error for dialling this address, or undefined if it belongs to a member of the cluster. */
export function strayDial(address: Address, plan: ClusterPlan, field = 'connect'): Mistake | undefined {
  if (isOfCluster(address, plan)) return undefined;
  const shown = 'path' in address ? address.path : `${address.host}:${address.port}`;
  return new Mistake(
    `\`${field}\` connects to ${shown}, which is not a node of this cluster, so Gameday blocked the connection: give the driver \`node.host\` and a port of \`node.ports\``,
  );
}

/** Whether the address may be dialled, even if it is not that of a member. */
export function isInReach(address: Address, reach: BridgeOrder['reach']): boolean {
  return reach === 'anywhere' || (reach === 'other hosts' && 'host' in address && !THIS_MACHINE.test(address.host));
}

/** Whether the address is that of a member other than this one. */
export function isOfOther(address: Address, place: NodePlace, plan: ClusterPlan): boolean {
  const others = [...plan.nodes, ...(plan.backing ?? [])].filter((other) => other !== place);
  return !('path' in address) && isOfCluster(address, { ...plan, nodes: others, backing: [] });
}

function isOfCluster(address: Address, { nodes, backing = [], sharedDirectory }: ClusterPlan): boolean {
  const places = [...nodes, ...backing];
  if ('path' in address) {
    // PostgreSQL names its socket after its port.
    const port = Number(/\.(\d+)$/.exec(address.path)?.[1]);
    const isNamedByPort = places.some(({ ports }) => Object.values(ports).includes(port));
    return isNamedByPort || resolve(address.path).startsWith(sharedDirectory + sep);
  }
  return places.some(({ host, ports }) => {
    const isHost = host === address.host || (LOOPBACK.test(host) && LOOPBACK.test(address.host));
    return isHost && Object.values(ports).includes(address.port);
  });
}
