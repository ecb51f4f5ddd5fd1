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

test('each group is a StatefulSet of its own size, whose liveness probe does not end a pause', () => {
  const probed = { spec: { template: { spec: { containers: [{ image: 'db:1', livenessProbe: {} }] } } } };
  const all = [...overlay, object('StatefulSet', 'meta-db', probed), object('Service', 'meta-db')];
  const groups = { 'meta-db': { nodes: { default: 1 } }, node: { takesLoad: true, nodes: { default: 1 } } } as never;
  const grouped = { ...settings, manifest: { ...manifest, groups }, size: { count: 5, groups: { 'meta-db': 2 } } };
  const objects = runObjects(all, { ...grouped, pauses: true });
  expect(['kv', 'meta-db'].map((name) => (find(objects, 'StatefulSet', name) as StatefulSet).spec.replicas)).toEqual([
    5, 2,
  ]);
  expect(find(objects, 'ConfigMap', 'gameday')).toHaveProperty('data.GAMEDAY_GROUP_META_DB', '2');
  expect(JSON.stringify(objects)).not.toContain('livenessProbe');
  expect(JSON.stringify(runObjects(all, grouped))).toContain('livenessProbe');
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
    'the ClusterRoleBinding all, which a run does not create',
  ],
  [overlay.slice(1), settings, 'needs a StatefulSet and a headless Service named kv'],
  [overlay, { ...settings, image: undefined }, 'name the image with --image'],
])('refuses %#', (objects, given, message) => {
  expect(() => runObjects(objects, given)).toThrow(message);
});
