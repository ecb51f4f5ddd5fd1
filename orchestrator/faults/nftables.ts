/**
 * Faults of the network between nodes that have namespaces. Each injection is a table of nftables in the namespace of
 * each receiver, so any number can be in force at once, and a sender gets no error. Its counters are the evidence.
 */

import { groupBy } from '../../basics/group_by.ts';
import { messageOf } from '../../basics/message_of.ts';
import { GamedayError } from '../model/error.ts';
import type { FilterFaultKind } from '../model/isolation.ts';
import type { NodeNetwork } from '../programs/namespaces/node_network.ts';
import { runProgram, startProgram, systemProgram } from '../programs/namespaces/system_programs.ts';
import { type Chains, dropAtRandom, effectText, packetsIn, priorityOf, tableText } from './nft_rules.ts';
import { linksBetweenAll } from './struck_links.ts';
import type { Fault, Finding, Heal, Strike } from './types.ts';

type Network = Pick<NodeNetwork, 'count' | 'host' | 'hardwareAddress' | 'wrap'>;

interface Table {
  /** The member in whose namespace the table lies. */
  readonly member: number;
  readonly chains: Chains;
}

interface Filter {
  tables(network: Network, strike: Strike): Table[];
  /** The kernel's module that the rules need. */
  readonly module: string;
  /** What the rules do to a packet. */
  readonly verb: string;
  /** What to change if nodes talk, and the rules count nothing. */
  readonly remedy: string;
}

/** The burst holds two packets of full size, so that one gets through at any rate. */
const BURST_BYTES = 3000;

const FILTERS: Readonly<Record<FilterFaultKind, Filter>> = {
  partition: {
    tables: (network, strike) => atReceivers(network, strike, (senders) => [`${sentBy(senders)} counter drop`]),
    module: 'nf_tables',
    verb: 'dropped',
    remedy: 'let it last longer',
  },
  packet_loss: {
    tables(network, strike) {
      const drop = dropAtRandom(strike.parameters.probability ?? 0);
      const toTargets: Strike = { ...strike, parameters: { direction: 'in' } };
      return atReceivers(network, toTargets, (senders) => [`${sentBy(senders)} ${drop}`]);
    },
    module: 'nft_numgen',
    verb: 'dropped',
    remedy: 'let it last longer or raise its probability',
  },
  bandwidth: {
    tables(network, strike) {
      const limit = `limit rate over ${Math.round(strike.parameters.bytesPerSecond ?? 0)} bytes/second burst ${BURST_BYTES} bytes`;
      return atReceivers(network, strike, (senders) =>
        senders.map((sender) => `${sentBy([sender])} ${limit} counter drop`),
      );
    },
    module: 'nft_limit',
    verb: 'dropped',
    remedy: 'lower its rate below what they send',
  },
  // Each end of a connection is reset when it next sends.
  reset: {
    tables: (network, strike) =>
      strike.nodes.map(({ index: member }) => {
        const others = positions(network).filter((other) => other !== member);
        const hosts = `{ ${others.map((other) => network.host(other)).join(', ')} }`;
        const reject = 'tcp flags & rst == 0 counter reject with tcp reset';
        const chains = { input: [`ip saddr ${hosts} ${reject}`], output: [`ip daddr ${hosts} ${reject}`] };
        return { member, chains };
      }),
    module: 'nft_reject_inet',
    verb: 'sent a reset for',
    remedy: 'let it last longer; it affects only TCP',
  },
};

export function filterFaults(network: Network): Readonly<Record<FilterFaultKind, Fault>> {
  let injections = 0;
  const fault = (kind: FilterFaultKind): Fault => ({
    kind,
    available: () => network.count > 1 || 'a single node has no network to others, and clients are never cut off',
    inject: (strike) => inject(network, FILTERS[kind], strike, priorityOf(kind, injections++)),
  });
  return {
    partition: fault('partition'),
    packet_loss: fault('packet_loss'),
    bandwidth: fault('bandwidth'),
    reset: fault('reset'),
  };
}

