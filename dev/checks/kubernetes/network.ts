/**
 * The cluster lives in a network namespace of its own, so its ports, routes and iptables rules are not the machine's. One link
 * leads from the machine to the node's address; nothing is forwarded over it.
 */
import { existsSync } from 'node:fs';
import { run } from './command.ts';
import { API_PORT, BRIDGE, NAME, NODE_ADDRESS, POD_NETWORK, SERVICE_NETWORK } from './layout.ts';

export const NETWORK_NAMESPACE = `/run/netns/${NAME}`;

const LINK = { name: 'gameday-kube', outside: '10.88.4.1', inside: '10.88.4.2' };

/** The traffic that the node accepts: its own, replies, and requests to DNS or the API server. */
const ACCEPTED = [
  '--in-interface lo',
  '--match conntrack --ctstate ESTABLISHED,RELATED',
  '--protocol udp --dport 53',
  '--protocol tcp --dport 53',
  `--protocol tcp --dport ${API_PORT}`,
];

export async function createNetwork(): Promise<void> {
  const outside = (line: string) => run(line.split(' '));
  const inside = (line: string) => outside(`nsenter --net=${NETWORK_NAMESPACE} ${line}`);
  await outside(`ip netns add ${NAME}`);
  await inside('ip link set lo up');
  // A bridge without an address of its own takes that of a port, and changes it when that pod goes.
  await inside(`ip link add ${BRIDGE} address 02:00:0a:58:00:01 up type bridge`);
  await inside(`ip address add ${NODE_ADDRESS}/${POD_NETWORK.split('/')[1]} dev ${BRIDGE}`);
  await inside(`ip route add ${SERVICE_NETWORK} dev ${BRIDGE}`);
  await inside(`iptables --append FORWARD ! --out-interface ${BRIDGE} --jump DROP`);
  // Chaos Mesh's daemon listens on every address and asks nobody who they are.
  for (const rule of ACCEPTED) await inside(`iptables --append INPUT ${rule} --jump ACCEPT`);
  await inside('iptables --policy INPUT DROP');

  await outside(`ip link add ${LINK.name} up type veth peer name machine netns ${NAME}`);
  await outside(`ip address add ${LINK.outside}/30 dev ${LINK.name}`);
  await inside(`ip address add ${LINK.inside}/30 dev machine`);
  await inside('ip link set machine up');
  await outside(`ip route add ${NODE_ADDRESS} via ${LINK.inside} onlink dev ${LINK.name}`);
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
