/** The failover of a managed database: its connections go silent, and it comes back with its data under a new address. */

import { counted } from '../../basics/counted.ts';
import { forAll } from '../../basics/for_all.ts';
import { listText } from '../../basics/list_text.ts';
import type { Moves } from '../members/network.ts';
import { type RestartListener, startAgain } from './process.ts';
import type { Fault } from './types.ts';

/** A server gets this long to save its data. One that waits for its clients to leave would wait in vain. */
const STOP_MS_MAX = 5000;

export function failover(moves: Moves | undefined, nodeState: RestartListener): Fault {
  return {
    kind: 'failover',
    available: () => moves !== undefined || 'only in scenarios on Compose, where members have names and addresses',
    async inject({ nodes, signal, struck, note }) {
      const move = await moves!.detach(nodes.map(({ index }) => index));
      struck();
      // The clients notice nothing of the stop, so the fault is in force without it.
      const stopped = forAll(nodes, (node) =>
        node.terminate(Math.min(STOP_MS_MAX, node.member.supervisor?.stopTimeout?.ms ?? STOP_MS_MAX), signal),
      ).then(move.attach);
      // The heal awaits this promise. Until then, a rejection must not count as unhandled.
      stopped.catch(() => undefined);
      return async () => {
        await stopped;
        await forAll(nodes, (node) => startAgain(node, nodeState));
        if (signal.aborted) return;
        const { from, to, packets } = await move.verify();
        const moved = `${nodes.length === 1 ? 'it' : 'they'} moved from ${listText(from)} to ${listText(to)}`;
        note({ effect: `${moved}, and ${counted(packets, 'packet')} to the old address got no answer` });
      };
    },
  };
}
