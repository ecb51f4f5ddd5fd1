/** Turns the target and the shape of a network fault into directed links. Pure. */

import { CLIENTS, type LinkKind } from '../../members/network.ts';
import type { Link } from '../../model/links.ts';
import type { Strike } from '../types.ts';

type Shape = Pick<Strike, 'groups' | 'peers' | 'parameters'> & {
  readonly nodes: readonly { readonly index: number }[];
};

/**
 * Returns the links from the targets (`out`), to them (`in`), or both. With `peers`, these are only the links to those. With groups,
 * they are the links between members that share no group, and the first group is the target. A member in no group keeps its links.
 * @param count the number of members
 */
export function linksOf(kind: LinkKind, { nodes, groups, peers, parameters }: Shape, count: number): Link[] {
  const { direction = kind === 'packet_loss' ? 'in' : 'both', clients } = parameters;
  const targets = new Set(groups?.[0] ?? nodes.map(({ index }) => index));
  const sides = groups?.map((group) => new Set(group));
  const goesOut = (from: number, to: number) =>
    (targets.has(from) || (sides !== undefined && direction === 'both')) && (peers?.includes(to) ?? true);
  const isAffected = (from: number, to: number) =>
    from !== to &&
    !sides?.some((side) => side.has(from) && side.has(to)) &&
    ((direction !== 'in' && goesOut(from, to)) || (direction !== 'out' && goesOut(to, from)));
  const members = [...Array(count).keys()].filter((member) => sides?.some((side) => side.has(member)) ?? true);
  const links = members.flatMap((from) => members.filter((to) => isAffected(from, to)).map((to) => ({ from, to })));
  return clients ? [...links, ...[...targets].map((to) => ({ from: CLIENTS, to }))] : links;
}
