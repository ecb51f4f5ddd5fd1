import { expect, test } from '@jest/globals';
import { examineMonitors } from './dead.ts';
import { madeUpCluster } from './made_up.ts';
import { jobsOfChart } from './plan.ts';
import { targetsOf } from './targets.ts';
import { chartOf, deployment, podMonitor, service, serviceMonitor } from './testing/charts.ts';

const CHART = { path: 'chart', namespace: 'shop' };
const API = [deployment('api'), service('api')];
const selecting = (matchLabels: object) => ({ selector: { matchLabels } });
const mistakesIn = (objects: readonly object[], chart: typeof CHART | { path: string } = CHART) =>
  examineMonitors(chartOf(...objects), chart).flatMap(({ mistake }) => mistake ?? []);

test.each([
  [
    'it selects app=backend, which no Service has. The Service api has app=api: select that',
    [...API, serviceMonitor(selecting({ app: 'backend' }))],
  ],
  [
    'it selects app=api, which no Service has. The Service api lacks app: add the label',
    [deployment('api'), service('api', {}, {}), serviceMonitor()],
  ],
  [
    'it selects app=backend, which no pod has. The pod of api has app=api: select that',
    [...API, podMonitor(selecting({ app: 'backend' }))],
  ],
  [
    'it looks in the namespace monitoring, and the Service api is in shop: add that to its `namespaceSelector`',
    [...API, serviceMonitor({}, { namespace: 'monitoring' })],
  ],
  ['the Service api has no port named web: use http', [...API, serviceMonitor({ endpoints: [{ port: 'web' }] })]],
  ['the pod of api has no port named http: use web', [...API, podMonitor({ podMetricsEndpoints: [{ port: 'http' }] })]],
])('%s', (cause, objects) => {
  expect(mistakesIn(objects)).toMatchObject([{ cause, isDead: true }]);
  // A run takes the monitor as it was meant.
  const rendered = chartOf(...objects);
  expect(targetsOf(jobsOfChart(rendered, CHART), madeUpCluster(rendered))).toHaveLength(1);
});

test.each([
  [
    'the Service api selects app=old, which no pod has. The pod of api has app=api: select that',
    { selector: { app: 'old' } },
  ],
  [
    'the Service api leads to the port admin, which the pod of api lacks: use web',
    { ports: [{ name: 'http', targetPort: 'admin' }] },
  ],
])('%s', (cause, spec) => {
  expect(mistakesIn([deployment('api'), service('api', spec), serviceMonitor()])).toEqual([{ cause, isDead: true }]);
});

const DATABASE = { apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', metadata: { name: 'db' } };

test.each([
  ['the monitor is right', [...API, serviceMonitor()]],
  [
    'it looks in all namespaces',
    [...API, serviceMonitor({ namespaceSelector: { any: true } }, { namespace: 'other' })],
  ],
  ["it is for an operator's pods", [...API, DATABASE, podMonitor(selecting({ 'cnpg.io/cluster': 'db' }))]],
  [
    'it is for another namespace',
    [...API, serviceMonitor({ ...selecting({ app: 'nginx' }), namespaceSelector: { matchNames: ['edge'] } })],
  ],
  [
    "it is for another chart's port",
    [...API, serviceMonitor({ ...selecting({ app: 'redis' }), endpoints: [{ port: 'metrics' }] })],
  ],
  ['the only Service has its own monitor', [...API, serviceMonitor(), serviceMonitor(selecting({ app: 'redis' }))]],
  [
    "the Service is for the cluster's own pods",
    [
      ...API,
      {
        ...service('dns', { selector: { app: 'dns' } }),
        metadata: { name: 'dns', namespace: 'kube-system', labels: { app: 'dns' } },
      },
      serviceMonitor({ ...selecting({ app: 'dns' }), namespaceSelector: { any: true } }),
    ],
  ],
  ['a mesh adds the port', [...API, podMonitor({ podMetricsEndpoints: [{ port: 'http-envoy-prom' }] })]],
  ['the Service has addresses of its own', [service('api', { selector: undefined }), serviceMonitor()]],
])('nothing is said if %s', (_, objects) => {
  expect(mistakesIn(objects)).toEqual([]);
});

test('a monitor that may have targets at home is not dead', () => {
  const elsewhere = serviceMonitor({ namespaceSelector: { matchNames: ['production'] } });
  const byRole = service('api', { selector: { app: 'api', role: 'leader' } });
  const twoPorts = serviceMonitor({ endpoints: [{ port: 'http' }, { port: 'jmx' }] });
  expect(mistakesIn([...API, elsewhere], { path: 'chart' })).toMatchObject([{ isDead: false }]);
  expect(mistakesIn([deployment('api'), byRole, serviceMonitor()])).toMatchObject([{ isDead: false }]);
  expect(mistakesIn([...API, twoPorts])).toEqual([{ cause: expect.stringContaining('jmx'), isDead: false }]);
});

test("a monitor for another chart's Service is not dead because a Service has a port of that name", () => {
  const web = [deployment('web'), service('web')];
  const beside = (labels: object) => mistakesIn([...API, ...web, serviceMonitor(), serviceMonitor(selecting(labels))]);
  const warning = [{ cause: expect.any(String), isDead: false }];
  expect(beside({ app: 'keycloak' })).toEqual(warning);
  expect(mistakesIn([...web, serviceMonitor(selecting({ 'app.kubernetes.io/instance': 'sso' }))])).toEqual(warning);
  expect(beside({ app: 'shop-web' })).toMatchObject([{ isDead: true }]);
  expect(beside({ app: 'web', tier: 'front' })).toMatchObject([{ isDead: true }]);
});

test.each([
  ['keycloak', { app: 'keycloak' }, false],
  ['api-billing', { app: 'billing' }, false],
  ['shop-sso-monitor', { 'app.kubernetes.io/name': 'dex' }, false],
  ['metrics', { app: 'redis' }, false],
  ['billing', { app: 'billing', tier: 'web' }, false],
  ['api-monitor', { app: 'backend' }, true],
  ['shop-servicemonitor', { app: 'backend' }, true],
  ['main', { app: 'apj' }, true],
  ['main', { ap: 'api' }, true],
])("whether a chart's only monitor %s, which selects %j, is dead: %s", (name, labels, isDead) => {
  const own = { app: 'api', tier: 'web' };
  const objects = [deployment('api', own), service('api', {}, own)];
  for (const monitor of [serviceMonitor, podMonitor])
    expect(mistakesIn([...objects, { ...monitor(selecting(labels)), metadata: { name } }])).toMatchObject([{ isDead }]);
});
