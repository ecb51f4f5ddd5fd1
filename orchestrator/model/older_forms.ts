/**
 * The older forms of a manifest, each with its translation into the form that the guide teaches. Gameday's own manifests and those
 * of earlier releases are used as they are written, so these functions translate a field when it is read.
 */
import type { BackingService, NodeGroup, System, SystemManifest } from '../../api/system.ts';

/** `backing` is a group that takes no load. */
export function groupOfBacking({ count, ports, start, paths }: BackingService): NodeGroup {
  return { takesLoad: false, nodes: count, ports, start, paths };
}

/** `paths.health` stands in for `paths.ready`. */
export function readyPath({ paths }: Pick<SystemManifest, 'paths'>): string | undefined {
  return paths?.ready ?? paths?.health;
}

/** A manifest in the long form relies on no default, so it takes only the faults that it lists. */
export function takesUnlistedFaults({ title, nodes, ports, defaultScenario, files }: System): boolean {
  const hasNumbers = typeof nodes === 'object' && ports?.every((port) => typeof port === 'object') === true;
  return !hasNumbers || title === undefined || defaultScenario === undefined || files?.rules === undefined;
}

/** Returns how a node is asked for each role. A function in `roles` takes the place of the connection's `role`. */
export function roleTests(
  { roles }: Pick<SystemManifest, 'roles'>,
  leadsByConnection: (url: string) => Promise<boolean>,
): NonNullable<SystemManifest['roles']> {
  return { leader: leadsByConnection, ...roles };
}
