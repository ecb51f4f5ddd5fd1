/** Numbers all steps of a history, so that the checker's tables are columns of numbers. */

import { groupByKey, type RowsByKey, rowsOf } from '../algorithms/order.ts';
import type { ListItem, ListStep, Transaction } from '../types/transactions.ts';

/** Stands for a step or a transaction that is missing. */
export const NONE = -1;

/** Identifies a step by its number, and a transaction by its position in the history. */
export class Steps {
  readonly transactions: readonly Transaction[];
  readonly count: number;
  readonly keyCount: number;
  /** The transaction of each step. */
  readonly owners: Int32Array;
  /** The first step of each transaction. */
  readonly firsts: Int32Array;
  readonly #byKey: RowsByKey;

  constructor(transactions: readonly Transaction[]) {
    this.transactions = transactions;
    this.count = transactions.reduce((sum, { steps }) => sum + steps.length, 0);
    this.owners = new Int32Array(this.count);
    this.firsts = new Int32Array(transactions.length);
    const keys = new Int32Array(this.count);
    const keyNumbers = new Map<ListItem, number>();
    let step = 0;
    for (const [owner, { steps, outcome }] of transactions.entries()) {
      this.firsts[owner] = step;
      for (const [kind, key] of steps) {
        if (!keyNumbers.has(key)) keyNumbers.set(key, keyNumbers.size);
        this.owners[step] = owner;
        keys[step++] = kind === 'append' || outcome === 'ok' ? keyNumbers.get(key)! : NONE;
      }
    }
    this.keyCount = keyNumbers.size;
    this.#byKey = groupByKey(keys, this.keyCount);
  }

  /**
   * Returns the appends to a key and its reads by acknowledged transactions. Those of one transaction are next to each
   * other.
   */
  ofKey(key: number): Int32Array {
    return rowsOf(this.#byKey, key);
  }

  transactionOf(step: number): Transaction {
    return this.transactions[this.owners[step]!]!;
  }

  at(step: number): ListStep {
    const owner = this.owners[step]!;
    return this.transactions[owner]!.steps[step - this.firsts[owner]!]!;
  }

  isAppend(step: number): boolean {
    return this.at(step)[0] === 'append';
  }

  /** Returns what an append added. */
  element(append: number): ListItem {
    return this.at(append)[2] as ListItem;
  }

  /** Returns what a read saw. */
  list(read: number): readonly ListItem[] {
    return (this.at(read)[2] as readonly ListItem[] | null) ?? [];
  }
}
