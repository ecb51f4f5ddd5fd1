/** Gives each claim a storage class that makes a new volume, and deletes it with the claim. */

import type { PersistentVolumeClaim } from 'kubernetes-types/core/v1.d.ts';
import type { StorageClass } from 'kubernetes-types/storage/v1.d.ts';
import { GamedayError } from '../../../model/error.ts';
import { type KubernetesObject, type Named, templateOf } from '../../../model/kubernetes.ts';
import { claimsOf } from './harmless.ts';

/**
 * Changes the objects, and returns sentences for the user. Throws KUBERNETES if a claim could only bind a volume that exists.
 * @param classes undefined if the user may not list them
 */
export function fitStorage(objects: readonly KubernetesObject[], classes?: readonly Named<StorageClass>[]): string[] {
  const usual = classes?.find(
    ({ metadata }) => metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true',
  );
  const safe = (classes ?? []).filter(
    (each) =>
      each.reclaimPolicy !== 'Retain' && (each === usual || each.provisioner !== 'kubernetes.io/no-provisioner'),
  );
  const named = new Map(objects.flatMap(claimsOf).map((claim) => [claim, claim.spec?.storageClassName]));
  const notes = objects.flatMap(claimsOf).flatMap(({ spec = {} }) => {
    const wanted = spec.storageClassName ?? usual?.metadata.name;
    if (safe.some(({ metadata }) => metadata.name === wanted) || (wanted ?? classes) === undefined) return [];
    const { provisioner } = classes?.find(({ metadata }) => metadata.name === wanted) ?? usual ?? {};
    const other = [usual, ...safe].find((each) => safe.includes(each!) && each!.provisioner === provisioner) ?? usual;
    if (classes !== undefined && other === undefined)
      throw new GamedayError(
        'KUBERNETES',
        `the cluster has no default storage class, so a claim could bind a volume that exists: mark one as the default`,
      );
    spec.storageClassName = other?.metadata.name;
    if (other?.reclaimPolicy === 'Retain')
      return `the storage class ${other.metadata.name} retains its volumes, and no other is like it: delete them after the run`;
    return `claims get the ${other ? `storage class ${other.metadata.name}` : 'default storage class'} in place of ${wanted}`;
  });
  for (const [claim, name] of named)
    if (name === undefined || claim.spec!.storageClassName !== name) shareOnOneMachine(claim, objects);
  return [...new Set(notes)];
}

/** Few classes can give a volume to several machines, but all can give it to the pods of one. */
function shareOnOneMachine({ metadata, spec }: PersistentVolumeClaim, objects: readonly KubernetesObject[]): void {
  if (!spec?.accessModes?.some((mode) => mode.endsWith('Many'))) return;
  spec.accessModes = ['ReadWriteOnce'];
  const labels = { 'gameday/shares-volumes': 'true' };
  for (const pod of objects.flatMap((object) => templateOf(object) ?? [])) {
    if (!pod.spec.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === metadata?.name)) continue;
    const together = { labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' };
    pod.metadata = { ...pod.metadata, labels: { ...pod.metadata?.labels, ...labels } };
    pod.spec.affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [together] } };
    delete pod.spec.topologySpreadConstraints;
  }
}
