/** Clients append messages to a few logs. After the load each node's copies are read. */
import { type Steps, waitFor } from '../../lib/steps.ts';
import { append } from '../calls.ts';
import type { Store, Workload } from '../workload.ts';

export const log: Workload<readonly string[]> = {
  name: 'log',
  model: 'log',
  needs: ['append', 'readLog'],
  kinds: { append: { method: 'append', weight: 1 } },
  keys: 2,
  hasValueSize: true,
  setUp: newNames,
  *operate(store, names) {
    const name = names[store.random.below(names.length)]!;
    yield* store.perform(() => append(name, store.newName()));
  },
};

/** Names that no other run has used, so each log or queue begins empty. */
export function newNames(store: Store): Steps<string[]> {
  return waitFor(Array.from({ length: store.keys }, () => store.newName()));
}
