/** How the checkers read a process after the load: each spent input is an entry, with the id of the final transaction that spent it. */

import type { SystemCheckers } from '../../api/system.ts';
import { ask, pages } from '../kit/pages.ts';
import type { AvalancheStatus, LedgerPage } from './api.ts';

/** A page has whole heights, and the height at which finality halted has all transactions of the halt. */
const PAGE_MS_MAX = 30_000;

export const checkers: SystemCheckers = {
  model: 'ledger',
  async *readAll(nodeUrl, signal) {
    for await (const response of pages(nodeUrl, '/ledger?from=0', signal, PAGE_MS_MAX))
      for (const { input, transaction } of ((await response.json()) as LedgerPage).spends)
        yield { key: input, value: transaction };
  },
  async state(nodeUrl, signal) {
    const { height, last, underWay, unfinalTransactions, undecidedTransactions } = (await (
      await ask(`${nodeUrl}/status`, signal)
    ).json()) as AvalancheStatus;
    // Also check the counts that clients see, because the core may have lost a transaction. Older releases do not
    // report `undecidedTransactions`.
    const undecided = Math.max(underWay.transactions, unfinalTransactions, undecidedTransactions ?? 0);
    if (undecided > 0) throw new Error(`${undecided} transactions are still undecided`);
    return { appliedIndex: height, hash: last || 'none' };
  },
};
