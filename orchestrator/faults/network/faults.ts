/** The network faults of every backend: each sets a rule on its links, and proves its effect from what met that rule. */

import type { Counts, LinkKind, Network } from '../../members/network.ts';
import { lostBy } from '../../model/permanent_faults.ts';
import type { Effect, Fault } from '../types.ts';
import { linksOf } from './links.ts';

/** What each kind does to a packet, and what to change if members talk and it still meets none. */
const WORDS: Readonly<Record<LinkKind, { readonly verb: string; readonly remedy: string }>> = {
  partition: { verb: 'dropped', remedy: 'make it last longer' },
  latency: { verb: 'delayed', remedy: 'make it last longer' },
  stall: { verb: 'delayed', remedy: 'make it last longer' },
  packet_loss: { verb: 'dropped', remedy: 'make it last longer or raise its probability' },
  bandwidth: { verb: 'dropped', remedy: 'lower its rate below what they send' },
  reset: { verb: 'answered with a reset', remedy: 'make it last longer; it affects only TCP' },
};
const USE_PROXIES =
  'nodes have to use the addresses in `plan.links` for all traffic between them, and must not advertise their own addresses';

/**
 * @param network the cluster's network, or the reason why it has none
 * @param count the number of members
 */
export function networkFaults(network: Network | string, count: number): Readonly<Record<LinkKind, Fault>> {
  const fault = (kind: LinkKind): Fault => ({
    kind,
    available: () => (typeof network === 'string' ? network : (network.whyNot?.(kind) ?? true)),
    async inject(strike) {
      if (typeof network === 'string') throw new Error(network);
      const { name, parameters, seed, signal } = strike;
      const links = linksOf(kind, strike, count);
      const targets = strike.nodes.map(({ index }) => index);
      const cutOff = lostBy(kind, targets, strike.groups);
      const lift = await network.set({ name, kind, parameters, links, cutOff, seed, signal });
      return async () => {
        const counts = await lift();
        if (counts !== undefined) strike.note(effectOf(kind, counts, links.length));
      };
    },
  });
  const kinds = Object.keys(WORDS) as LinkKind[];
  return Object.fromEntries(kinds.map((kind) => [kind, fault(kind)])) as Record<LinkKind, Fault>;
}

function effectOf(kind: LinkKind, counts: Counts, links: number): Effect {
  const { verb, remedy } = WORDS[kind];
  const orClients = kind === 'partition' ? '. To cut off the clients too, add `clients: true`' : '';
  if ('reported' in counts) return { effect: counts.reported };
  if (links === 0) return { noEffect: `its target has no link to another member${orClients}` };
  if ('packets' in counts) {
    const { packets, gaps = [] } = counts;
    const advice = `members have to talk to each other on a link that no other fault has cut. If they do, ${remedy}`;
    if (packets === 0) return { noEffect: `it affected no packets: ${advice}${orClients}` };
    const restarts = gaps.map(
      ({ name, ms }) => `; ${name} restarted and was unaffected for ${(ms / 1000).toFixed(1)} s`,
    );
    return { effect: `${packets === 1 ? '1 packet was' : `${packets} packets were`} ${verb}${restarts.join('')}` };
  }
  if (counts.bypass !== undefined) return { noEffect: `${counts.bypass} while it lasted: ${USE_PROXIES}` };
  if (counts.hasTraffic)
    return { effect: `traffic on its links was ${kind === 'partition' || kind === 'reset' ? 'dropped' : 'delayed'}` };
  if (counts.wasHidden)
    return { noEffect: 'no traffic reached it, and another fault had cut its links: give it another time or target' };
  return {
    noEffect: `nothing was sent over its links while it lasted: ${USE_PROXIES}. If they do, make it last longer`,
  };
}
