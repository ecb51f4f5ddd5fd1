import type { SystemManifest } from '../../../api/system.ts';

/**
 * The system as a scenario may use it on Kubernetes. The pods say how a node starts.
 * Only the number of pods limits a system that hosts many nodes in a process.
 */
export function inPods({ elsewhere: _, programs: __, compose: ___, ...manifest }: SystemManifest): SystemManifest {
  const start = () => {
    throw new Error(`the manifest of ${manifest.name} has no \`start\``);
  };
  const nodes = manifest.hosting ? { ...manifest.nodes, max: Number.POSITIVE_INFINITY } : manifest.nodes;
  return { start, ...manifest, nodes };
}
