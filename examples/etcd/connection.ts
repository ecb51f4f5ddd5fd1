/** A client of one member for the ready-made workloads: etcd's ways to write and to read a key. */
import type { Connection, NodePlace } from '../../api/system.ts';
import { entriesOf, hashOfKeys } from './entries.ts';
import {
  type Ask,
  decoded,
  type EtcdRange,
  type EtcdStatus,
  type EtcdTxn,
  encoded,
  keptConnection,
} from './gateway.ts';
import { ENTRIES, ENTRIES_END } from './keys.ts';

/** How many entries a read of a range returns. */
const RANGE_ENTRIES = 20;

const keyOf = (key: string) => encoded(ENTRIES + key);
const putOf = (key: string, value: string) => ({ key: keyOf(key), value: encoded(value) });

export async function connect({ host, ports }: NodePlace) {
  const { ask, close } = await keptConnection(host, ports.client!);
  const range = async (key: string, more = {}) =>
    valueIn(await ask<EtcdRange>('kv/range', { key: keyOf(key), ...more }), key);
  /** Resolves with whether the comparisons held, and so the entry was put. */
  const putIf = async (compare: readonly object[], key: string, value: string) =>
    (await ask<EtcdTxn>('kv/txn', { compare, success: [{ request_put: putOf(key, value) }] })).succeeded === true;
  const mustPut = async (compare: readonly object[], key: string, value: string) => {
    if (!(await putIf(compare, key, value))) throw new Error('a comparison that always holds has failed');
  };
  return {
    write: (key, value) => ask('kv/put', putOf(key, value)),
    writes: {
      put_in_transaction: (key, value) => mustPut([], key, value),
      // A comparison may cover a range. This one holds for every entry.
      put_after_range_comparison(key, value) {
        const all = { key: encoded(ENTRIES), range_end: encoded(ENTRIES_END) };
        return mustPut([{ ...all, target: 'VERSION', result: 'GREATER', version: '-1' }], key, value);
      },
    },
    compareAndSet: (key, expected, value) =>
      putIf([{ key: keyOf(key), target: 'VALUE', result: 'EQUAL', value: encoded(expected) }], key, value),
    delete: (key) => ask('kv/deleterange', { key: keyOf(key) }),
    read: (key) => range(key),
    reads: {
      get_by_range: (key) => range(key, { range_end: encoded(ENTRIES_END), limit: RANGE_ENTRIES }),
      async get_in_transaction(key) {
        const { responses } = await ask<EtcdTxn>('kv/txn', { success: [{ request_range: { key: keyOf(key) } }] });
        return valueIn(responses![0]!.response_range!, key);
      },
    },
    readAll: () => entriesOf(ask),
    async role() {
      const { leader, header } = await ask<EtcdStatus>('maintenance/status', {});
      return leader === header.member_id ? 'leader' : 'follower';
    },
    state: () => stateAtRest(ask),
    close,
  } satisfies Connection;
}

function valueIn({ kvs: [first] = [] }: EtcdRange, key: string): string | null {
  return first?.key === keyOf(key) ? decoded(first.value) : null;
}

/**
 * The keys at an index of Raft's log. A member that has skipped an entry, or applied one twice, has the same index as
 * the others and another revision. Rejects while the member applies entries: index and hash come from two requests.
 */
async function stateAtRest(ask: Ask) {
  const before = await ask<EtcdStatus>('maintenance/status', {});
  const { revision, hash } = await hashOfKeys(ask);
  const after = await ask<EtcdStatus>('maintenance/status', {});
  // An entry is committed before it changes the keys, and counts as applied after that.
  if (before.raftAppliedIndex !== after.raftIndex) throw new Error('the member is applying entries');
  return { appliedIndex: Number(after.raftIndex), hash: `revision ${revision}, ${hash}` };
}
