/** A partition without proxies: single nodes are taken off the network, clients included. */

import { injectWithEffect } from '../../faults/process.ts';
import type { Fault, Strike } from '../../faults/types.ts';
import type { ClusterNode } from '../../members/types.ts';
import { GamedayError } from '../../model/error.ts';

const EFFECT = 'the hook `disconnect` reported success; the traffic of nodes elsewhere cannot be seen';
const EFFECT_ON_CONTAINERS = 'Docker has taken each target off the networks between the nodes';

export const disconnection: Fault = {
  kind: 'partition',
  available: () => true,
  inject: (strike) =>
    injectWithEffect({ ...strike, nodes: cutOff(strike) }, effectOn(strike), async (node) => {
      await node.member.disconnect!();
      return () => node.member.connect!();
    }),
};

function effectOn({ nodes }: Strike): string {
  return !nodes[0]?.isSupervised ? EFFECT : EFFECT_ON_CONTAINERS;
}

/** The nodes to disconnect. Throws for a group of several, since disconnected nodes cannot reach each other either. */
function cutOff({ nodes, groups, parameters }: Strike): readonly ClusterNode[] {
  const { direction = 'both' } = parameters;
  // The largest group stays on the network.
  const apart = groups?.toSorted((a, b) => b.length - a.length).slice(1) ?? [nodes.map(({ index }) => index)];
  const members = groups?.flat() ?? [];
  const isOverlapping = new Set(members).size < members.length;
  if (direction !== 'both' || isOverlapping || apart.some((group) => group.length > 1))
    throw new GamedayError('FAULT_NOT_IN_FORCE', 'these nodes can only be cut off one by one, and in both directions');
  return nodes.filter(({ index }) => apart.flat().includes(index));
}
