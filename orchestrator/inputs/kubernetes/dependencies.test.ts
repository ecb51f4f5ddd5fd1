import { expect, test } from '@jest/globals';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import { chartDependencies } from './dependencies.ts';
import { workloadsOf } from './workloads.ts';

const object = (kind: string, name: string, rest: object) =>
  ({ apiVersion: kind === 'Deployment' ? 'apps/v1' : 'v1', kind, metadata: { name }, ...rest }) as KubernetesObject;
const deployment = (name: string, container: object = {}) =>
  object('Deployment', name, {
    spec: {
      template: { metadata: { labels: { app: name } }, spec: { containers: [{ image: 'shop', ...container }] } },
    },
  });
const served = (name: string, container?: object) => [
  deployment(name, container),
  object('Service', `${name}-svc`, { spec: { selector: { app: name } } }),
];
const calling = (value: string) => ({ env: [{ name: 'URL', value }] });

const CHART = [
  ...served('api', {
    envFrom: [{ configMapRef: { name: 'settings' } }, { secretRef: { name: 'logins' } }],
    livenessProbe: { periodSeconds: 2 },
  }),
  object('ConfigMap', 'settings', { data: { 'app.yaml': 'stock: http://stock-svc.shop.svc:80/web-svc' } }),
  object('Secret', 'logins', { data: { URL: btoa('http://me:secret@prices-svc') } }),
  ...served('stock', { ...calling('api-svc,store-svc:5432'), livenessProbe: { initialDelaySeconds: 20 } }),
  ...served('prices', calling('http://api-svc')),
  ...served('store', { image: 'postgres:18', livenessProbe: { periodSeconds: 60 } }),
  ...served('web', calling('http://api-svc')),
  ...served('metrics', { image: 'postgres-exporter' }),
  deployment('worker'),
  object('PodDisruptionBudget', 'workers', { spec: { selector: { matchLabels: { app: 'worker' } } } }),
];
const found = chartDependencies(CHART, workloadsOf(CHART), ['api']);

test('finds what is called by the names in variables, ConfigMaps and Secrets', () => {
  expect(found.names).toEqual(['stock', 'prices', 'store']);
  expect(found.others).toEqual([
    { name: 'api', reason: 'it is the tested service' },
    { name: 'web', reason: 'it is a client of the tested service' },
    { name: 'metrics', reason: 'it only monitors' },
    { name: 'worker', reason: 'no Service leads to it' },
  ]);
  expect(found.names.filter(found.speaksHttp!)).toEqual(['stock', 'prices']);
  expect(found.budgeted).toEqual(['worker']);
});

test("waits for the slowest liveness probe of a dependency's callers, and not for its own", () => {
  expect(found.livenessMs!('prices')).toBe(10_000);
  expect(found.livenessMs!('store')).toBe(54_000);
});
