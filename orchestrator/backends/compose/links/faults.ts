/** The faults `partition` and `latency` between containers, with their evidence. */

import { struckLinks } from '../../../faults/struck_links.ts';
import type { Fault, Faults, Finding, Strike } from '../../../faults/types.ts';
import type { ClusterNode } from '../../../members/types.ts';
import type { Link } from '../../../model/links.ts';
import type { FaultPlan } from '../../../model/scenario.ts';
import { namesServices } from '../../../model/targets.ts';
import { disconnection } from '../../elsewhere/disconnection.ts';
import type { ContainerNetwork, Observation } from './network.ts';

/** Whether filters inject the fault. A partition of nodes in both directions takes them off their networks instead. */
export function needsFilters(plan: FaultPlan, plans: readonly FaultPlan[]): boolean {
  const { kind, parameters } = plan;
  return kind === 'latency' || (kind === 'partition' && (namesServices(plan, plans) || isOneWay(parameters)));
}

function isOneWay({ direction = 'both' }: FaultPlan['parameters']): boolean {
  return direction !== 'both';
}

export function containerLinkFaults(network: ContainerNetwork, members: readonly ClusterNode[]): Partial<Faults> {
  const byFilters = (kind: 'partition' | 'latency'): Fault => ({
    kind,
    available: () => true,
    async inject(strike) {
      const { name, parameters, signal } = strike;
      const { delayMs, jitterMs } = parameters;
      const drops = kind === 'partition';
      const end = await network.disturb({ name, drops, delayMs, jitterMs, links: linksOf(strike, members) }, signal);
      return async () => {
        const seen = await end();
        if (seen !== undefined) strike.note(describeEffect(seen, drops));
      };
    },
  });
  const partition: Fault = {
    ...byFilters('partition'),
    async inject(strike) {
      if (strike.peers !== undefined || isOneWay(strike.parameters)) return byFilters('partition').inject(strike);
      const connect = await disconnection.inject(strike);
      return async () => {
        await connect();
        // A container that is connected again has new interfaces, and the other faults need their routes back.
        if (!strike.signal.aborted) await network.update();
      };
    },
  };
  return { partition, latency: byFilters('latency') };
}

/** Returns the directed links that a fault strikes. Containers that are on neither side, or in no group, keep all of theirs. */
export function linksOf(strike: Strike, members: readonly Pick<ClusterNode, 'index'>[]): Link[] {
  const { nodes, peers, groups } = strike;
  const between = (one: readonly number[], other: readonly number[]) =>
    one.flatMap((from) => other.filter((to) => to !== from).map((to) => ({ from, to })));
  const positions = (some: typeof members) => some.map(({ index }) => index);
  const involved = groups?.flat() ?? positions(members);
  return struckLinks(strike, peers === undefined ? between(involved, involved) : between(positions(nodes), peers));
}

function describeEffect({ packets, gaps }: Observation, drops: boolean): Finding {
  if (packets === 0)
    return {
      noEffect:
        'no packet met it: choose containers that talk to each other under this load and that no other fault cuts off, ' +
        'or let it last longer',
    };
  const met = `${packets === 1 ? '1 packet was' : `${packets} packets were`} ${drops ? 'dropped' : 'delayed'}`;
  const restarts = gaps.map(
    ({ name, ms }) => `; ${name} started again, and what it sent was struck again after ${(ms / 1000).toFixed(1)} s`,
  );
  return { effect: met + restarts.join('') };
}
