/** Renders a Helm chart. */

import { resolve } from 'node:path';
import { parse } from 'yaml';
import type { KubernetesChart } from '../../../api/kubernetes.ts';
import { objectsIn, type SourcedObject } from './objects.ts';
import type { Renderer } from './renderer.ts';

/** Charts leave out their monitoring unless the cluster has these APIs. */
const MONITORING_APIS = ['', '/ServiceMonitor', '/PodMonitor', '/PrometheusRule', '/Probe'].map(
  (kind) => `monitoring.coreos.com/v1${kind}`,
);

export async function releaseOf(helm: Renderer, path: string): Promise<string> {
  const { name } = parse(await helm(['show', 'chart', path])) as { name: string };
  return name.toLowerCase().replace(/[^a-z0-9-]+/g, '-');
}

/** Returns what `helm install` would create, with its hooks. */
export async function helmObjects(
  helm: Renderer,
  chart: KubernetesChart & { readonly path: string; readonly release: string; readonly namespace: string },
  home: string,
): Promise<SourcedObject[]> {
  const text = await helm([
    'template',
    '--skip-tests',
    `--namespace=${chart.namespace}`,
    ...MONITORING_APIS.map((api) => `--api-versions=${api}`),
    ...(chart.values ?? []).map((file) => `--values=${resolve(home, file)}`),
    ...Object.entries(chart.set ?? {}).map(([key, value]) => `--set=${key}=${escaped(String(value))}`),
    '--',
    chart.release,
    chart.path,
  ]);
  const parts = text.split(/^---\n# Source: (.+)\n/m);
  return parts.flatMap((source, index) => (index % 2 === 1 ? objectsIn(parts[index + 1]!, source) : []));
}

/** Helm ends a value at a comma, except in a list such as `{a,b}`. */
function escaped(value: string): string {
  return /^\{.*\}$/.test(value) ? value : value.replace(/[\\,]/g, '\\$&');
}
