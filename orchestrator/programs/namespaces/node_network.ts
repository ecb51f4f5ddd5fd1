/**
 * Gives each member of a cluster a network namespace and an address. A Linux bridge device in this process's namespace joins them,
 * so that its clients reach all members, and members reach each other.
 * This process holds each namespace by an open file. So a namespace has no name on the machine, and is gone once this process and
 * the member's have ended.
 */
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { isIPv4 } from 'node:net';
import { isInOwn } from './own.ts';
import { runProgram, startProgram, systemProgram, type WaitingProgram } from './system_programs.ts';

/** The address at which members reach this process. */
export const GATEWAY = '10.77.0.1';
/**
 * Member 0 has the address 10.77.0.10. A second cluster beside the first gets the upper half of its addresses, and has neither
 * faults nor spans. All devices of a cluster are in one group, and are deleted at once: one by one each takes 20 ms.
 */
const SUBNETS = {
  first: { bridge: 'gameday', gateway: GATEWAY, prefixLength: 16, firstMember: 10, group: 77, port: 'member' },
  second: {
    bridge: 'gameday2',
    gateway: '10.77.128.1',
    prefixLength: 17,
    firstMember: 128 * 256 + 10,
    group: 78,
    port: 'second',
  },
};
type Subnet = typeof SUBNETS.first;
const RESOLVER_FILE = '/etc/resolv.conf';

export class NodeNetwork {
  /** The descriptor of each member's namespace, by position. */
  readonly #descriptors: number[] = [];
  readonly #subnet: Subnet;

  private constructor(subnet: Subnet) {
    this.#subnet = subnet;
  }

  /** Creates the namespaces. If it rejects, none is left. */
  static async create(count: number, isSecond = false): Promise<NodeNetwork> {
    const subnet = isSecond ? SUBNETS.second : SUBNETS.first;
    assertOwnNetwork(isSecond ? SUBNETS.first : SUBNETS.second);
    const network = new NodeNetwork(subnet);
    const holders: WaitingProgram[] = [];
    const ip = systemProgram('ip');
    const holder = [systemProgram('unshare'), '--net', '--', '/bin/sh', '-c', 'echo && exec "$0" -batch -', ip];
    try {
      for (let position = 0; position < count; position += 1) holders.push(await startProgram(holder));
      await Promise.all(holders.map(({ hasSpoken }) => hasSpoken));
      for (const { pid } of holders) network.#descriptors.push(openSync(`/proc/${pid}/ns/net`, 'r'));
      await runProgram(
        [ip, '-batch', '-'],
        bridgeCommands(
          subnet,
          holders.map(({ pid }) => pid),
        ),
      );
      await runProgram([systemProgram('bridge'), '-batch', '-'], forwardingCommands(subnet, count));
      await Promise.all(holders.map((each, position) => each.finish(memberCommands(subnet, position, count))));
    } catch (error) {
      await Promise.allSettled([...holders.map((each) => each.finish('')), network.close()]);
      throw error;
    }
    refuseOtherAddresses();
    return network;
  }

  get count(): number {
    return this.#descriptors.length;
  }

