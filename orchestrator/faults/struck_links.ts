import type { Link } from '../model/links.ts';
import type { Strike } from './types.ts';

/**
 * Returns the directed links that a fault affects. These are the links from the targets (`out`), to them (`in`), or both.
 * With groups, they are the links between members that share no group, and a direction is seen from the first group.
 * @param dialled the connections; each carries bytes in both directions
 */
export function struckLinks({ nodes, groups, parameters }: Strike, dialled: readonly Link[]): Link[] {
  const { direction = 'both' } = parameters;
  const targets = new Set(groups?.[0] ?? nodes.map((node) => node.index));
  const isOfTargets = ({ from, to }: Link) =>
    (direction !== 'in' && targets.has(from)) || (direction !== 'out' && targets.has(to));
  const isApart = ({ from, to }: Link) => !groups?.some((group) => group.includes(from) && group.includes(to));
  const isAffected = (link: Link) => isApart(link) && ((groups && direction === 'both') || isOfTargets(link));
  const names = new Set(dialled.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  const all = [...names].map((name) => name.split(' ').map(Number)).map(([from, to]) => ({ from: from!, to: to! }));
  return all.filter(isAffected).sort((a, b) => a.from - b.from || a.to - b.to);
}

/** As `struckLinks`, where each of `count` members may talk to each other one. */
export function linksBetweenAll(strike: Strike, count: number): Link[] {
  const all = Array.from({ length: count }, (_, position) => position);
  return struckLinks(
    strike,
    all.flatMap((to) => all.slice(0, to).map((from) => ({ from, to }))),
  );
}
