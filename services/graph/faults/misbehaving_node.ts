import type { ChangeAnswer, GraphNodeApi } from '../api.ts';
import type { Misbehaviour } from './fault_set.ts';

/** `lose-writes`: one creation in this number is lost. */
const LOST_ONE_IN = 3;

/** A node that can lose the writes of its clients; everything else is done by the real node. */
export function misbehaving(node: GraphNodeApi, misbehaves: (how: Misbehaviour) => boolean): GraphNodeApi {
  let changes = 0;
  return {
    get time() {
      return node.time;
    },
    change: async (request, options): Promise<ChangeAnswer> => {
      const { id, action } = request;
      changes += 1;
      if (action.action !== 'put' || !misbehaves('lose-writes') || changes % LOST_ONE_IN !== 0)
        return node.change(request, options);
      const { type, properties, from, to } = action;
      const ends = from === undefined ? {} : { from, to: to! };
      const now = Date.now();
      const shown = { id, type, properties, ...ends, updatedAt: new Date(now).toISOString() };
      return { repeated: false, element: shown, time: now * 1000 };
    },
    get: (kind, id) => node.get(kind, id),
    list: (kind, query) => node.list(kind, query),
    history: (limit) => node.history(limit),
    clearHistory: () => node.clearHistory(),
    stats: () => node.stats(),
    sync: () => node.sync(),
    status: () => node.status(),
    ready: () => node.ready(),
  };
}
