/** The members that an injection is aimed at, and the fields of its record that name them. */

import { lostBy } from '../model/permanent_faults.ts';
import type { FaultRecord } from '../model/record.ts';
import type { FaultPlan } from '../model/scenario.ts';
import type { Strike } from './types.ts';

/** The nodes that a target means, and the groups that the fault separates, if any. */
export type Aim = Pick<Strike, 'nodes' | 'groups' | 'silenced'>;

/** Returns the fields of a record that name the targeted nodes. */
export function targetFields({ nodes, groups, silenced }: Aim): Partial<FaultRecord> {
  if (silenced !== undefined) return {};
  // The target already names the services of a Compose project.
  const servers = nodes.flatMap(({ service, isAuxiliary, index, name }) =>
    service === undefined || isAuxiliary ? [] : [{ position: index, name }],
  );
  const ofServers = servers.length === 0 ? {} : { servers };
  if (groups !== undefined) return { groups, ...ofServers };
  const indices = nodes.filter(({ service }) => service === undefined).map(({ index }) => index);
  if (indices.length === 0) return ofServers;
  return { ...(indices.length === 1 ? { node: indices[0] } : { nodes: indices }), ...ofServers };
}

export function lossFields({ kind, peers }: FaultPlan, { nodes, groups }: Aim): Pick<FaultRecord, 'lost'> {
  // Both services of a pair keep their other links, so both are still judged.
  if (peers !== undefined) return { lost: [] };
  return {
    lost: lostBy(
      kind,
      nodes.map(({ index }) => index),
      groups,
    ),
  };
}
