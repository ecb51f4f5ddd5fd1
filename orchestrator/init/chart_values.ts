/** Chooses the values of a Helm chart: a file with which it renders, and the switches that turn its monitoring on. */

import { dirname, relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { parse } from 'yaml';
import type { KubernetesChart } from '../../api/kubernetes.ts';
import { orUndefined } from '../../basics/or_undefined.ts';
import { monitoringFiles } from '../inputs/kubernetes/monitoring_files.ts';
import { type Rendered, renderChart } from '../inputs/kubernetes/render.ts';
import { rendererOf } from '../inputs/kubernetes/renderer.ts';
import { workloadsOf } from '../inputs/kubernetes/workloads.ts';
import { hasCode } from '../model/error.ts';
import { ofKind } from '../model/kubernetes.ts';
import { PRODUCTION } from './chart_search.ts';
import type { Destination } from './options.ts';
import { readOrEmpty } from './repository.ts';

const MONITORING = /monitor|metric|prometheus|alert|rule|dashboard|grafana|observ|exporter/i;
const MONITORING_TEMPLATE = /kind: *["']?(PrometheusRule|ServiceMonitor|PodMonitor)|dashboard|\balert:/i;
const SWITCHES_MAX = 24;

/** Returns the chart's further values files, those for production first. */
export function valuesFiles(chart: string): string[] {
  const patterns = ['*values*.y{,a}ml', '{values,env,envs,environments,ci}/*.y{,a}ml'];
  const names = chart.endsWith('gz')
    ? []
    : globSync(patterns, { cwd: chart, ignore: ['values.yaml', '*secret*'] }).sort();
  return names
    .toSorted((a, b) => Number(PRODUCTION.test(b)) - Number(PRODUCTION.test(a)))
    .map((name) => resolve(chart, name));
}

/** Takes the values of production, or else the defaults, or else any file with which the chart renders. */
export async function withValuesFile(
  chart: KubernetesChart,
  path: string,
  place: Destination,
): Promise<KubernetesChart> {
  const files = valuesFiles(path).map((file) => [relative(place.directory, file)]);
  const ofProduction = files.filter(([file]) => PRODUCTION.test(relative(path, resolve(place.directory, file!))));
  for (const values of new Set([...ofProduction, undefined, ...files]))
    if (await renderIfValid({ ...chart, values }, place)) return { ...chart, values };
  return chart;
}

/** Tries the switches that are off, and returns the fewest with which the chart has the most monitoring. */
export async function monitoringSwitches(chart: KubernetesChart, path: string, place: Destination): Promise<string[]> {
  const workloads = workloadsOf((await renderChart(chart, place.directory, place.obtaining?.signal)).objects).length;
  const worth = async (keys: readonly string[]) => {
    const rendered = await renderIfValid(switchedOn(chart, keys), place);
    // A switch that starts a Prometheus or a Grafana is not about the application.
    return rendered === undefined || workloadsOf(rendered.objects).length > workloads
      ? -1
      : amountOfMonitoring(rendered);
  };
  let keys: string[] = [];
  // One switch may have no effect without another, so all stay on at first.
  for (const key of await switchesOff(chart, path, place))
    if ((await worth([...keys, key])) >= (await worth(keys))) keys.push(key);
  for (const key of keys.toReversed()) {
    const fewer = keys.filter((other) => other !== key);
    if ((await worth(fewer)) >= (await worth(keys))) keys = fewer;
  }
  return keys;
}

export function switchedOn(chart: KubernetesChart, keys: readonly string[]): KubernetesChart {
  return keys.length === 0
    ? chart
    : { ...chart, set: { ...chart.set, ...Object.fromEntries(keys.map((key) => [key, true])) } };
}

/** A PodMonitor beside a ServiceMonitor counts for nothing, since it would scrape the same pods again. */
function amountOfMonitoring(rendered: Rendered): number {
  const count = (kind: string) => ofKind(rendered.objects, kind).length;
  const monitors = count('ServiceMonitor') > 0 ? 100 + count('ServiceMonitor') : count('PodMonitor');
  const files = monitoringFiles(rendered);
  const rules = files.flatMap(({ text }) => text.match(/\b(alert|record)"?:/g) ?? []);
  const served = JSON.stringify(rendered.objects.filter(({ kind }) => /Service$|Set$|Deployment/.test(kind)));
  const ports = monitors === 0 ? [] : (served.match(/"name":"[\w-]*metrics"/g) ?? []);
  return monitors + files.length + rules.length + ports.length;
}

/** Returns the values that are not true, and that the templates of monitoring ask for or that are named after it. */
async function switchesOff(chart: KubernetesChart, path: string, place: Destination): Promise<string[]> {
  const defaults = await (await rendererOf('helm', place.obtaining ?? {}))(['show', 'values', path]);
  const texts = [defaults, ...(chart.values ?? []).map((file) => readOrEmpty(resolve(place.directory, file)))];
  const values = new Map(
    texts.flatMap((text) => leavesOf(orUndefined(() => parse(text, { merge: true, logLevel: 'silent' })))),
  );
  const templates = path.endsWith('gz') ? [] : globSync('{,charts/*/}templates/**', { cwd: path });
  const asked = templates.flatMap((name) => {
    const text = readOrEmpty(resolve(path, name));
    const subchart = name.startsWith('charts/') ? `${dirname(name).split('/')[1]}.` : '';
    const keys = MONITORING_TEMPLATE.test(text) ? (text.match(/(?<=\.Values\.)[\w.]*\w/g) ?? []) : [];
    return keys.map((key) => (key.startsWith('global.') ? key : subchart + key));
  });
  const isOff = (key: string) =>
    values.get(key) === false || (!values.has(key) && /(^|\.)(enabled?|create)$/.test(key));
  const named = [...values.keys()].filter((key) => MONITORING.test(key));
  return [...new Set([...asked, ...named])]
    .filter((key) => isOff(key) && chart.set?.[key] === undefined)
    .slice(0, SWITCHES_MAX);
}

function leavesOf(value: unknown, path: readonly string[] = []): [string, unknown][] {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [[path.join('.'), value]];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key.replaceAll('.', '\\.')]));
}

function renderIfValid(chart: KubernetesChart, { directory, obtaining }: Destination): Promise<Rendered | undefined> {
  return renderChart(chart, directory, obtaining?.signal).catch((error: unknown) => {
    if (!hasCode(error, 'USAGE')) throw error;
    return undefined;
  });
}
