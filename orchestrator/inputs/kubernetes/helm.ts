/** Renders a Helm chart. */

import { cpSync, globSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { parse } from 'yaml';
import type { KubernetesChart } from '../../../api/kubernetes.ts';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { DATA_FOLDER } from '../../files/data_directory.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { pathFrom, shellWord } from '../../model/shell_word.ts';
import { isBelow } from '../system_files.ts';
import { objectsIn, type SourcedObject } from './objects.ts';
import type { Renderer } from './renderer.ts';

/** Charts leave out their monitoring unless the cluster has these APIs. */
const MONITORING_APIS = ['', '/ServiceMonitor', '/PodMonitor', '/PrometheusRule', '/Probe'].map(
  (kind) => `monitoring.coreos.com/v1${kind}`,
);

/** Without a cluster, Helm knows no kinds. A chart that asks for one of these would choose a version that has been removed. */
const BUILT_IN_APIS = [
  ...['Deployment', 'StatefulSet', 'DaemonSet'].map((kind) => `apps/v1/${kind}`),
  ...['batch/v1/CronJob', 'policy/v1/PodDisruptionBudget'],
  ...['autoscaling/v2/HorizontalPodAutoscaler', 'networking.k8s.io/v1/Ingress'],
];

const OF_HELM = [
  ...['Chart.yaml', 'Chart.lock', 'requirements.yaml', 'values.yaml', 'values.schema.json', '.helmignore'],
  ...['templates', 'charts', 'crds', 'files'],
];

export async function releaseOf(helm: Renderer, path: string): Promise<string> {
  const text = textOrEmpty(join(path, 'Chart.yaml')) || (await helm(['show', 'chart', path]));
  const { name } = orUndefined(() => parse(text, { logLevel: 'silent' })) ?? {};
  return String(name)
    .toLowerCase()
    .replace(/[^a-z0-9-]+/g, '-');
}

/** Returns what `helm install` would create, with its hooks. */
export async function helmObjects(
  helm: Renderer,
  chart: KubernetesChart & { readonly path: string; readonly release: string; readonly namespace: string },
  home: string,
): Promise<SourcedObject[]> {
  using copy = isBelow(chart.path, home) ? copyWithoutRuns(chart.path) : undefined;
  const text = await helm([
    'template',
    '--skip-tests',
    `--namespace=${chart.namespace}`,
    ...[...MONITORING_APIS, ...BUILT_IN_APIS].map((api) => `--api-versions=${api}`),
    ...(chart.values ?? []).map((file) => `--values=${resolve(home, file)}`),
    ...Object.entries(chart.set ?? {}).map(([key, value]) => `--set=${key}=${escaped(String(value))}`),
    '--',
    chart.release,
    copy?.path ?? chart.path,
  ]).catch((error: unknown) => {
    throw hasCode(error, 'USAGE')
      ? new GamedayError('USAGE', error.message + nextStep(error.message, chart.path))
      : error;
  });
  const parts = text.split(/^---\n# Source: (.+)\n/m);
  return parts.flatMap((source, index) => (index % 2 === 1 ? objectsIn(parts[index + 1]!, source) : []));
}

/** Returns the files and folders that Helm needs of a chart, which may be a whole repository. With '' it may need any. */
export function helmParts(chart: string): string[] {
  const templates = globSync('templates/**', { cwd: chart }).map((name) => textOrEmpty(join(chart, name)));
  const read = templates.join('\n').matchAll(/\.Files\b(?:\.\w+ \(?(?:printf )?"(\w[\w.-]*)[/"])?/g);
  return [...OF_HELM, ...read.map(([, name = '']) => name)];
}

/** Helm reads every file in a chart's folder, and refuses large ones such as those of runs. */
function copyWithoutRuns(chart: string) {
  const folder = mkdtempDisposableSync(join(tmpdir(), 'gameday-chart-'));
  const parts = helmParts(chart);
  const isPart = (path: string) => path === chart || parts.some((part) => isBelow(join(chart, part), path));
  const filter = (path: string) => isPart(path) && ![DATA_FOLDER, '.git', 'node_modules'].includes(basename(path));
  cpSync(chart, folder.path, { recursive: true, filter });
  return folder;
}

/** Gameday downloads no subchart, since that would write into the team's folder. */
function nextStep(complaint: string, path: string): string {
  if (complaint.includes('missing in charts/'))
    return `\nRun \`helm dependency update ${shellWord(pathFrom(process.cwd(), path))}\`, and try again.`;
  return /execution error|nil pointer|specifications of the schema/.test(complaint)
    ? '\nIf a value is missing, give it with --set or --values of `gameday init`, or in `kubernetes` of the manifest.'
    : '';
}

/** Helm ends a value at a comma, except in a list such as `{a,b}`. */
function escaped(value: string): string {
  return /^\{.*\}$/.test(value) ? value : value.replace(/[\\,]/g, '\\$&');
}
