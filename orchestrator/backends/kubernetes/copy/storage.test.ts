import { expect, test } from '@jest/globals';
import { fitStorage } from './storage.ts';

const storageClass = (name: string, more = {}, isDefault = false) => ({
  apiVersion: 'storage.k8s.io/v1' as const,
  kind: 'StorageClass' as const,
  metadata: { name, annotations: { 'storageclass.kubernetes.io/is-default-class': String(isDefault) } },
  provisioner: 'ebs',
  ...more,
});
const RETAIN = { reclaimPolicy: 'Retain' };
const USUAL = [
  storageClass('usual', {}, true),
  storageClass('kept', RETAIN),
  storageClass('manual', { provisioner: 'kubernetes.io/no-provisioner' }),
  storageClass('files', { provisioner: 'efs' }),
  storageClass('kept-files', { provisioner: 'efs', ...RETAIN }),
];

function fitted(storageClassName: string | undefined, classes: typeof USUAL | undefined) {
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'a' },
    spec: { storageClassName },
  };
  const notes = fitStorage([claim], classes);
  return [claim.spec.storageClassName, notes.length];
}

test.each([
  [undefined, undefined, 0],
  ['files', 'files', 0],
  ['kept', 'usual', 1],
  ['kept-files', 'files', 1],
  ['manual', 'usual', 1],
  ['unknown', 'usual', 1],
])('a claim of the class %s gets %s', (wanted, given, notes) => {
  expect(fitted(wanted, USUAL)).toEqual([given, notes]);
});

test('avoids a default class that retains, and warns if there is no other', () => {
  const retaining = storageClass('kept', RETAIN, true);
  expect(fitted(undefined, [retaining, storageClass('other')])).toEqual(['other', 1]);
  expect(fitted(undefined, [retaining])).toEqual(['kept', 1]);
});

test('takes the default class if the classes cannot be listed, and refuses if there is none', () => {
  expect(fitted('manual', undefined)).toEqual([undefined, 1]);
  expect(() => fitted(undefined, [])).toThrow('no default storage class');
});
