/** Compares the stores of a cluster at rest with each other and with the reference. */

import { hashToHex } from '../../basics/hash.ts';
import type { KvStore } from '../../services/kv/core/store/store.ts';
import type { EntryPage, KVEntry, ListQuery } from '../../services/kv/core/store/types.ts';
import { idOf } from './messages.ts';
import { isSameEntry } from './reference.ts';

/** Says what is wrong with the stores; null if nothing is. */
export function wrongInStores(stores: readonly KvStore[], expected: readonly KVEntry[]): string | null {
  const summaries = new Set(stores.map(summarize));
  if (summaries.size !== 1) return `states differ: ${[...summaries].join('; ')}`;
  return stores.map((store) => wrongInStore(store, expected)).find((wrong) => wrong !== null) ?? null;
}

function summarize(store: KvStore): string {
  const { index, size, remembered, bytes } = store;
  return `${hashToHex(store.hashValue())} after ${index}, with ${size} entries, ${remembered} results and ${bytes} bytes`;
}

function wrongInStore(store: KvStore, expected: readonly KVEntry[]): string | null {
  const lacking = expected.find((entry) => !isSameEntry(store.get(entry.id) ?? null, entry));
  if (lacking !== undefined) return `${lacking.id} is ${store.get(lacking.id)?.value}, expected ${lacking.value}`;
  if (store.get('no id') !== undefined) return 'there is an entry under a malformed id';
  if (store.size > 0 && store.reservedBytes === 0) return 'the entries take no memory';
  // A list may begin after an id that no entry has.
  for (const after of [undefined, idOf(1), idOf(0xffff)]) {
    const rest = expected.filter(({ id }) => after === undefined || id > after);
    if (!listsExactly((query) => store.list(query), after, rest)) return `the list after ${after} is wrong`;
    for (const key of new Set([...expected.map((entry) => entry.key), 'no key'])) {
      const found = rest.filter((entry) => entry.key === key);
      if (!listsExactly((query) => store.findByKey(key, query), after, found)) return `the list of ${key} is wrong`;
    }
  }
  return null;
}

function listsExactly(
  page: (query: ListQuery) => EntryPage,
  from: string | undefined,
  expected: readonly KVEntry[],
): boolean {
  const listed: KVEntry[] = [];
  let after = from;
  do {
    const { entries, next } = page({ limit: 2, after });
    listed.push(...entries);
    after = next;
  } while (after !== undefined && listed.length <= expected.length);
  return listed.length === expected.length && listed.every((entry, place) => isSameEntry(entry, expected[place]!));
}
