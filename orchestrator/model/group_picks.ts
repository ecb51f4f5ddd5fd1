/**
 * The words in a fault's groups whose nodes are chosen at the injection: a role such as `leader`, `same`, `any:N` and `rest`.
 * With them a partition has any shape around the leader, such as `[[leader, rest], [any:0, rest]]` for one cut link.
 */
import type { FaultGroup } from './scenario.ts';
import { SAME } from './targets.ts';

/** The members that no other word of the groups names. */
export const REST = 'rest';
/** Matches `any:N`. The seed draws a different node for each N, among the nodes that no other word of the groups names. */
const DRAWN = /^any:\d+$/;

/** Returns each such word of the groups once. */
export function picksOf(groups: readonly FaultGroup[] = []): string[] {
  return [...new Set(groups.flatMap((group) => ('picks' in group ? (group.picks ?? []) : [])))];
}

export function isDrawnPick(word: string): boolean {
  return DRAWN.test(word);
}

export function isRolePick(word: string): boolean {
  return word !== SAME && word !== REST && !isDrawnPick(word);
}

/**
 * Returns the positions in each group, or undefined if there are too few nodes.
 * @param named the positions that `same` and the roles stand for
 * @param drawn the positions of the nodes, in the order in which `any:N` takes them
 * @param members the positions of all members
 */
export function fillGroups(
  groups: readonly FaultGroup[],
  named: ReadonlyMap<string, readonly number[]>,
  drawn: readonly number[],
  members: readonly number[],
): number[][] | undefined {
  const lists = groups.flatMap((group) => ('nodes' in group ? [group] : []));
  const positions = new Map(named);
  const isFree = (position: number) =>
    ![...lists.map(({ nodes }) => nodes), ...positions.values()].some((taken) => taken.includes(position));
  for (const word of picksOf(groups).filter(isDrawnPick)) {
    const free = drawn.find(isFree);
    if (free === undefined) return undefined;
    positions.set(word, [free]);
  }
  positions.set(REST, members.filter(isFree));
  return lists.map(({ nodes, picks = [] }) => [
    ...new Set([...nodes, ...picks.flatMap((word) => positions.get(word)!)]),
  ]);
}

/** Whether two of the members share no group, so that there is a link to cut. */
export function separatesAny(lists: readonly (readonly number[])[]): boolean {
  const all = lists.flat();
  const isApart = (one: number, other: number) => !lists.some((list) => list.includes(one) && list.includes(other));
  return all.some((one) => all.some((other) => isApart(one, other)));
}
