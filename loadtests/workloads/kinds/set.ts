/** Every write has a key of its own. Nothing replaces a write, so each one that is missing after the load is lost. */
import { write } from '../calls.ts';
import type { Workload } from '../workload.ts';

export const set: Workload<null> = {
  name: 'set',
  model: 'set',
  needs: ['readAll'],
  kinds: { write: { method: 'write', weight: 1 } },
  hasValueSize: true,
  setUp: () => null,
  operate(store, _, { method }) {
    store.perform(() => {
      const key = store.newName();
      return write({ operation: 'create', key, value: `value-${key}` }, method);
    });
  },
};
