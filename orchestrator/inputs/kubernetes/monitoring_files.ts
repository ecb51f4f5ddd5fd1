/** The rules and dashboards that a chart deploys, as files. The rest of Gameday reads them like those that a manifest lists. */

import { hash } from 'node:crypto';
import { dirname, join, relative } from 'node:path';
import type { ParameterValues, SystemManifest } from '../../../api/system.ts';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import type { ObtainOptions } from '../../../tools/obtain.ts';
import { CHART_FOLDER, type DataDirectory, makeFolder } from '../../files/data_directory.ts';
import { replaceFile } from '../../files/replace_file.ts';
import type { KubernetesObject } from '../../model/kubernetes.ts';
import type { WithValues } from '../../model/parameters.ts';
import { isRuleText } from '../rules/documents.ts';
import { isLogQl } from '../rules/expression.ts';
import { type FileRule, readRuleFile, rulesYaml } from '../rules/file.ts';
import { obtainRenderers, type Rendered, renderChart, sourceOf } from './render.ts';
import { chartWith } from './values.ts';

export interface MonitoringFile {
  readonly kind: 'rules' | 'dashboards';
  /** A relative path that begins with the template, so that messages name that. */
  readonly name: string;
  readonly text: string;
}

interface Content {
  readonly data?: Readonly<Record<string, unknown>>;
  readonly spec?: { readonly groups?: readonly unknown[]; readonly json?: string };
}

/** The templates with which kube-prometheus-stack, as a subchart, watches the cluster itself. */
const OF_THE_CLUSTER = /\/charts\/.*\/(rules|dashboards)-\d+\.\d+\//;

export function monitoringFiles(rendered: Rendered): MonitoringFile[] {
  return rendered.objects.flatMap((object) => {
    const source = sourceOf(rendered, object);
    if (OF_THE_CLUSTER.test(source)) return [];
    const folder = source.replace(/\.\w+$/, '');
    return filesIn(object).map((file) => ({ ...file, name: harmless(`${folder}/${file.name}`) }));
  });
}

export function rulesOfChart(rendered: Rendered): FileRule[] {
  const files = monitoringFiles(rendered).filter(({ kind }) => kind === 'rules');
  return files.flatMap((file) => readRuleFile(file).groups.flatMap(({ rules }) => rules));
}

function filesIn(object: KubernetesObject & Content): MonitoringFile[] {
  const { apiVersion, kind, metadata, spec, data } = object;
  const { name } = metadata;
  if (kind === 'PrometheusRule' && spec?.groups?.length)
    return [{ kind: 'rules', name: `${name}.yaml`, text: rulesYaml({ apiVersion, kind, metadata: { name }, spec }) }];
  if (kind === 'GrafanaDashboard' && isDashboardText(spec?.json ?? ''))
    return [{ kind: 'dashboards', name: `${name}.json`, text: spec!.json! }];
  if (kind !== 'ConfigMap') return [];
  return Object.entries(data ?? {}).flatMap(([key, value]): MonitoringFile[] => {
    const file = { name: `${name}/${key}`, text: String(value) };
    if (isDashboardText(file.text)) return [{ kind: 'dashboards', ...file }];
    const saysLoki = /loki/i.test(JSON.stringify([name, metadata.labels]));
    return isRuleText(file.text) && !saysLoki && !isForLoki(file) ? [{ kind: 'rules', ...file }] : [];
  });
}

/** Whether all rules of the file are LogQL. One such rule among rules of Prometheus is a mistake, which must be reported. */
function isForLoki(file: Omit<MonitoringFile, 'kind'>): boolean {
  const all = readRuleFile(file).groups.flatMap(({ rules }) => rules);
  return all.length > 0 && all.every(({ expr }) => isLogQl(expr));
}

/** Whether the text looks like a dashboard of Grafana with a query of Prometheus. */
export function isDashboardText(text: string): boolean {
  return /"(panels|elements)"\s*:/.test(text) && /"expr"\s*:/.test(text);
}

/** A name from the chart must not lead out of the folder. */
function harmless(path: string): string {
  const parts = path.split('/').filter((part) => !/^\.*$/.test(part));
  return parts.join('/').replace(/[^\w./-]/g, '_');
}

/**
 * Writes the chart's present rules and dashboards into the data directory, and adds them to the manifest's `files`. If that
 * fails, asking for these throws: a broken chart must stop a run, but not a command that only heals a fault.
 */
export async function withChartFiles(
  manifest: SystemManifest,
  home: string,
  data: DataDirectory,
  obtaining: ObtainOptions,
  folder = CHART_FOLDER,
): Promise<WithValues> {
  const { signal } = obtaining;
  const files = { ...manifest.files };
  try {
    await obtainRenderers(manifest.kubernetes!, home, obtaining);
    const found = monitoringFiles(await renderChart(manifest.kubernetes!, home, signal));
    if (found.length > 0) data.make();
    for (const { kind, name, text } of found) {
      const file = join(data.own, folder, name);
      makeFolder(dirname(file));
      if (textOrEmpty(file) !== text) replaceFile(file, text);
      files[kind] = [...new Set([...(files[kind] ?? []), relative(home, file)])];
    }
  } catch (error) {
    signal?.throwIfAborted();
    if (error instanceof Error && (manifest.compose ?? manifest.start ?? manifest.elsewhere))
      error.message += '\nFix that, or remove `kubernetes` from the manifest.';
    const get = () => {
      throw error;
    };
    Object.defineProperties(files, { rules: { get }, dashboards: { get } });
  }
  const filesWith = async (values: ParameterValues) => {
    const changed = { ...manifest, kubernetes: chartWith(manifest.kubernetes!, values) };
    // Runs with other values may be in progress.
    const own = join(CHART_FOLDER, `values-${hash('sha256', JSON.stringify(values)).slice(0, 8)}`);
    return (await withChartFiles(changed, home, data, { signal }, own)).files;
  };
  return { ...manifest, files, filesWith };
}
