import { expect, test } from '@jest/globals';
import { manifest } from '../../inputs/scenario/testing/scenario.ts';
import { find, podCount, runObjects } from './objects.ts';
import type { KubernetesObject, StatefulSet } from './types.ts';

const object = (kind: string, name: string, more = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'production' },
  ...more,
});
const template = () => ({ spec: { containers: [{ image: 'gameday' }, { image: 'other:1' }] } });
const claim = { metadata: { name: 'data' }, spec: { resources: { requests: { storage: '1Gi' } } } };
const set = object('StatefulSet', 'kv', { spec: { replicas: 3, template: template(), volumeClaimTemplates: [claim] } });
const overlay: KubernetesObject[] = [
  set,
  object('Service', 'kv'),
  object('PodTemplate', 'runner', { template: template() }),
];
const settings = {
  manifest,
  size: { count: 5 },
  operations: 1e6,
  namespace: 'mine',
  mark: 'm',
  image: 'r/g:1',
  secrets: {},
  withChaosMesh: false,
};

test('everything goes into the namespace of the run, with its mark, its size and its image', () => {
  const binding = object('RoleBinding', 'runner', {
    subjects: [{ kind: 'ServiceAccount', name: 'runner', namespace: 'production' }],
  });
  const objects = runObjects(
    [...overlay, binding, object('Namespace', 'production'), object('PrometheusRule', 'pages')],
    settings,
  );
  expect(objects.map(({ kind }) => kind)).toEqual([
    'ConfigMap',
    'Secret',
    'RoleBinding',
    'Service',
    'Pod',
    'StatefulSet',
  ]);
  expect(JSON.stringify(objects)).not.toContain('production');
  const { spec } = find(objects, 'StatefulSet', 'kv') as StatefulSet;
  for (const { metadata } of [...objects, spec.template, ...spec.volumeClaimTemplates!])
    expect(metadata?.labels?.['gameday/run']).toBe('m');
  expect(spec.template.spec.containers).toEqual([{ image: 'r/g:1' }, { image: 'other:1' }]);
  expect(podCount(objects)).toBe(6);
  expect(find(objects, 'ConfigMap', 'gameday')).toHaveProperty('data.GAMEDAY_PROCESSES', '5');
});

test.each([
  ['1000', '1Gi'],
  ['3000', '3Gi'],
])('a million operations of %s bytes get a volume of %s', (bytes, storage) => {
  const annotated = { ...set, metadata: { name: 'kv', annotations: { 'gameday/bytes-per-operation': bytes } } };
  const { spec } = find(runObjects(overlay.with(0, annotated), settings), 'StatefulSet', 'kv') as StatefulSet;
  expect(spec.volumeClaimTemplates?.[0]?.spec.resources.requests).toEqual({ storage });
});

test.each([
  [
    [...overlay, object('ClusterRoleBinding', 'all')],
    settings,
    'the ClusterRoleBinding all, which a run does not make',
  ],
  [overlay.slice(1), settings, 'needs a StatefulSet and a headless Service named kv'],
  [overlay, { ...settings, image: undefined }, 'name the image with --image'],
])('refuses %#', (objects, given, message) => {
  expect(() => runObjects(objects, given)).toThrow(message);
});
