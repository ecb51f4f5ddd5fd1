import type { Spending } from './types.ts';

/** Only a cache: building and hashing a name takes longer than all else that a node does with a transaction. */
const NAMES = new WeakMap<Spending, readonly string[]>();

/** Names of the inputs that a transaction spends. */
export function inputsOf(spending: Spending): readonly string[] {
  let names = NAMES.get(spending);
  if (names === undefined) {
    names = spending.sequences.map((sequence) => [spending.account, sequence].join('/'));
    NAMES.set(spending, names);
  }
  return names;
}
