/** The targets that mean the same for every system, unless its manifest has a role or a group of that name. */
import type { SystemManifest } from '../../api/system.ts';
import type { FaultPlan } from './scenario.ts';

/** This target means the node of a fault's event, or else the nodes of the fault that it follows. */
export const SAME = 'same';
/** This target means a running node that `same` does not mean. */
const OTHER = 'other';

export const QUORUM_TARGETS = ['minority', 'majority'] as const;
export type QuorumTarget = (typeof QUORUM_TARGETS)[number];

export type Targeted = Pick<FaultPlan, 'target' | 'isOwnTarget'>;

/** Returns the common target names that the manifest uses for a role or a group. */
export function ownTargets({ roles = {}, groups = {} }: SystemManifest): string[] {
  return [SAME, OTHER, ...QUORUM_TARGETS].filter((name) => name in roles || name in groups);
}

export function meansSame({ target, isOwnTarget }: Targeted): boolean {
  return target === SAME && !isOwnTarget;
}

export function meansOther({
  target,
  isOwnTarget,
  containers,
  sidecar,
}: Targeted & Pick<FaultPlan, 'containers' | 'sidecar'>): boolean {
  return target === OTHER && !isOwnTarget && (containers ?? sidecar) === undefined;
}

/** Returns `minority` or `majority` if that is the fault's target. */
export function quorumOf({ target, isOwnTarget }: Targeted): QuorumTarget | undefined {
  return isOwnTarget ? undefined : QUORUM_TARGETS.find((name) => name === target);
}

/** The size of the smallest majority, or of the largest minority: 3 and 2 of five nodes, 3 and 1 of four. */
export function quorumSize(target: QuorumTarget, nodes: number): number {
  return target === 'majority' ? Math.floor(nodes / 2) + 1 : Math.floor((nodes - 1) / 2);
}

/** What may follow a group's name and a colon, besides a number. */
export const GROUP_PICKS = ['any', 'leader', 'follower', 'followers', ...QUORUM_TARGETS] as const;

/** Reads `broker`, `broker:1` or `broker:leader`. The group need not exist. */
export function parseGroupTarget(target: string): { readonly group: string; readonly pick: string | undefined } {
  const [group, ...rest] = target.split(':');
  return { group: group!, pick: rest.length === 0 ? undefined : rest.join(':') };
}
