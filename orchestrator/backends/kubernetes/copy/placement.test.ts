import { expect, test } from '@jest/globals';
import { object, workload } from '../testing/chart.ts';
import { fitPlacement } from './placement.ts';
import { fitStorage } from './storage.ts';

const machines = (count: number, labels = {}) => Array(count).fill({ metadata: { labels } });
function api(pod: object) {
  const made = workload('Deployment', 'api', 2);
  Object.assign(made.spec.template.spec, pod);
  return made;
}

test.each([
  [{ pool: 'prod' }, { pool: 'prod' }],
  [{}, undefined],
])('on machines with %j, the selector of production becomes %j', (labels, kept) => {
  const made = api({ nodeSelector: { pool: 'prod' } });
  expect(fitPlacement([made], machines(1, labels))).toHaveLength(kept ? 0 : 1);
  expect(made.spec.template.spec.nodeSelector).toEqual(kept);
});

test.each([
  [2, ['Deployment api runs without its required anti-affinity, which this cluster cannot meet']],
  [3, []],
])('two pods that avoid each other, on %d machines', (count, notes) => {
  const made = api({ affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{}] } } });
  expect(fitPlacement([made], machines(count))).toEqual(notes);
});

test.each([
  ['files', 'ReadWriteMany', false],
  ['gone', 'ReadWriteOnce', true],
])('pods that share a claim of the class %s get %s', (storageClassName, mode, isOnOneMachine) => {
  const claim = object('PersistentVolumeClaim', 'uploads', {
    spec: { storageClassName, accessModes: ['ReadWriteMany'] },
  });
  const made = api({ volumes: [{ name: 'uploads', persistentVolumeClaim: { claimName: 'uploads' } }] });
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
  const classes = [
    object('StorageClass', 'files'),
    object('StorageClass', '', { metadata: { name: 'disk', annotations } }),
  ];
  fitStorage([claim, made], classes);
  expect([claim.spec.accessModes, made.spec.template.spec.affinity !== undefined]).toEqual([[mode], isOnOneMachine]);
});
