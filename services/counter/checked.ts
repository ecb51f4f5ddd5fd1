/** How the checkers look at the counters once the load is over. */

import type { SystemCheckers } from '../../api/system.ts';
import { ask, pages } from '../kit/pages.ts';

const PAGE = 1000;

export const checkers: SystemCheckers = {
  model: 'counter',
  async *readAll(nodeUrl, signal) {
    for await (const response of pages(nodeUrl, `/counters?limit=${PAGE}`, signal)) {
      // As text: JavaScript's numbers do not hold every value.
      for (const [, name, value] of (await response.text()).matchAll(/"name":"([^"]+)","value":(-?\d+)/g))
        yield { key: name!, value: value! };
    }
  },
  async state(nodeUrl, signal) {
    const response = await ask(`${nodeUrl}/status`, signal);
    const { applied_sequence, state_hash } = (await response.json()) as {
      applied_sequence: number;
      state_hash: string;
    };
    return { appliedIndex: applied_sequence, hash: state_hash };
  },
};
