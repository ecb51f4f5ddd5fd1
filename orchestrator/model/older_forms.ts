/**
 * The older forms of a manifest, each with its translation into the form that the guide teaches. Gameday's own manifests and those
 * of earlier releases are used as they are written, so these functions translate a field when it is read.
 */
import type { BackingService, NodeGroup } from '../../api/system.ts';

/** `backing` is a group that takes no load. */
export function groupOfBacking({ count, ports, start, paths }: BackingService): NodeGroup {
  return { takesLoad: false, nodes: count, ports, start, paths };
}
