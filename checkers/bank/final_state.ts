/** Tells the final reads of a run which accounts to read, and whether a node holds what the transfers made. */
import { FINAL_READER } from '../history/final_reads.ts';
import { eachOperation, type History } from '../history/history.ts';
import type { NodeEntries, Operation } from '../types/findings.ts';
import { accountsWith, type Balances, isMissing } from './balances.ts';
import { wrongFinalBalances } from './final_balances.ts';
import { banksOf, booksOf } from './recorded.ts';

/** One bank after the load. The entries of a node are its balances, as texts. */
export interface ExpectedBank {
  readonly accounts: readonly string[];
  /** Counts the accounts that are missing, or hold what their transfers cannot have left. */
  countWrong(state: NodeEntries): number;
  /** Returns the line of the history for a final read. */
  toRead(state: NodeEntries & Pick<Operation, 'start' | 'end'>): Operation;
}

export function expectedBanks(history: History): ExpectedBank[] {
  const opened = banksOf(eachOperation(history)).filter(({ opening }) => opening.size > 0);
  return opened.map((bank) => {
    const accounts = [...bank.opening.keys()];
    const books = booksOf(bank);
    const balancesAt = ({ entries }: NodeEntries): Balances =>
      new Map(accounts.map((account) => [account, entries.has(account) ? Number(entries.get(account)) : null]));
    return {
      accounts,
      countWrong(state) {
        const balances = balancesAt(state);
        return accountsWith(balances, isMissing).length + wrongFinalBalances(balances, books).length;
      },
      toRead(state) {
        const { start, end, node } = state;
        const value = JSON.stringify(Object.fromEntries(balancesAt(state)));
        return { process: FINAL_READER, operation: 'read', key: bank.name, value, start, end, outcome: 'ok', node };
      },
    };
  });
}
