/**
 * The network of members that have namespaces. A rule is a table of nftables in the namespace of each receiver, so a sender gets no
 * error, and nothing has to be built. Only a latency needs link filters, since nftables cannot delay a packet.
 */

import { messageOf } from '../../../../basics/message_of.ts';
import { CLIENTS, type Lift, type LinkKind, type LinkRule, type Network } from '../../../members/network.ts';
import { GamedayError } from '../../../model/error.ts';
import { GATEWAY, type NodeNetwork } from '../../../programs/namespaces/node_network.ts';
import { systemProgram } from '../../../programs/namespaces/system_programs.ts';
import { dropAtRandom, loadTables, type Table } from '../../../programs/nftables.ts';
import { FilterNetwork } from '../../filter_network.ts';

/**
 * The kernel's module for each kind. A packet meets the kinds in this order, so no rule counts a packet that a partition, or an earlier
 * rule of its kind, would have dropped anyway.
 */
const MODULES: Readonly<Partial<Record<LinkKind, string>>> = {
  partition: 'nf_tables',
  packet_loss: 'nft_numgen',
  bandwidth: 'nft_limit',
  reset: 'nft_reject_inet',
};
const RULES_MAX = 100_000_000;
/** The burst holds two packets of full size, so that one gets through at any rate. */
const BURST_BYTES = 3000;

export class NamespaceNetwork implements Network {
  readonly #namespaces: NodeNetwork;
  #filters: FilterNetwork | undefined;
  #rules = 0;

  constructor(namespaces: NodeNetwork) {
    this.#namespaces = namespaces;
  }

  /** Starts the link filter `program` for each member. Outside a latency no packet passes through it. Throws FAULT_UNAVAILABLE. */
  async startFilters(program: string): Promise<void> {
    const places = Array.from({ length: this.#namespaces.count }, (_, member) => {
      const host = this.#namespaces.host(member);
      return { name: host, addresses: [host], start: 'first', command: this.#namespaces.wrap(member, [program]) };
    });
    this.#filters = new FilterNetwork(async () => places);
    await this.#filters.update().catch((error: unknown) => {
      throw new GamedayError('FAULT_UNAVAILABLE', `\`latency\` cannot be injected here: ${messageOf(error)}`, {
        hint: 'the kernel needs veth devices and packet sockets; with `links` in the manifest, proxies inject it on any machine',
      });
    });
  }

  async close(): Promise<void> {
    await this.#filters?.close();
  }

  whyNot(kind: LinkKind): string | undefined {
    return kind === 'stall' ? 'only proxies can inject it, but another fault needs network namespaces' : undefined;
  }

  async set(rule: LinkRule): Promise<Lift> {
    const { name, kind, links } = rule;
    if (kind === 'latency') return this.#filters!.set(rule);
    const rank = Object.keys(MODULES).indexOf(kind) * RULES_MAX + this.#rules++;
    const tables = [...Map.groupBy(links, ({ to }) => to)].map(([member, own]): Table => {
      const senders = own.map(({ from }) => from);
      return { nft: this.#namespaces.wrap(member, [systemProgram('nft')]), chains: this.#chains(rule, senders) };
    });
    const remove = await loadTables(`fault-${name}`, rank, tables).catch((error: unknown) => {
      // `nft` reports a rule that the kernel does not know as a missing file.
      if (!/Could not process rule: (No such file|Operation not supported)/.test(messageOf(error))) throw error;
      const advice = `load its module with \`sudo modprobe ${MODULES[kind]}\`, or use a kernel that has it`;
      throw new GamedayError('FAULT_UNAVAILABLE', `the kernel refused its rules: ${advice}`, { cause: error });
    });
    const delayAgain = kind === 'partition' ? await this.#filters?.spare(links) : undefined;
    return async () => {
      await delayAgain?.();
      return remove();
    };
  }

  #chains({ kind, parameters }: LinkRule, senders: readonly number[]): Table['chains'] {
    if (kind === 'reset') {
      // Each end of a connection is reset when it next sends.
      const hosts = `{ ${senders.map((sender) => this.#namespaces.host(sender)).join(', ')} }`;
      const reject = 'tcp flags & rst == 0 counter reject with tcp reset';
      return { input: [`ip saddr ${hosts} ${reject}`], output: [`ip daddr ${hosts} ${reject}`] };
    }
    const limit = `limit rate over ${Math.round(parameters.bytesPerSecond ?? 0)} bytes/second burst ${BURST_BYTES} bytes`;
    const drop = kind === 'packet_loss' ? dropAtRandom(parameters.probability) : 'counter drop';
    // The hardware address also covers broadcasts, and IP addresses that members give themselves.
    const sentBy = (sender: number) =>
      sender === CLIENTS ? `ip saddr ${GATEWAY}` : `ether saddr ${this.#namespaces.hardwareAddress(sender)}`;
    return { prerouting: senders.map((sender) => `${sentBy(sender)} ${kind === 'bandwidth' ? limit : ''} ${drop}`) };
  }
}
