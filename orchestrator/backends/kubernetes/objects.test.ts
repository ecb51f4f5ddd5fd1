import { expect, test } from '@jest/globals';
import { manifest } from '../../inputs/scenario/testing/scenario.ts';
import { named, templateOf } from '../../model/kubernetes.ts';
import { targetMistake } from './limits.ts';
import { podCount, runCopy } from './objects.ts';
import { runnerObjects } from './runner_objects.ts';
import { type Fixture, object, shop, withChart, workload } from './testing/chart.ts';

const settings = { namespace: 'mine', mark: 'm', image: undefined, secrets: {}, isPrepared: false };
const load = { profile: 'steady', ratePerSecond: 1000, durationMs: 1e6 };

function copy(objects: Fixture[], system: object, scenario: object, more = {}) {
  const loaded = { manifest: system, scenario: { faults: [], load, ...scenario } } as never;
  return runCopy({ objects, namespace: 'shop', folder: '' }, loaded, { ...settings, ...more }).stages.flat();
}

const ofShop = (faults: object[], objects = shop()) => copy(objects, withChart(objects), { nodes: 2, faults });
const podOf = (objects: Fixture[], kind: string, name: string): Fixture =>
  templateOf(named(objects, kind, name)!)!.spec;

test("a chart's nodes are the pods behind its Ingress, and as many as its autoscaler keeps", () => {
  expect(withChart().containers).toMatchObject({
    nodes: 2,
    members: [{ service: 'api', replica: 0 }, { service: 'api', replica: 1 }, { service: 'db' }],
  });
  const objects = ofShop([]);
  expect(podCount(objects)).toBe(3);
  expect(named(objects, 'Service', 'gameday-member-1')).toHaveProperty('spec.ports.0.port', 3000);
});

test('without faults, pods keep their probes and get nothing of Gameday', () => {
  const pod = podOf(ofShop([]), 'Deployment', 'api');
  expect(pod.containers).toMatchObject([{ livenessProbe: {} }]);
  expect([pod.initContainers, pod.shareProcessNamespace, pod.schedulingGates]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test('only the pods that a fault strikes are prepared for it', () => {
  const objects = ofShop([{ kind: 'pause', containers: [2] }, { kind: 'restart' }]);
  const [api, db] = [podOf(objects, 'Deployment', 'api'), podOf(objects, 'StatefulSet', 'db')];
  expect(api).toMatchObject({ schedulingGates: [{ name: 'gameday/held' }], containers: [{ livenessProbe: {} }] });
  expect([api.initContainers, api.shareProcessNamespace, db.schedulingGates]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(db).toMatchObject({ shareProcessNamespace: true, initContainers: [{ name: 'gameday' }] });
});

test.each([
  ['kill', 70, 70, undefined],
  ['kill', undefined, 0, ['KILL']],
  ['latency', 70, 0, expect.arrayContaining(['NET_ADMIN'])],
])('for %s, beside the user %s, the sidecar runs as %s', (kind, own, user, added) => {
  const objects = shop().with(0, workload('StatefulSet', 'db', 1, { securityContext: { runAsUser: own } }));
  const { securityContext } = podOf(ofShop([{ kind, containers: [2] }], objects), 'StatefulSet', 'db')
    .initContainers[0];
  expect([securityContext.runAsUser, securityContext.capabilities.add]).toEqual([user, added]);
});

test("an operator's pods are members, which no signal reaches", () => {
  const objects = [...shop(), object('Cluster', 'pg', { apiVersion: 'example.org/v1', spec: { instances: 2 } })];
  const system = withChart(objects, { operated: ['Cluster.example.org'] });
  const mistake = (kind: string) =>
    targetMistake({ manifest: system, scenario: { nodes: 2, faults: [{ kind, containers: [4] }] } } as never);
  expect(system.containers!.members.slice(3)).toMatchObject([{ service: 'pg' }, { service: 'pg' }]);
  expect(mistake('kill')).toContain('an operator makes the pods of pg');
  expect(mistake('restart')).toBeUndefined();
});

function kv(annotations = {}) {
  const set = workload('StatefulSet', 'kv', 3, { image: 'gameday' });
  const claim = { metadata: { name: 'data' }, spec: { resources: { requests: { storage: '1Gi' } } } };
  return { ...set, metadata: { name: 'kv', annotations }, spec: { ...set.spec, volumeClaimTemplates: [claim] } };
}

test('without a chart, each group is a StatefulSet of the size that the scenario gives it', () => {
  const groups = { 'meta-db': { nodes: { default: 1 }, ports: [] }, node: { takesLoad: true, nodes: {}, ports: [] } };
  const scenario = { nodes: 5, groups: { 'meta-db': 2 } };
  const overlay = [kv(), workload('StatefulSet', 'meta-db', 1)];
  const objects = copy(overlay, { ...manifest, groups }, scenario, { image: 'r/g:1' });
  expect(['kv', 'meta-db'].map((name) => named<Fixture>(objects, 'StatefulSet', name).spec.replicas)).toEqual([5, 2]);
  expect(named(objects, 'ConfigMap', 'gameday')).toHaveProperty('data.GAMEDAY_GROUP_META_DB', '2');
  expect(['kv', 'meta-db'].map((name) => podOf(objects, 'StatefulSet', name).containers[0].image)).toEqual([
    'r/g:1',
    'meta-db',
  ]);
});

test.each([
  ['1000', '1Gi'],
  ['3000', '3Gi'],
])('a million operations of %s bytes get a volume of %s', (bytes, storage) => {
  const objects = copy([kv({ 'gameday/bytes-per-operation': bytes })], manifest, { nodes: 3 }, { image: 'g' });
  const [claim] = named<Fixture>(objects, 'StatefulSet', 'kv').spec.volumeClaimTemplates;
  expect(claim.spec.resources.requests).toEqual({ storage });
});

test.each([
  [[], 'it has no StatefulSet kv'],
  [[kv()], 'name it with --image'],
])('refuses %#', (objects, message) => {
  expect(() => copy(objects, manifest, { nodes: 3 })).toThrow(message);
});

test('the runner is made of stock images, unless one image has it all', () => {
  const images = (image?: string) => {
    const { initContainers = [], containers } = podOf(runnerObjects([], { ...settings, image }), 'Pod', 'runner');
    return [...initContainers, ...containers].map((each) => each.image.split(':')[0]);
  };
  expect(images()).toEqual(['grafana/k6', 'prom/prometheus', 'node']);
  expect(images('own:1')).toEqual(['own']);
});
