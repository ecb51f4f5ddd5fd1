/** Asks whether a cluster serves clients. */
import type { ClusterNode } from './types.ts';

/** Probes all nodes at once, and resolves with the first success. */
export function isAnyServing(
  nodes: readonly Pick<ClusterNode, 'serves'>[],
  timeoutMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const probes = nodes.map(async (node) => {
    if (!(await node.serves(timeoutMs, signal))) throw new Error('no answer');
  });
  return Promise.any(probes).then(
    () => true,
    () => false,
  );
}
