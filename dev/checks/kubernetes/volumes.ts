/** The default storage class: a pool of folders. A volume is used once, so none is handed out with another claim's files. */
import { randomUUID } from 'node:crypto';
import { mkdir, rm } from 'node:fs/promises';
import type { Kubectl } from './kubectl.ts';
import { NODE, STATE } from './layout.ts';

const CLASS = 'local';

const folderOf = (name: string) => `${STATE}/volumes/${name}`;

/** Removes the volumes whose claims have gone, and fills the pool up. A session of all tests makes about 100 claims. */
export async function renewVolumes(kubectl: Kubectl, poolSize = 300): Promise<void> {
  const columns = '--output=custom-columns=:.metadata.name,:.status.phase';
  const listed = await kubectl.run(['get', 'persistentvolumes', `--selector=pool=${CLASS}`, '--no-headers', columns]);
  const rows = listed.split('\n').map((line) => line.split(/\s+/));
  const named = (...phases: string[]) =>
    rows.flatMap(([name = '', phase = '']) => (phases.includes(phase) ? name : []));
  const released = named('Released');
  if (released.length > 0) await kubectl.run(['delete', 'persistentvolumes', '--wait=false', ...released]);
  for (const name of released) await rm(folderOf(name), { recursive: true, force: true });

  const length = poolSize - named('Available', 'Pending').length;
  const fresh = Array.from({ length }, () => `${CLASS}-${randomUUID()}`);
  for (const name of fresh) await mkdir(folderOf(name), { recursive: true });
  await kubectl.apply([STORAGE_CLASS, ...fresh.map(volume)]);
}

const STORAGE_CLASS = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: CLASS, annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: 'kubernetes.io/no-provisioner',
  volumeBindingMode: 'WaitForFirstConsumer',
};

function volume(name: string): object {
  const onNode = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [NODE] }] };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name, labels: { pool: CLASS } },
    spec: {
      storageClassName: CLASS,
      // Any claim fits. Nothing holds a pod to the size.
      capacity: { storage: '1Ti' },
      accessModes: ['ReadWriteOnce'],
      persistentVolumeReclaimPolicy: 'Retain',
      local: { path: folderOf(name) },
      nodeAffinity: { required: { nodeSelectorTerms: [onNode] } },
    },
  };
}
