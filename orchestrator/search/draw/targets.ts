/** The targets that a fault can have, and what each takes from the cluster. */
import { FAULTS, type FaultKind } from '../../model/fault_kinds.ts';
import type { Fault } from '../design.ts';
import type { Choices, FaultChoice } from '../space.ts';

/** `one` leaves a majority and its leader alone. The other two stop the service for a while. */
export const SCOPES = ['one', 'leader', 'many'] as const;
export type Scope = (typeof SCOPES)[number];

export interface Target {
  readonly target: Fault['target'];
  /** The number of nodes that the majority loses. */
  readonly nodes: number;
  readonly hasLeader: boolean;
}

export const ANY_NODE: Target = { target: 'any', nodes: 1, hasLeader: false };

/** Whether a cluster of so many processes has the target of the fault. */
export function fits(
  { kind, target }: Pick<Fault, 'kind' | 'target'>,
  processes: number,
  { servers = [] }: Choices,
): boolean {
  if (typeof target !== 'string') return new Set(target.flat()).size <= processes;
  if (isBetweenNodes(kind) && processes === 1 && servers.length === 0) return false;
  if (FAULTS[kind].singleNodeBecause !== undefined && (processes < 3 || /^(all|m..ority)$/.test(target))) return false;
  if (target === 'minority' || target === 'majority') return processes >= 3;
  return (target !== 'follower' && target !== 'other') || processes >= 2;
}

export function targetsOf(choice: FaultChoice, scope: Scope, processes: number, choices: Choices): Target[] {
  const all = [...namedTargets(choice, scope, processes, choices), ...shapes(choice.kind, scope, processes, choices)];
  return all.filter(({ target }) => fits({ kind: choice.kind, target }, processes, choices));
}

function isBetweenNodes(kind: FaultKind): boolean {
  const { family } = FAULTS[kind];
  return family === 'link' || family === 'network' || kind.startsWith('message_');
}

function namedTargets({ takesServers }: FaultChoice, scope: Scope, processes: number, choices: Choices): Target[] {
  const { hasLeader, roles, servers = [] } = choices;
  const majority = Math.floor(processes / 2) + 1;
  const single = (target: string) => ({ target, nodes: 1, hasLeader: false });
  if (scope === 'leader') return hasLeader && processes > 1 ? [{ target: 'leader', nodes: 1, hasLeader }] : [];
  if (scope === 'one') return processes === 1 ? [] : [hasLeader ? 'follower' : 'any', ...roles].map(single);
  const ofServers = (takesServers ? servers : []).map((target) => ({ target, nodes: processes, hasLeader: false }));
  if (processes === 1) return [single('any'), ...ofServers];
  const some = { target: 'majority', nodes: majority, hasLeader };
  return [{ target: 'all', nodes: processes, hasLeader }, some, ...ofServers];
}

/** Returns the partitions into groups. Two nodes reach each other if they share a group. */
function shapes(kind: FaultKind, scope: Scope, processes: number, { hasLeader, servers = [] }: Choices): Target[] {
  if (kind !== 'partition' || processes < 3 || servers.length > 0) return [];
  const minority = Math.floor((processes - 1) / 2);
  const others = Array.from({ length: processes - 1 }, (_, place) => `any:${place}`);
  const first = hasLeader ? 'leader' : `any:${processes - 1}`;
  const nodes = [first, ...others];
  const withoutLink = (a: string, b: string) => [a, b].map((end) => [end, 'rest']);
  const apart = (side: readonly string[]) => [side, ['rest']];
  const shape = (target: Fault['target'], lost: number, losesLeader = false) => ({
    target,
    nodes: lost,
    hasLeader: hasLeader && losesLeader,
  });
  if (scope === 'one') {
    const links = [
      shape(withoutLink(first, others[0]!), 1),
      shape(
        [
          [first, others[0]!],
          [first, 'rest'],
        ],
        0,
      ),
    ];
    return minority > 1 ? [...links, shape([others.slice(0, minority), [first, 'rest']], minority)] : links;
  }
  // With three nodes, these shapes are those of one node or one link.
  if (minority === 1) return [];
  if (scope === 'leader') {
    const reachesOne = [
      [first, others[0]!],
      [others[0]!, 'rest'],
    ];
    return [shape(apart(nodes.slice(0, minority)), minority, true), shape(reachesOne, 1, true)];
  }
  const ring = nodes.map((node, place) => [node, nodes[(place + 1) % processes]!]);
  const bridge = [nodes.slice(0, minority + 1), [nodes[minority]!, 'rest']];
  return [shape(ring, minority, true), shape(bridge, minority)];
}
