/** Small charts for unit tests. */
import { manifest } from '../../../inputs/scenario/testing/scenario.ts';
import { inChart } from '../manifest.ts';

// biome-ignore lint/suspicious/noExplicitAny: a test gives only the fields of an object that it is about
export type Fixture = any;

export const object = (kind: string, name: string, more = {}): Fixture => {
  const apiVersion = { Deployment: 'apps/v1', StatefulSet: 'apps/v1', Job: 'batch/v1' }[kind] ?? 'v1';
  return { apiVersion, kind, metadata: { name }, ...more };
};

export const workload = (kind: string, name: string, replicas: number | undefined, container = {}) =>
  object(kind, name, {
    spec: {
      replicas,
      template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: name, ...container }] } },
    },
  });

export const service = (name: string, port: number, targetPort: number | string = port) =>
  object('Service', name, { spec: { selector: { app: name }, ports: [{ port, targetPort }] } });

/** Two pods of `api` behind an Ingress, and a database. */
export const shop = () => [
  workload('StatefulSet', 'db', 1),
  workload('Deployment', 'api', undefined, { ports: [{ name: 'web', containerPort: 3000 }], livenessProbe: {} }),
  object('HorizontalPodAutoscaler', 'api', {
    apiVersion: 'autoscaling/v2',
    spec: { scaleTargetRef: { kind: 'Deployment', name: 'api' }, minReplicas: 2 },
  }),
  service('db', 5432),
  service('api', 80, 'web'),
  object('Ingress', 'api', {
    apiVersion: 'networking.k8s.io/v1',
    spec: {
      rules: [
        { host: 'shop.example', http: { paths: [{ backend: { service: { name: 'api', port: { number: 80 } } } }] } },
      ],
    },
  }),
];

export const withChart = (objects = shop(), kubernetes = {}) =>
  inChart(
    {
      ...manifest,
      groups: undefined,
      ports: [{ name: 'http', first: 18_100 }],
      kubernetes: { path: '.', ...kubernetes },
    },
    { objects, namespace: 'shop' },
  );
