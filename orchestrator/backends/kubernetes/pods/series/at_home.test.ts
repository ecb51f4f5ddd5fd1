import { expect, test } from '@jest/globals';
import type { Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import { kubePage } from '../../../../inputs/kubernetes/monitors/kube_series.ts';
import { chartOf, deployment, service } from '../../../../inputs/kubernetes/monitors/testing/charts.ts';
import type { Named } from '../../../../model/kubernetes.ts';
import { containersAtHome, podsAtHome, servicesAtHome } from './at_home.ts';

const CHART = chartOf(deployment('api'), service('api'));
const waiting = { reason: 'InvalidImageName', message: 'couldn\'t parse image name "gameday/KILLED"' };
const PODS = [
  { metadata: { name: 'runner', labels: { 'gameday/role': 'runner' } }, spec: { containers: [] } },
  {
    metadata: { name: 'api-1', namespace: 'gameday-1', labels: { app: 'api', 'gameday/workload': 'api' } },
    spec: { initContainers: [{ name: 'gameday' }], containers: [{ name: 'main', image: 'gameday/KILLED' }] },
    status: {
      initContainerStatuses: [{ name: 'gameday', ready: true }],
      containerStatuses: [{ name: 'main', ready: false, state: { waiting } }],
    },
  },
] as unknown as Named<Pod>[];

test('nothing of Gameday shows in the series of pods, and a killed container is one that crashes', () => {
  const page = kubePage('pod', podsAtHome(PODS, CHART), 'shop');
  expect(page).toContain('waiting_reason{namespace="shop",pod="api-1",container="main",reason="CrashLoopBackOff"} 1');
  expect(page).not.toMatch(/gameday|runner/);
  expect(podsAtHome(PODS, CHART)[0]!.metadata.labels).toEqual({ app: 'api' });
});

test("the Services are the chart's with their labels, and an operator's", () => {
  const live = ['api', 'gameday-member-0', 'db-rw'].map((name) => service(name, {}, {}) as Named<Service>);
  expect(servicesAtHome(live, CHART).map(({ metadata }) => metadata)).toEqual([
    { name: 'api', namespace: 'shop', labels: { app: 'api' } },
    { name: 'db-rw', namespace: 'shop', labels: {} },
  ]);
});

test("of a kubelet's page only the team's containers are kept", () => {
  const page = [
    'container_memory_rss{container="main",namespace="gameday-1",pod="api-1"} 7 1000',
    'container_memory_rss{container="gameday",namespace="gameday-1",pod="api-1"} 1 1000',
    'container_memory_rss{container="main",namespace="gameday-1",pod="runner"} 2 1000',
  ].join('\n');
  expect(containersAtHome(page, podsAtHome(PODS, CHART), CHART)).toBe(
    'container_memory_rss{container="main",namespace="shop",pod="api-1"} 7 1000\n',
  );
});
