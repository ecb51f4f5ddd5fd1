/**
 * Clients move money between a few accounts, and read all balances at once. Whatever the order of the transfers, each
 * read must show the total with which the accounts were opened.
 */
import type { Steps } from '../../lib/steps.ts';
import { digestOf } from '../digest.ts';
import type { Call, Store, Workload } from '../workload.ts';

const OPENING_BALANCE = 100;
/** Accounts often hold less than this, so that transfers also race for the last money of one. */
const AMOUNT_MAX = 50;
/** A k6 process of a long load may begin during a fault. It gives up after so many deadlines without a new account. */
const FAILURES_MAX = 6;

interface Bank {
  /** Begins the name of each account. It differs between runs, and between the k6 processes of a run. */
  readonly name: string;
  readonly accounts: readonly string[];
}

export const bank: Workload<Bank> = {
  name: 'bank',
  model: 'bank',
  needs: ['openAccount', 'transfer', 'readBalances'],
  failsAt: /read-(un)?committed$/,
  kinds: {
    transfer: { method: 'transfer', weight: 1 },
    read: { method: 'readBalances', weight: 1, isRead: true },
  },
  keys: 8,
  // Each read has every account in the history.
  keysRange: [2, 100],
  hasValueSize: false,
  readerKind: 'read',
  setUp: openBank,
  *operate(store, shared, { kind }) {
    if (kind === 'read') yield* store.perform(() => readBalances(shared));
    else yield* store.perform(() => randomTransfer(shared, store));
  },
};

/** Each attempt opens an account of its own, so one that takes effect late cannot reset a balance. */
function* openBank(store: Store): Steps<Bank> {
  const name = `b${digestOf(store.newName())}`;
  const accounts: string[] = [];
  let attempts = 0;
  const next = () => openAccount(name, `${name}-${attempts++}`);
  for (let failures = 0; failures < FAILURES_MAX; failures++) {
    for (const { call } of yield* store.performMany(store.keys - accounts.length, next)) accounts.push(call.account);
    if (accounts.length === store.keys) return { name, accounts };
  }
  throw new Error(
    `the bank workload could not open its accounts: only ${accounts.length} of ${store.keys} were acknowledged`,
  );
}

function openAccount(key: string, account: string): Call<null> & { readonly account: string } {
  const line = { operation: 'create', key, value: JSON.stringify({ [account]: OPENING_BALANCE }) } as const;
  return {
    account,
    method: 'openAccount',
    arguments: [account, OPENING_BALANCE],
    isRead: false,
    answered: () => ({ ...line, outcome: 'ok' }),
    unanswered: { ...line, outcome: 'unknown' },
  };
}

function randomTransfer({ name, accounts }: Bank, { random }: Store): Call<boolean> {
  const place = random.below(accounts.length);
  const from = accounts[place]!;
  const to = accounts[(place + 1 + random.below(accounts.length - 1)) % accounts.length]!;
  const amount = 1 + random.below(AMOUNT_MAX);
  const line = { operation: 'transfer', key: name, value: JSON.stringify({ from, to, amount }) } as const;
  return {
    method: 'transfer',
    arguments: [from, to, amount],
    isRead: false,
    answered: (hasCommitted) => ({ ...line, outcome: hasCommitted ? 'ok' : 'refused' }),
    unanswered: { ...line, outcome: 'unknown' },
  };
}

function readBalances({ name, accounts }: Bank): Call<Readonly<Record<string, number | null>> | 'aborted'> {
  return {
    method: 'readBalances',
    arguments: [accounts],
    isRead: true,
    answered: (balances) =>
      balances === 'aborted' ? null : { operation: 'read', key: name, value: JSON.stringify(balances), outcome: 'ok' },
    unanswered: null,
  };
}
