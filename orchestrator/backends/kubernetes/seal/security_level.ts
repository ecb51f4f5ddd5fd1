/** The level of Pod Security that a new namespace enforces. */

import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { type KubernetesObject, templateOf } from '../../../model/kubernetes.ts';
import { isOperated } from '../copy/kinds.ts';

/** Returns the strictest level that the pods meet. `makeHarmless` has removed most of what `baseline` forbids. */
export function securityLevel(objects: readonly KubernetesObject[]): 'restricted' | 'baseline' | 'privileged' {
  const pods = objects.flatMap((object) => templateOf(object)?.spec ?? []);
  if (/"(NET_ADMIN|Unconfined)"/.test(JSON.stringify(pods))) return 'privileged';
  // The pods of an operator are not known beforehand.
  return !objects.some(isOperated) && pods.every(isRestricted) ? 'restricted' : 'baseline';
}

function isRestricted({ securityContext: ofPod, containers, initContainers }: PodSpec): boolean {
  return [...containers, ...(initContainers ?? [])].every(({ securityContext }) => {
    const all = { ...ofPod, ...securityContext };
    const { add, drop } = all.capabilities ?? {};
    const isRoot = [ofPod, all].some((each) => each?.runAsUser === 0 || each?.runAsNonRoot === false);
    const isPlain = drop?.includes('ALL') && (add ?? []).every((name) => name === 'NET_BIND_SERVICE');
    return isPlain && !isRoot && all.runAsNonRoot && all.seccompProfile && all.allowPrivilegeEscalation === false;
  });
}
