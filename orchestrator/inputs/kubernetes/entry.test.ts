import { expect, test } from '@jest/globals';
import type { KubernetesChart } from '../../../api/kubernetes.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import { entryOf } from './entry.ts';

/** Returns a Deployment and its Service. */
function served(name: string, ports: Record<string, number>, image = `team/${name}`): KubernetesObject[] {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name, image }] } };
  const spec = { selector: labels, ports: Object.entries(ports).map(([name, port]) => ({ name, port })) };
  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { template } };
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec };
  return [deployment, service];
}

const route = (kind: string, spec: object) => ({ apiVersion: 'v1', kind, metadata: { name: 'route' }, spec });
const ingress = (name: string, port: object) =>
  route('Ingress', { rules: [{ http: { paths: [{ backend: { service: { name, port } } }] } }] });
const TWO = [...served('alpha', { http: 80 }), ...served('api', { http: 80, public: 9000 })];

function entry(objects: KubernetesObject[], fields: Partial<KubernetesChart> = {}) {
  const found = entryOf({ objects, namespace: 'shop' }, { path: '.', ...fields });
  return found && `${found.service}:${found.port} ${found.tested}`;
}

test.each<[string, KubernetesObject[], string | undefined]>([
  ['an Ingress', [...TWO, ingress('api', { name: 'public' })], 'api:9000 api'],
  [
    'an HTTPRoute',
    [...TWO, route('HTTPRoute', { rules: [{ backendRefs: [{ name: 'alpha', port: 80 }] }] })],
    'alpha:80 alpha',
  ],
  ['a database', [...served('db', { sql: 5432 }, 'postgres:18'), ...served('api', { tcp: 7000 })], 'api:7000 api'],
  [
    'a Grafana behind the Ingress',
    [...served('grafana', { http: 3000 }), ...served('api', { tcp: 7000 }), ingress('grafana', { number: 3000 })],
    'api:7000 api',
  ],
  ['a port for metrics', served('api', { 'http-metrics': 8080, main: 7000 }), 'api:7000 api'],
  ['a page for admins', [...served('admin-ui', { http: 80 }), ...served('shop', { tcp: 7000 })], 'shop:7000 shop'],
  ['no Service', served('worker', {}), undefined],
])('the entry of a chart with %s', (_, objects, expected) => expect(entry(objects)).toBe(expected));

test('the manifest chooses the entry, or the workloads and so their Service', () => {
  expect(entry(TWO, { entry: 'api:public' })).toBe('api:9000 api');
  expect(entry(TWO, { tested: ['alpha'] })).toBe('alpha:80 alpha');
  expect(entry(TWO, { entry: 'alpha', tested: ['api'] })).toBe('alpha:80 api');
});

test('what the chart lacks is refused with what it has', () => {
  expect(() => entry(TWO, { entry: 'web' })).toThrow(
    'kubernetes.entry: the chart has no Service web. It has alpha, api',
  );
  expect(() => entry(TWO, { entry: 'api:81' })).toThrow('no port api:81. It has api:80, api:9000');
  expect(() => entry(TWO, { tested: ['web'] })).toThrow('kubernetes.tested: the chart has no workload web');
});
