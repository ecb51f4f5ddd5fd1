/** Turns rules on links into the rules of each member's link filter. Pure. */

import { isIPv4 } from 'node:net';
import { CLIENTS, type LinkRule } from '../members/network.ts';
import type { Link } from '../model/links.ts';
import type { FilterRule } from '../programs/link_filter.ts';

/** An address that leads to one of several members, such as a ClusterIP. Only that member knows which one a connection has reached. */
interface SharedAddress {
  readonly address: string;
  /** The member's ports to which it leads. */
  readonly ports: readonly number[];
}

export interface Addressed {
  /** While it is down, the addresses that it may come back with. */
  readonly addresses: readonly string[];
  readonly shared?: readonly SharedAddress[];
}

/** A filter counts a dropped packet for the first rule that drops it. */
const ORDER = ['partition', 'packet_loss', 'bandwidth', 'latency'];

/**
 * Returns the rules by position.
 * @param spared links that something else has cut
 * @param clients their addresses; by default, all that are no member's
 */
export function filterRules(
  rules: readonly LinkRule[],
  places: readonly Addressed[],
  spared: readonly Link[],
  clients?: readonly string[],
): FilterRule[][] {
  const ordered = rules.toSorted((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
  const cut = new Set(spared.map(({ from, to }) => `${from} ${to}`));
  const open = (links: readonly Link[]) => links.filter(({ from, to }) => !cut.has(`${from} ${to}`));
  const writers = ordered.map((rule) => writerOf({ ...rule, links: open(rule.links) }, places, clients));
  return places.map((_, member) => writers.map((write) => write(member)));
}

function writerOf(
  { name, kind, parameters, links }: LinkRule,
  places: readonly Addressed[],
  clients: readonly string[] | undefined,
): (member: number) => FilterRule {
  const [sent, received] = [Map.groupBy(links, ({ from }) => from), Map.groupBy(links, ({ to }) => to)];
  const receivers = (member: number) => (sent.get(member) ?? []).map(({ to }) => to);
  const senders = (member: number) => (received.get(member) ?? []).map(({ from }) => from);
  const own = (members: readonly number[]) => [...new Set(members.flatMap((each) => places[each]?.addresses ?? []))];
  const behind = Map.groupBy(
    places.flatMap(({ shared = [] }, member) => shared.map(({ address }) => ({ address, member }))),
    ({ address }) => address,
  );
  /** The shared addresses by which a member reaches one of these others, each with whether it leads only to them. */
  const ways = (member: number, others: readonly number[]) => {
    const struck = new Set([member, ...others]);
    const addresses = new Set(others.flatMap((each) => places[each]?.shared ?? []).map(({ address }) => address));
    return [...addresses].map((address) => ({
      address,
      isWhole: behind.get(address)!.every((each) => struck.has(each.member)),
    }));
  };
  const all = (member: number, others: readonly number[]) => [
    ...own(others),
    ...ways(member, others).flatMap(({ address, isWhole }) => (isWhole ? address : [])),
  ];

  if (kind === 'partition') {
    const ofClients = clients ? { fromClients: clients } : { fromAllBut: own([...places.keys()]) };
    return (member) => ({
      name,
      loss: 1,
      to: ofIPv4(all(member, receivers(member))),
      from: all(member, senders(member)),
      ...(senders(member).includes(CLIENTS) && ofClients),
    });
  }
  const { probability: loss, delayMs, jitterMs, bytesPerSecond } = parameters;
  const effect = { name, loss, delayMs, jitterMs, bytesPerSecond };
  if ([...sent.keys()].every((member) => ways(member, receivers(member)).every(({ isWhole }) => isWhole)))
    return (member) => ({ ...effect, to: ofIPv4(all(member, receivers(member))) });
  // A sender cannot tell whether it has reached a struck member, so the receivers strike all that is for their shared ports.
  const ports = [
    ...new Set([...received.keys()].flatMap((to) => places[to]!.shared ?? []).flatMap(({ ports }) => ports)),
  ];
  return (member) => ({ ...effect, ports, to: ofIPv4(own(receivers(member))), arriving: ofIPv4(own(senders(member))) });
}

function ofIPv4(addresses: readonly string[]): string[] {
  return addresses.filter((address) => isIPv4(address));
}
