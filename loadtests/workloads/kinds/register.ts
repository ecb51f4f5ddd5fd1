/**
 * All clients read and write the same keys. No value is written twice, so a read or a comparison tells which write it has seen,
 * however many writes have an unknown outcome.
 */
import type { Steps } from '../../lib/steps.ts';
import { compareAndSet, read, remove, write } from '../calls.ts';
import type { Store, Workload } from '../workload.ts';

/** A k6 process of a long load may begin during a fault. It gives up after so many deadlines in which it got no key. */
const FAILURES_MAX = 6;
/** The share of the comparisons that expect a value which the key should no longer hold. */
const OUTDATED_SHARE = 0.25;

interface Registers {
  readonly keys: readonly string[];
  /** Whether the mix has deletes. A key may then be absent, and a write may create it again. */
  readonly hasDeletes: boolean;
  /** By key, the last two values that this client has seen, the newer one first. */
  readonly seen: Record<string, readonly [string, string?]>;
}

interface Compared {
  readonly key: string;
  readonly outdated: string | undefined;
  readonly hasDeletes: boolean;
}

export const register: Workload<Registers> = {
  name: 'register',
  model: 'register',
  needs: ['write', 'read', 'readAll'],
  kinds: {
    read: { method: 'read', weight: 1, isRead: true },
    write: { method: 'write', weight: 1 },
    compare_and_set: { method: 'compareAndSet', weight: 0 },
    delete: { method: 'delete', weight: 0 },
  },
  readerKind: 'read',
  keys: 8,
  hasValueSize: true,
  *setUp(store, mix = []) {
    return { keys: yield* createKeys(store), hasDeletes: mix.some(({ kind }) => kind === 'delete'), seen: {} };
  },
  *operate(store, { keys, hasDeletes, seen }, { kind, method }) {
    const key = keys[store.random.below(keys.length)]!;
    const note = (value: string | null | undefined) => {
      const last = seen[key]?.[0];
      if (typeof value === 'string' && value !== last) seen[key] = [value, last];
    };
    const operation = hasDeletes ? 'create' : 'update';
    if (kind === 'read') note((yield* store.perform(() => read(key, method, hasDeletes)))?.answer);
    else if (kind === 'write')
      note((yield* store.perform(() => write({ operation, key, value: store.newName() }, method)))?.call.value);
    else if (kind === 'delete') yield* store.perform(() => remove(key));
    else yield* compare(store, { key, outdated: seen[key]?.[1], hasDeletes }, note);
  },
};

/**
 * Most comparisons expect what a read has just shown, and succeed unless another client is quicker. The others are
 * refused even where no client is in the way.
 */
function* compare(store: Store, { key, outdated, hasDeletes }: Compared, note: (value: string) => void): Steps {
  let expected = outdated ?? store.newName();
  if (store.random.float() >= OUTDATED_SHARE) {
    const current = yield* store.perform(() => read(key, 'read', hasDeletes), { isPreparation: true });
    if (current === null) return;
    if (current.answer !== null) note(current.answer);
    expected = current.answer ?? expected;
  }
  const result = yield* store.perform(() => compareAndSet(key, expected, store.newName()));
  if (result?.answer) note(result.call.value);
}

function* createKeys(store: Store): Steps<string[]> {
  const keys: string[] = [];
  const create = () => write({ operation: 'create', key: store.newName(), value: store.newName() });
  for (let failures = 0; failures < FAILURES_MAX; failures++) {
    for (const { call } of yield* store.performMany(store.keys - keys.length, create)) keys.push(call.key);
    if (keys.length === store.keys) return keys;
  }
  throw new Error(
    `the register workload could not create its keys: only ${keys.length} of ${store.keys} writes were acknowledged`,
  );
}
