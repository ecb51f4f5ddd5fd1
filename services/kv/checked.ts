/** How the checkers look at the store once the load is over: all entries by linearizable reads, and the hash of a node's state. */

import type { ReportedState, SystemCheckers } from '../../api/system.ts';
import { ask, pages } from '../kit/pages.ts';
import type { KVEntry, NodeStatus } from './api.ts';

const PAGE_ENTRIES = 1000;

export const checkers: SystemCheckers = {
  model: 'register',
  async *readAll(nodeUrl, signal) {
    for await (const response of pages(nodeUrl, `/api/kv?limit=${PAGE_ENTRIES}`, signal)) {
      for (const { id, value } of (await response.json()) as KVEntry[]) yield { key: id, value };
    }
  },
  async state(nodeUrl, signal) {
    const response = await ask(`${nodeUrl}/status`, signal);
    return toReportedState((await response.json()) as NodeStatus);
  },
};

export function toReportedState(status: NodeStatus): ReportedState {
  const { applied_index, state_hash, checkpoint, node_id, role, entries } = status;
  return { appliedIndex: applied_index, hash: state_hash, checkpoint, nodeId: node_id, role, entries };
}
