/**
 * Loads tables into nftables, and reads their counters.
 * All tables are of the family `inet`. No kernel of WSL2 has the family `bridge`, and its 5.15 has no `netdev` either.
 */

import { forAll } from '../../basics/for_all.ts';
import { GamedayError } from '../model/error.ts';
import { whatRootLacks } from './capabilities.ts';
import { THIS_MACHINE } from './namespaces/availability.ts';
import { unshareWords } from './namespaces/own.ts';
import { runProgram, startProgram, systemProgram } from './namespaces/system_programs.ts';

export interface Table {
  /** The words that run `nft` in the table's namespace. */
  readonly nft: readonly string[];
  /** Rules by their hooks. */
  readonly chains: Readonly<Partial<Record<'prerouting' | 'input' | 'output', readonly string[]>>>;
}

/** Probabilities are rounded to this many steps. */
const STEPS = 1_000_000;
/** All tables come before the kernel's own hooks, which join the fragments of a datagram. */
const FIRST_PRIORITY = -500_000_000;

/**
 * Loads a table into each of some namespaces. If that fails, none is left.
 * @param rank from 0; a packet meets the tables in this order
 * @returns the function that removes them, and returns the sum of their counters
 */
export async function loadTables(name: string, rank: number, tables: readonly Table[]) {
  const remove = (some: readonly Table[]) => change(some, () => `delete table inet ${name}\n`);
  try {
    await change(tables, ({ chains }) => tableText(name, rank, chains));
  } catch (error) {
    await remove(tables).catch(() => undefined);
    throw error;
  }
  return async () => {
    const list = ({ nft }: Table) => runProgram([...nft, 'list', 'table', 'inet', name]).catch(() => undefined);
    const listings = await Promise.all(tables.map(list));
    await remove(tables.filter((_, index) => listings[index] !== undefined));
    if (listings.includes(undefined))
      throw new GamedayError('FAULT_NOT_IN_FORCE', 'its rules were removed too early, by something other than Gameday');
    const counters = [...listings.join('\n').matchAll(/\bcounter packets (\d+)/g)];
    return { packets: counters.reduce((sum, [, packets]) => sum + Number(packets), 0) };
  };
}

/** Returns the end of a rule that drops a share of its packets. */
export function dropAtRandom(probability = 0): string {
  const lost = Math.max(1, Math.round(probability * STEPS));
  return `numgen random mod ${STEPS} <= ${lost - 1} counter drop`;
}

/** Tries the rule in a temporary network namespace, so that the machine's own network is not touched. */
export function loopbackLossAvailable(machine = THIS_MACHINE): true | string {
  if (machine.platform !== 'linux') return `packet loss needs Linux, and this is ${machine.platform}`;
  if (!machine.isRoot) return 'packet loss needs root';
  if (!machine.has('nft')) return 'packet loss needs `nft`: install the package nftables';
  const lack = whatRootLacks(['SYS_ADMIN', 'NET_ADMIN'], machine.hasCapability);
  if (lack !== undefined) return `packet loss is not possible, since ${lack}`;
  const table = tableText('t', 0, { prerouting: [dropAtRandom(1)] });
  const refused = machine.attempt([...unshareWords(['network'], true), systemProgram('nft'), table]);
  return refused === undefined || `packet loss needs a kernel with nf_tables and nft_numgen: ${refused}`;
}

function tableText(name: string, rank: number, chains: Table['chains']): string {
  const texts = Object.entries(chains).map(
    ([hook, rules]) =>
      `chain ${hook} {\ntype filter hook ${hook} priority ${FIRST_PRIORITY + rank}\n${rules.join('\n')}\n}`,
  );
  return `table inet ${name} {\n${texts.join('\n')}\n}\n`;
}

/**
 * Gives each `nft` its input only once all have been started, so that a change reaches all namespaces at nearly the same time.
 * If one fails, this rejects after all have ended.
 */
async function change(tables: readonly Table[], input: (table: Table) => string): Promise<void> {
  const started = tables.map(({ nft }) => startProgram([...nft, '-f', '-']));
  await Promise.allSettled(started);
  await forAll([...started.entries()], async ([index, program]) => (await program).finish(input(tables[index]!)));
}
