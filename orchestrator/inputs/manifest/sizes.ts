/** The defaults for the numbers of nodes and for their ports. */

import type { PortPlan, SystemManifest } from '../../../api/system.ts';

/** The most processes that a manifest may ask for. */
export const COUNT_MAX = 99;
/** With `nodes: N`, a scenario may have up to 3 × N nodes, or this many if that is more. */
const RANGE_END_MIN = 9;
/** The documented ports of `up` are 18100, 18200 …, where no common server listens by default. */
const FIRST_PORT = 18_100;
const PORT_STEP = COUNT_MAX + 1;

export function completeRange(nodes: number | SystemManifest['nodes']): SystemManifest['nodes'] {
  if (typeof nodes === 'object') return nodes;
  const rangeEnd = Math.min(COUNT_MAX, Math.max(RANGE_END_MIN, 3 * nodes));
  return { default: nodes, min: 1, max: Math.max(nodes, rangeEnd) };
}

/** @param before the number of ports that other groups have named */
export function completePorts(ports: readonly (string | PortPlan)[], before = 0): PortPlan[] {
  return ports.map((port, place) =>
    typeof port === 'string' ? { name: port, first: FIRST_PORT + (before + place) * PORT_STEP } : port,
  );
}
