/** Targets that name members. A group, a Compose service and a sidecar are named alike: `db`, `db:1` or `db:leader`. */

import { isReservedTarget, parseServiceTarget, type WithContainers } from './containers.ts';
import { groupNames, groupsOf, type Member } from './groups.ts';

export interface NamedTarget {
  readonly kind: 'group' | 'service' | 'sidecar';
  readonly name: string;
  /** The positions of all members of that name. For a sidecar, those of the members that have it. */
  readonly positions: readonly number[];
  /** What follows the name and a colon. */
  readonly pick: string | undefined;
}

/** Returns undefined if the target names nothing that the run starts. The pick may be wrong. */
export function readNamedTarget(
  target: string,
  manifest: WithContainers,
  members: readonly Member[],
): NamedTarget | undefined {
  const { service: name, pick, isExplicit } = parseServiceTarget(target);
  const where = (has: (member: Member) => boolean) => members.filter(has).map(({ position }) => position);
  if (!isExplicit && groupNames(manifest).includes(name))
    return { kind: 'group', name, pick, positions: where(({ group }) => group.name === name) };
  if (isReservedTarget(target, manifest)) return undefined;
  const positions = (manifest.containers?.members ?? []).flatMap(({ service }, at) => (service === name ? at : []));
  if (positions.length > 0) return { kind: 'service', name, pick, positions };
  if (isExplicit || !sidecarTargets(manifest).includes(name)) return undefined;
  return { kind: 'sidecar', name, pick, positions: where(({ group }) => group.sidecars?.[name] !== undefined) };
}

/** Returns the positions that the target means, unless it picks them during the run or means their sidecars. */
export function fixedPositions(named: NamedTarget | undefined): readonly number[] | undefined {
  if (named === undefined || named.kind === 'sidecar') return undefined;
  const { positions, pick } = named;
  if (pick === undefined) return positions;
  return /^\d+$/.test(pick) && Number(pick) < positions.length ? [positions[Number(pick)]!] : undefined;
}

/** Sidecars run only beside the members that `start` starts. */
export function sidecarTargets(manifest: WithContainers): string[] {
  return manifest.start === undefined ? [] : groupsOf(manifest).flatMap(({ sidecars = {} }) => Object.keys(sidecars));
}
