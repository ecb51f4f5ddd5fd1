/** Chooses the chart that describes a team's system, and says what it brings. */

import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import type { KubernetesChart } from '../../api/kubernetes.ts';
import { listText } from '../../basics/list_text.ts';
import { messageOf } from '../../basics/message_of.ts';
import { orUndefined } from '../../basics/or_undefined.ts';
import type { Endpoint } from '../inputs/compose/services.ts';
import { entryOf } from '../inputs/kubernetes/entry.ts';
import { type MonitoringFile, monitoringFiles, rulesOfChart } from '../inputs/kubernetes/monitoring_files.ts';
import { madeUpCluster, podsOfMembers } from '../inputs/kubernetes/monitors/made_up.ts';
import { jobsOfChart } from '../inputs/kubernetes/monitors/plan.ts';
import { type PodTarget, targetsOf } from '../inputs/kubernetes/monitors/targets.ts';
import { isHelmChart, obtainRenderers, type Rendered, renderChart } from '../inputs/kubernetes/render.ts';
import { workloadsOf } from '../inputs/kubernetes/workloads.ts';
import { type FileRule, readRuleFile } from '../inputs/rules/file.ts';
import { secretValues } from '../inputs/secrets/kubernetes.ts';
import { isBelow } from '../inputs/system_files.ts';
import { GamedayError } from '../model/error.ts';
import type { Labels } from '../model/kubernetes.ts';
import { inExpectedNamespace } from './chart_namespace.ts';
import { chartCandidates } from './chart_search.ts';
import { monitoringSwitches, switchedOn, valuesFiles, withValuesFile } from './chart_values.ts';
import { type Destination, type InitOptions, pathWord } from './options.ts';
import { type Repository, readOrEmpty } from './repository.ts';

export interface AdoptedChart {
  /** The manifest's field. */
  readonly field: KubernetesChart;
  /** The absolute paths of the chart, and of its values files. */
  readonly paths: readonly string[];
  readonly values: readonly string[];
  readonly rendered: Rendered;
  readonly rules: readonly FileRule[];
  readonly dashboards: readonly MonitoringFile[];
  /** The labels of what the chart's monitors scrape. The tested workloads come first. */
  readonly targets: readonly Labels[];
  readonly notes: readonly string[];
}

/** Each candidate is rendered, so their number is bounded. */
const CANDIDATES_MAX = 6;
const IN_CHART = 'Add .gameday/ to .helmignore, so that runs do not get into your chart.';
const NO_RULES = 'The chart has no rules with these values. If others add some, give them with --values or --set.';

/** Returns undefined if the repository has no chart. Throws the reason if none can be rendered. */
export async function adoptChart(
  destination: Destination,
  flags: InitOptions,
  repository: Repository,
): Promise<AdoptedChart | undefined> {
  if (flags.chart === false) return undefined;
  const named = flags.chart?.map(existing('--chart', destination));
  const forHelm = (flags.values ?? flags.set) !== undefined;
  const all = (named ? [named] : chartCandidates(repository)).filter((paths) => !forHelm || paths.some(isHelmChart));
  if (forHelm && all.length === 0)
    throw new GamedayError('USAGE', '--values and --set need a Helm chart: name one with --chart');
  const charts: AdoptedChart[] = [];
  let failure: unknown;
  for (const paths of all.slice(0, CANDIDATES_MAX)) {
    try {
      const chart = await read(paths, destination, flags);
      if (named || workloadsOf(chart.rendered.objects).length > 0) charts.push(chart);
    } catch (error) {
      destination.obtaining?.signal?.throwIfAborted();
      // Only the failure of the likeliest candidate is worth telling.
      if (charts.length === 0) failure ??= error;
    }
  }
  const [best] = charts.sort((a, b) => rank(b) - rank(a));
  if (best === undefined && failure !== undefined) throw failure;
  if (best === undefined) return undefined;
  const isOther = (path: string) => !best.paths.some((own) => isBelow(own, path));
  const others = notUsed(all.map(([path]) => path!).filter(isOther), '--chart', destination);
  return { ...best, notes: [...best.notes, ...others, ...(failure ? [`Gameday ${messageOf(failure)}`] : [])] };
}

function notUsed(paths: readonly string[], flag: string, destination: Destination): string[] {
  const words = paths.map((path) => pathWord(destination, path));
  const shown = words.length > 4 ? [...words.slice(0, 3), `${words.length - 3} more`] : words;
  return words.length === 0 ? [] : [`Not used: ${listText(shown)}. ${flag} chooses, and can be repeated.`];
}

function existing(flag: string, { workingDirectory }: Destination): (word: string) => string {
  return (word) => {
    const path = resolve(workingDirectory, word).replace(/\/(Chart\.yaml|kustomization\.ya?ml)$/, '');
    if (existsSync(path)) return path;
    throw new GamedayError('USAGE', `${flag} ${word} does not exist`);
  };
}

/** A workload that is there twice shows that a folder mixes environments. */
function rank({ rendered: { objects }, rules }: AdoptedChart): number {
  const names = workloadsOf(objects).map(({ name }) => name);
  const hasMonitor = objects.some(({ kind }) => kind === 'ServiceMonitor' || kind === 'PodMonitor');
  return 4 * Number(new Set(names).size === names.length) + 2 * Number(rules.length > 0) + Number(hasMonitor);
}

