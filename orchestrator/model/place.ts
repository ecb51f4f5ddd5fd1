/** Where the nodes of a manifest run, and what Gameday can do with them there. */
import type { SystemManifest } from '../../kit/system.ts';

export interface Place {
  /** `cluster/places.ts` has a cluster for each. */
  readonly name: 'processes' | 'elsewhere';
  /** False until `--targets` gives addresses. */
  readonly hasNodes: boolean;
  /** Whether a run starts and stops the nodes. */
  readonly isStarted: boolean;
  /** Whether Gameday writes their command lines and can signal them. Otherwise only the manifest's hooks inject faults. */
  readonly ownsProcesses: boolean;
}

export function placeOf({ start, elsewhere }: SystemManifest): Place {
  if (start !== undefined) return { name: 'processes', hasNodes: true, isStarted: true, ownsProcesses: true };
  return {
    name: 'elsewhere',
    hasNodes: elsewhere !== undefined,
    isStarted: elsewhere?.up !== undefined,
    ownsProcesses: false,
  };
}

/**
 * The system as a scenario may use it on Kubernetes. The pods say how a node starts, and the network between them can be disturbed,
 * whatever the manifest says. Processes that host many nodes are limited by their number only.
 */
export function inPods({ elsewhere: _, ...manifest }: SystemManifest): SystemManifest {
  const start = () => {
    throw new Error(`the manifest of ${manifest.name} has no \`start\``);
  };
  const nodes = manifest.hosting ? { ...manifest.nodes, max: Number.POSITIVE_INFINITY } : manifest.nodes;
  return { start, links: { port: manifest.ports[0]!.name }, ...manifest, nodes };
}
