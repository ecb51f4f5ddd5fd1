/** Clients append messages to a few queues, and take them. After the load the queues are drained. */
import { append, take } from '../calls.ts';
import type { Workload } from '../workload.ts';
import { newNames } from './log.ts';

export const queue: Workload<readonly string[]> = {
  name: 'queue',
  model: 'queue',
  needs: ['append', 'take'],
  // With more appends than takes, a fault finds messages in the queues.
  kinds: { append: { method: 'append', weight: 3 }, take: { method: 'take', weight: 2, isRead: true } },
  keys: 2,
  hasValueSize: true,
  setUp: newNames,
  *operate(store, names, { kind }) {
    const name = names[store.random.below(names.length)]!;
    if (kind === 'take') yield* store.perform(() => take(name));
    else yield* store.perform(() => append(name, store.newName()));
  },
};
