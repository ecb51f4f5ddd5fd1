/**
 * The cluster lives in a network namespace of its own, so its ports, routes and iptables rules are not the machine's. One link
 * leads from the machine to the node's address; nothing is forwarded over it.
 */
import { existsSync } from 'node:fs';
import { run } from './command.ts';
import { DNS, NAME, NODE_ADDRESS, OUTSIDE, SERVICE_NETWORK } from './layout.ts';

export const NETWORK_NAMESPACE = `/run/netns/${NAME}`;

const LINK = { name: 'gameday-kube', address: '10.88.4.1' };

export async function createNetwork(): Promise<void> {
  const outside = (line: string) => run(line.split(' '));
  const inside = (line: string) => outside(`nsenter --net=${NETWORK_NAMESPACE} ${line}`);
  await outside(`ip netns add ${NAME}`);
  await inside('ip link set lo up');
  for (const address of [DNS.address, ...Object.values(OUTSIDE.hosts)])
    await inside(`ip address add ${address} dev lo`);
  // Without a route, kube-proxy could not refuse a connection to a service that has no pods.
  await inside('ip link add services up type bridge');
  await inside(`ip route add ${SERVICE_NETWORK} dev services`);
  for (const side of ['in', 'out']) await inside(`iptables --append FORWARD --${side}-interface machine --jump DROP`);

  await outside(`ip link add ${LINK.name} up type veth peer name machine netns ${NAME}`);
  await outside(`ip address add ${LINK.address}/30 dev ${LINK.name}`);
  await inside(`ip address add ${NODE_ADDRESS}/30 dev machine`);
  await inside('ip link set machine up');
}

/** The servers, and the shims that containerd has started. */
export async function processesInNetwork(): Promise<number[]> {
  if (!existsSync(NETWORK_NAMESPACE)) return [];
  return (await run(['ip', 'netns', 'pids', NAME])).split('\n').filter(Boolean).map(Number);
}

export async function removeNetwork(): Promise<void> {
  if (existsSync(`/sys/class/net/${LINK.name}`)) await run(['ip', 'link', 'delete', LINK.name]);
  if (existsSync(NETWORK_NAMESPACE)) await run(['ip', 'netns', 'delete', NAME]);
}
