/**
 * Every write has a key of its own. Nothing replaces a write, so each one that is missing after the load is lost, unless its client
 * has deleted it. A deleted entry must stay away.
 */
import { waitFor } from '../../lib/steps.ts';
import { remove, write } from '../calls.ts';
import type { Store, Workload } from '../workload.ts';

/** The share of the writes that a client may delete later. The others stay, so that many deletes cannot hide a loss. */
const DELETABLE_SHARE = 0.5;
/** A client remembers at most this many keys. */
const DELETABLE_MAX = 10_000;

/** The acknowledged keys that each client may delete. They cannot be part of the set-up's data, since k6 drops changes to its arrays. */
const deletableOf = new WeakMap<Store, string[]>();

export const set: Workload<{ readonly hasDeletes: boolean }> = {
  name: 'set',
  model: 'set',
  needs: ['readAll'],
  kinds: { write: { method: 'write', weight: 1 }, delete: { method: 'delete', weight: 0 } },
  hasValueSize: true,
  setUp: (_, mix = []) => waitFor({ hasDeletes: mix.some(({ kind }) => kind === 'delete') }),
  *operate(store, { hasDeletes }, { kind, method }) {
    if (hasDeletes && !deletableOf.has(store)) deletableOf.set(store, []);
    const deletable = deletableOf.get(store);
    if (kind === 'delete' && deletable?.length) {
      const [key] = deletable.splice(store.random.below(deletable.length), 1);
      yield* store.perform(() => remove(key!));
      return;
    }
    // A client that has nothing to delete writes.
    const way = kind === 'delete' ? 'write' : method;
    const written = yield* store.perform(() => {
      const key = store.newName();
      return write({ operation: 'create', key, value: `value-${key}` }, way);
    });
    if (written && deletable && deletable.length < DELETABLE_MAX && store.random.float() < DELETABLE_SHARE)
      deletable.push(written.call.key);
  },
};
