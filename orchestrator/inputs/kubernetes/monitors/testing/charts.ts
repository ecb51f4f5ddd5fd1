/** Small charts for the tests of monitors. */

import type { KubernetesObject } from '../../../../model/kubernetes.ts';
import type { Rendered } from '../../render.ts';

export function deployment(name: string, labels: object = { app: name }, more: readonly object[] = []) {
  const containers = [{ name: 'main', ports: [{ name: 'web', containerPort: 8080 }] }, ...more];
  const template = { metadata: { labels }, spec: { containers } };
  return { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec: { template } };
}

export function service(name: string, spec: object = {}, labels: object = { app: name }) {
  const usual = { selector: { app: name }, ports: [{ name: 'http', port: 80, targetPort: 'web' }] };
  return { apiVersion: 'v1', kind: 'Service', metadata: { name, labels }, spec: { ...usual, ...spec } };
}

export function serviceMonitor(spec: object = {}, metadata: object = {}) {
  return {
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'ServiceMonitor',
    metadata: { name: 'metrics', ...metadata },
    spec: { selector: { matchLabels: { app: 'api' } }, endpoints: [{ port: 'http' }], ...spec },
  };
}

export function podMonitor(spec: object = {}) {
  return { ...serviceMonitor({ podMetricsEndpoints: [{ port: 'web' }], ...spec }), kind: 'PodMonitor' };
}

export function chartOf(...objects: readonly object[]): Rendered {
  return { objects: objects as KubernetesObject[], namespace: 'shop' };
}