async function read(paths: readonly string[], destination: Destination, flags: InitOptions): Promise<AdoptedChart> {
  const { directory: home, obtaining = {} } = destination;
  const fromHome = (path: string) => relative(home, path) || '.';
  const helm = paths.find(isHelmChart);
  let field: KubernetesChart = {
    path: paths.length === 1 ? fromHome(paths[0]!) : paths.map(fromHome),
    values: flags.values?.map(existing('--values', destination)).map(fromHome),
    set: flags.set,
  };
  await obtainRenderers(field, home, obtaining);
  if (helm !== undefined && field.values === undefined) field = await withValuesFile(field, helm, destination);
  const switches = helm === undefined ? [] : await monitoringSwitches(field, helm, destination);
  field = await inExpectedNamespace(switchedOn(field, switches), destination);
  const rendered = await renderChart(field, home, obtaining.signal);
  const rules = rulesOfChart(rendered);
  const values = (field.values ?? []).map((file) => resolve(home, file));
  const unused = helm === undefined || flags.values ? [] : valuesFiles(helm).filter((file) => !values.includes(file));
  const secrets = secretValues(field.set);
  // The trial of `init` loads the new manifest.
  for (const [key, value] of secrets) process.env[variableOf(key)] = value;
  const notes = [
    ...(switches.length > 0
      ? [`The manifest turns on ${listText(switches)}. Make sure that your cluster has that monitoring, too.`]
      : []),
    ...(field.namespace
      ? [`The namespace ${field.namespace} is a guess from the monitoring: check \`kubernetes.namespace\`.`]
      : []),
    ...secrets.map(
      ([key]) => `${key} is a secret, so the manifest reads it from ${variableOf(key)}: set that variable.`,
    ),
    ...(helm !== undefined && rules.length === 0 ? [NO_RULES] : []),
    ...(helm !== undefined && isBelow(helm, home) ? [IN_CHART] : []),
    ...notUsed(unused, '--values', destination),
  ];
  const dashboards = monitoringFiles(rendered).filter(({ kind }) => kind === 'dashboards');
  return { field, paths, values, rendered, rules, dashboards, targets: scrapedBy(rendered, field), notes };
}

/** Returns the variable from which the manifest reads a secret value for Helm. */
export function variableOf(key: string): string {
  return `CHART_${key.replace(/\W+/g, '_').toUpperCase()}`;
}

function scrapedBy(rendered: Rendered, field: KubernetesChart): Labels[] {
  const tested = entryOf(rendered, field)?.tested ?? [];
  const isTested = ({ pod }: PodTarget) => Number(tested.includes(pod.metadata.generateName!));
  const targets = targetsOf(jobsOfChart(rendered, field), madeUpCluster(rendered));
  return targets.sort((a, b) => isTested(b) - isTested(a)).map(({ labels }) => labels);
}

/** Returns those services of a Compose project that stand for pods which the chart's monitors scrape. */
export function monitoredServices({ rendered, field }: AdoptedChart, names: readonly string[], entry: string) {
  const jobs = jobsOfChart(rendered, field);
  const { services } = madeUpCluster(rendered);
  const pods = podsOfMembers(rendered, field, names, [entry]);
  return names.flatMap((service, place): Endpoint[] => {
    const [target] = targetsOf(jobs, { services, pods: [pods[place] ?? []].flat() });
    return target === undefined ? [] : [{ service, port: Number(target.labels.__address__!.split(':')[1] ?? 80) }];
  });
}

/** Whether the chart deploys each rule of a file, which would then be judged twice. */
export function hasRulesOf({ rules }: AdoptedChart, file: string, by: 'name' | 'expression'): boolean {
  const own = readRuleFile({ name: file, text: readOrEmpty(file) }).groups.flatMap((group) => group.rules);
  const keyOf = ({ alert, record, expr }: FileRule) => [alert, record, by === 'name' ? '' : expr.trim()].join();
  const isDeployed = (rule: FileRule) => rules.map(keyOf).includes(keyOf(rule));
  return own.length > 0 && own.every(isDeployed);
}

/** Whether the file is one of Helm's templates, or a manifest that the chart has as it is. */
export function isPartOf({ paths, rendered }: AdoptedChart, file: string, home: string): boolean {
  const isTemplate = paths.some(
    (path) => isHelmChart(path) && isBelow(path, file) && /\/templates\/|values/.test(relative(dirname(path), file)),
  );
  return isTemplate || Object.values(rendered.sources ?? {}).includes(relative(home, file));
}

/** Whether the chart deploys a dashboard with the title of this file. */
export function hasDashboardOf({ dashboards }: AdoptedChart, file: string): boolean {
  const titleOf = (text: string): unknown => orUndefined(() => JSON.parse(text).title);
  // A file that is no JSON is a template.
  const title = titleOf(readOrEmpty(file));
  return dashboards.some(({ text }) => title === undefined || titleOf(text) === title);
}