  host(position: number): string {
    return memberAddress(this.#subnet, position);
  }

  /** Returns the source address of the member's Ethernet frames. */
  hardwareAddress(position: number): string {
    return toHardwareAddress(this.host(position));
  }

  /** Returns the file that stands for the member's namespace. */
  file(position: number): string {
    return `/proc/${process.pid}/fd/${this.#descriptors[position]}`;
  }

  /** Returns the words that run a command in the member's namespace, with the same process id. */
  wrap(position: number, words: readonly string[]): string[] {
    return [systemProgram('nsenter'), `--net=${this.file(position)}`, '--', ...words];
  }

  /** Removes the bridge device, so that this process can make another. The members' addresses then have no route. */
  async close(): Promise<void> {
    try {
      await runProgram([systemProgram('ip'), 'link', 'delete', 'group', String(this.#subnet.group)]);
    } finally {
      for (const descriptor of this.#descriptors.splice(0)) closeSync(descriptor);
    }
  }
}

/** Throws unless this process has a network of its own, from which no route leads anywhere but to the other cluster. */
function assertOwnNetwork(other: Subnet): void {
  if (!isInOwn('network')) throw new Error("the machine's own network is never changed: this process has no other");
  const [, route] = readFileSync('/proc/self/net/route', 'utf8')
    .trim()
    .split('\n')
    .filter((line) => !line.startsWith(`${other.bridge}\t`));
  if (route !== undefined) throw new Error(`the network of this process is in use: it has the route ${route.trim()}`);
}

/** Turns forwarding on. A member that dials the internet then gets an error at once, since there is no route. */
function refuseOtherAddresses(): void {
  try {
    writeFileSync('/proc/sys/net/ipv4/ip_forward', '1');
  } catch {
    // A container may mount the settings read-only. Such a member then waits for its own timeout.
  }
}

function memberAddress(subnet: Subnet, position: number): string {
  const number = subnet.firstMember + position;
  return `10.77.${number >> 8}.${number & 255}`;
}

function bridgePortName(subnet: Subnet, position: number): string {
  return `${subnet.port}${position}`;
}

function toHardwareAddress(address: string): string {
  const bytes = [2, 0, ...address.split('.').map(Number)];
  return bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(':');
}

/** Brings a device up without IPv6, whose announcements would count as traffic between members. */
function up(device: string): string[] {
  const withoutIpv6 = existsSync('/proc/self/net/if_inet6') ? [`link set ${device} addrgenmode none`] : [];
  return [...withoutIpv6, `link set ${device} up`];
}

/**
 * Returns commands for permanent ARP entries. Learnt entries of all namespaces share the machine's table of 1024, which 32 members
 * fill.
 */
function neighbours(device: string, addresses: readonly string[]): string[] {
  return addresses.map((each) => `neighbour add ${each} lladdr ${toHardwareAddress(each)} dev ${device} nud permanent`);
}

/** @param pids a process in each member's namespace */
function bridgeCommands(subnet: Subnet, pids: readonly number[]): string {
  // Without `gso_max_segs`, TCP hands over 64 KB at once, and a rule would drop them as one packet.
  const member = (pid: number, position: number) => [
    `link add ${bridgePortName(subnet, position)} group ${subnet.group} master ${subnet.bridge} type veth` +
      ` peer name eth0 address ${toHardwareAddress(memberAddress(subnet, position))} gso_max_segs 1 netns ${pid}`,
    ...up(bridgePortName(subnet, position)),
  ];
  return lines([
    `link add ${subnet.bridge} group ${subnet.group} address ${toHardwareAddress(subnet.gateway)} type bridge mcast_snooping 0`,
    `address add ${subnet.gateway}/${subnet.prefixLength} broadcast + dev ${subnet.bridge}`,
    ...up(subnet.bridge),
    ...pids.flatMap(member),
    ...neighbours(subnet.bridge, addresses(subnet, pids.length)),
  ]);
}

/**
 * Returns commands for static forwarding entries. Without one, the bridge device floods a member's packets to all members, whose
 * rules would count them.
 */
function forwardingCommands(subnet: Subnet, count: number): string {
  return lines(
    addresses(subnet, count).map(
      (each, position) => `fdb add ${toHardwareAddress(each)} dev ${bridgePortName(subnet, position)} master static`,
    ),
  );
}

function memberCommands(subnet: Subnet, position: number, count: number): string {
  const own = memberAddress(subnet, position);
  return lines([
    'link set lo up',
    `address add ${own}/${subnet.prefixLength} broadcast + dev eth0`,
    ...up('eth0'),
    // Many programs learn their own address from the default route.
    `route add default via ${subnet.gateway}`,
    // The gateway would drop a query without an answer, and a look-up would block for 10 s. The member's own loopback refuses it at once.
    ...nameServers().map((server) => `route replace local ${server} dev lo src ${own}`),
    ...neighbours('eth0', [subnet.gateway, ...addresses(subnet, count).filter((other) => other !== own)]),
  ]);
}

/** Returns the machine's name servers to which a member's default route leads. */
function nameServers(): string[] {
  const text = existsSync(RESOLVER_FILE) ? readFileSync(RESOLVER_FILE, 'utf8') : '';
  const servers = [...text.matchAll(/^nameserver\s+([^\s#;]+)/gm)].map(([, server]) => server!);
  return servers.filter((server) => isIPv4(server) && !/^(0|127|10\.77)\./.test(server));
}

function addresses(subnet: Subnet, count: number): string[] {
  return Array.from({ length: count }, (_, position) => memberAddress(subnet, position));
}

function lines(commands: readonly string[]): string {
  return `${commands.join('\n')}\n`;
}
