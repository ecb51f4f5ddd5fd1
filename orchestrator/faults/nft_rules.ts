/**
 * Writes the tables that faults put into nftables, and reads their counters.
 * All tables are of the family `inet`. No kernel of WSL2 has the family `bridge`, and its 5.15 has no `netdev` either.
 */
import type { FilterFaultKind } from '../model/isolation.ts';

/** Rules by their hooks. */
export type Chains = Readonly<Partial<Record<'prerouting' | 'input' | 'output', readonly string[]>>>;

/** Probabilities are rounded to this many steps. */
const STEPS = 1_000_000;
/** A packet meets the kinds in this order. */
const ORDER: readonly FilterFaultKind[] = ['partition', 'packet_loss', 'bandwidth', 'reset'];
const INJECTIONS_MAX = 100_000_000;

/**
 * Orders the faults, so that none counts a packet that a partition, or an earlier fault of its kind, would have dropped
 * anyway. All come before the kernel's own hooks, which join the fragments of a datagram.
 * @param injection the number of injections before this one
 */
export function priorityOf(kind: FilterFaultKind, injection: number): number {
  return (ORDER.indexOf(kind) - ORDER.length - 1) * INJECTIONS_MAX + injection;
}

export function tableText(name: string, priority: number, chains: Chains): string {
  const texts = Object.entries(chains).map(
    ([hook, rules]) => `chain ${hook} {\ntype filter hook ${hook} priority ${priority}\n${rules.join('\n')}\n}`,
  );
  return `table inet ${name} {\n${texts.join('\n')}\n}\n`;
}

/** Returns the end of a rule that drops a share of its packets. */
export function dropAtRandom(probability: number): string {
  const lost = Math.max(1, Math.round(probability * STEPS));
  return `numgen random mod ${STEPS} <= ${lost - 1} counter drop`;
}

/** Returns the sum of the counters in the output of `nft list`. */
export function packetsIn(listing: string): number {
  return [...listing.matchAll(/\bcounter packets (\d+)/g)].reduce((sum, [, packets]) => sum + Number(packets), 0);
}

/** @param verb what the rules do to a packet */
export function effectText(verb: string, packets: number): string {
  return `the kernel ${verb} ${packets} ${packets === 1 ? 'packet' : 'packets'}`;
}