/** Loads the fault's tables. The kernel loads a table atomically, and it is in force when `nft` exits. */
async function inject(network: Network, filter: Filter, strike: Strike, priority: number): Promise<Heal> {
  const name = `fault-${strike.name}`;
  const nft = ({ member }: Table, ...words: string[]) => network.wrap(member, [systemProgram('nft'), ...words]);
  const change = (tables: readonly Table[], input: (table: Table) => string) =>
    runTogether(tables.map((table) => ({ words: nft(table, '-f', '-'), input: input(table) })));
  const remove = (tables: readonly Table[]) => change(tables, () => `delete table inet ${name}\n`);
  const tables = filter.tables(network, strike);
  try {
    await change(tables, ({ chains }) => tableText(name, priority, chains));
  } catch (error) {
    await remove(tables).catch(() => undefined);
    throw withModuleAdvice(error, filter);
  }
  return async () => {
    const listings = await Promise.allSettled(
      tables.map((table) => runProgram(nft(table, 'list', 'table', 'inet', name))),
    );
    const kept = tables.filter((_, index) => listings[index]!.status === 'fulfilled');
    await remove(kept);
    if (kept.length < tables.length)
      throw new GamedayError('FAULT_NOT_IN_FORCE', 'its rules were removed too early, by something other than Gameday');
    const text = listings.map((each) => (each.status === 'fulfilled' ? each.value : '')).join('\n');
    strike.note(describeEffect(packetsIn(text), filter));
  };
}

/**
 * Gives the programs their input only once all have been started, so that a fault reaches all members at nearly the
 * same time. If one fails, this rejects after all have ended.
 */
async function runTogether(commands: readonly { readonly words: string[]; readonly input: string }[]): Promise<void> {
  const started = await Promise.allSettled(commands.map(({ words }) => startProgram(words)));
  const ended = await Promise.allSettled(
    started.map((each, index) =>
      each.status === 'fulfilled' ? each.value.finish(commands[index]!.input) : Promise.reject(each.reason),
    ),
  );
  const failed = ended.find((each) => each.status === 'rejected');
  if (failed !== undefined) throw failed.reason;
}

/** Adds advice about the kernel module, because `nft` reports a rule that the kernel does not know as a missing file. */
function withModuleAdvice(error: unknown, { module }: Filter): unknown {
  if (!/Could not process rule: (No such file|Operation not supported)/.test(messageOf(error))) return error;
  const advice = `load its module with \`sudo modprobe ${module}\`, or use a kernel that has it`;
  return new GamedayError('FAULT_UNAVAILABLE', `the kernel refused its rules: ${advice}`, { cause: error });
}

function describeEffect(packets: number, { verb, remedy }: Filter): Finding {
  if (packets > 0) return { effect: effectText(verb, packets) };
  return {
    noEffect: `it affected no packet while it lasted: nodes have to talk to each other at their \`host\`, on a link that no other fault has cut. If they do, ${remedy}`,
  };
}

/**
 * Returns a table for each member at which a struck link ends.
 * @param rules takes the hardware addresses of the members at which those links begin
 */
function atReceivers(network: Network, strike: Strike, rules: (senders: string[]) => string[]): Table[] {
  return [...groupBy(linksBetweenAll(strike, network.count), ({ to }) => to)].map(([member, links]) => ({
    member,
    chains: { prerouting: rules(links.map(({ from }) => network.hardwareAddress(from))) },
  }));
}

/** Matches packets by the sender's hardware address. That also covers broadcasts, and IP addresses that members give themselves. */
function sentBy(hardwareAddresses: readonly string[]): string {
  return `ether saddr { ${hardwareAddresses.join(', ')} }`;
}

function positions({ count }: Network): number[] {
  return Array.from({ length: count }, (_, position) => position);
}
