/** Makes room in a scenario's cluster for the nodes that its faults add. */
import { type Member, type NamedGroup, NODE_GROUP } from '../../model/groups.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { FaultSource, OverlaySource, ScenarioSource } from './document.ts';

export type Size = Pick<Scenario, 'nodes' | 'groups'>;

/** Returns the group that the target of `add` means. `node` also means the only group that takes load. */
export function groupToGrow(target: string, groups: readonly NamedGroup[]): NamedGroup | undefined {
  const loaded = groups.filter(({ takesLoad }) => takesLoad);
  const only = target === NODE_GROUP && loaded.length === 1 ? loaded[0] : undefined;
  return groups.find(({ name }) => name === target) ?? only;
}

/**
 * Returns the size with the added nodes, and their positions for each fault. A fault whose target is no group gets none.
 * @param first the size at the start
 */
export function withAddedNodes(
  first: Size,
  { faults = [] }: ScenarioSource,
  overlay: OverlaySource,
  listMembers: (size: Size) => readonly Member[],
): Size & { readonly added: ReadonlyMap<FaultSource, readonly number[]> } {
  let size = first;
  const ranges = faults.flatMap((fault) => {
    if (fault.add === undefined) return [];
    const members = listMembers(size);
    const group = groupToGrow(fault.add, [...new Set(members.map((member) => member.group))]);
    if (group === undefined) return [];
    const { name, takesLoad } = group;
    const from = members.filter((member) => member.group === group).length;
    const to = from + injectionsOf(fault, faults, overlay);
    const groups = name === NODE_GROUP ? size.groups : { ...size.groups, [name]: to };
    size = { nodes: size.nodes + (takesLoad ? to - from : 0), groups };
    return [{ fault, name, from, to }];
  });
  const added = ranges.map(({ fault, name, from, to }) => {
    const own = listMembers(size).filter(({ group }) => group.name === name);
    return [fault, own.slice(from, to).map(({ position }) => position)] as const;
  });
  return { ...size, added: new Map(added) };
}

/** A fault repeats by itself, or with a fault that it follows. */
function injectionsOf(fault: FaultSource, faults: readonly FaultSource[], overlay: OverlaySource): number {
  let link: FaultSource | undefined = fault;
  for (let steps = 0; link !== undefined && steps < faults.length; steps += 1) {
    const { name, count, after }: FaultSource = link;
    const times = overlay.faults?.find((change) => change.name === name)?.count ?? count;
    if (times !== undefined) return times;
    link = faults.find((other) => other.name === after);
  }
  return 1;
}
