/**
 * Transactions of a few steps, each of which appends to a list or reads it. No element is appended twice, so a read
 * tells who wrote the list and in which order. All clients share a few lists, and go on to fresh ones together.
 */
import { waitFor } from '../../lib/steps.ts';
import { transaction } from '../calls.ts';
import { digestOf } from '../digest.ts';
import type { Store, Workload } from '../workload.ts';

const STEPS_MAX = 5;
/** A few transactions are longer. Others begin and commit while they run, which short ones seldom allow. */
const LONG_SHARE = 1 / 8;
const LONG_STEPS_MAX = 12;
/**
 * A list is retired after about so many transactions for each list in use, by its place among them. Short lives make
 * transactions meet on a list that does not exist yet. Long ones give long chains of versions.
 */
const LIVES = [4, 4, 2, 32, 4, 4, 8, 4];
const READ_SHARES: Readonly<Record<string, number>> = { mixed: 0.5, read_only: 1, append_only: 0 };

type TransactionStep = Parameters<typeof transaction>[0][number];

interface Shared {
  /** Begins each key. It differs between runs, and between the k6 processes of a run. */
  readonly prefix: string;
  /** The appends that this client has tried. */
  appends: number;
}

export const listAppend: Workload<Shared> = {
  name: 'list-append',
  model: 'list-append',
  needs: ['transaction'],
  claims: ['isolation'],
  kinds: {
    mixed: { method: 'transaction', weight: 8 },
    read_only: { method: 'transaction', weight: 1, isRead: true },
    append_only: { method: 'transaction', weight: 1 },
  },
  readerKind: 'read_only',
  keys: 8,
  hasValueSize: false,
  setUp: (store) => waitFor({ prefix: digestOf(store.newName()), appends: 0 }),
  *operate(store, shared, { kind }) {
    const length = lengthOf(kind, store);
    const nextStep = (): TransactionStep => {
      const key = `${shared.prefix}-${listInUse(store)}`;
      if (store.random.float() < READ_SHARES[kind]!) return { operation: 'read', key };
      return { operation: 'append', key, value: `${store.client}-${++shared.appends}` };
    };
    yield* store.perform(() => transaction(Array.from({ length }, nextStep)));
  },
};

function lengthOf(kind: string, { random }: Store): number {
  const between = (least: number, most: number) => least + random.below(most - least + 1);
  if (random.float() < LONG_SHARE) return between(STEPS_MAX + 1, LONG_STEPS_MAX);
  return between(kind === 'mixed' ? 2 : 1, STEPS_MAX);
}

/** The number of one of the lists in use. Clients share no memory, but they agree on how far the load has come. */
function listInUse({ keys, random, operationNumber }: Store): number {
  const place = random.below(keys);
  const life = LIVES[place % LIVES.length]!;
  // The offset keeps lists with equal lives from ending at the same moment.
  const generation = Math.floor((operationNumber + place * life) / (keys * life));
  return generation * keys + place;
}
