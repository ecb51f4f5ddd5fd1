/** Says what `init` has found in a repository, and how a run uses it. */

import { dirname } from 'node:path';
import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { isJob } from '../inputs/compose/members.ts';
import { entryOf } from '../inputs/kubernetes/entry.ts';
import { clusterNeed } from '../inputs/kubernetes/monitors/cluster_series.ts';
import { workloadsOf } from '../inputs/kubernetes/workloads.ts';
import type { FileRule } from '../inputs/rules/file.ts';
import { lackingAlerts, notJudgedLine } from '../inputs/rules/lacks.ts';
import type { AlertNotJudged } from '../model/scenario.ts';
import { addressVariables } from '../programs/k6/address_variables.ts';
import type { Adoption } from './adoption.ts';
import type { AdoptedChart } from './chart.ts';
import { calledEntries } from './entry_choice.ts';
import { selectorsIn } from './named_labels.ts';
import { pathWord, type Surroundings } from './options.ts';
import type { Summary } from './writing.ts';

const OUTSIDE_COPY = "a run starts a copy, which reaches only the hosts that the manifest's `allow` names";
const OUTSIDE_PROCESSES = 'processes are not a copy: they use the databases and services that their settings name';

export function summarize(surroundings: Surroundings, system: string, adoption: Adoption): Summary {
  const { compose, layout, metrics, pushes, script, ruleFiles, rules, dashboards, notes, chart, isChartAlone } =
    adoption;
  const paths = (files: readonly string[]) => listText(files.map((file) => pathWord(surroundings, file)));
  const rows: [string, string][] = [];
  if (compose !== undefined && layout !== undefined) {
    const services = listText([...new Set(layout.nodes.map(({ service }) => service))]);
    const files = paths([compose.file].flat());
    rows.push(['nodes', `${counted(layout.nodes.length, 'container')} of ${services}, from ${files}`]);
  }
  if (chart !== undefined) rows.push(['chart', chartText(chart, paths)]);
  rows.push(['load', `${paths([script])}${loadText(adoption)}`]);
  const ofNodes = metrics && [{ path: metrics.path, labels: { job: metrics.job ?? system, instance: 'node' } }];
  const prometheus = compose?.prometheus ?? adoption.prometheus;
  const ofChart = chart?.targets.map((labels) => ({ path: labels.__metrics_path__, labels })) ?? [];
  const isByChart = ofChart.length > 0 && metrics !== undefined && compose?.prometheus === undefined;
  const scrapes = isByChart ? ofChart : (layout?.scrapes ?? ofNodes ?? []);
  const jobs = [...new Set(scrapes.map(({ labels, path }) => `${path} as job="${labels.job}"`))];
  const sources = [...jobs, ...(pushes ? ['what is pushed by OTLP or remote write'] : [])];
  if (sources.length > 0)
    rows.push(['metrics', `${listText(sources)}${prometheus ? `, from ${paths([prometheus])}` : ''}`]);
  const places = [...(chart?.rules.length ? ['the chart'] : []), ...ruleFiles.map((file) => paths([file]))];
  const alerts = `${counted(rules.filter(({ alert }) => alert).length, 'alert')} in ${listText(places)}`;
  rows.push(['rules', places.length === 0 ? 'none were found: k6 alone judges the load' : alerts]);
  if (chart?.dashboards.length) rows.push(['panels', `${counted(chart.dashboards.length, 'dashboard')} in the chart`]);
  if (dashboards.length > 0) {
    const folders = paths([...new Set(dashboards.map(dirname))]);
    rows.push([
      'panels',
      dashboards.length === 1 ? paths(dashboards) : `${dashboards.length} dashboards in ${folders}`,
    ]);
  }
  const breakable = layout?.started.filter((name) => !isJob(name, layout));
  if (breakable !== undefined) rows.push(['faults', `can target ${listText(breakable)}`]);
  if (adoption.targets === undefined)
    rows.push(['outside', layout === undefined && !isChartAlone ? OUTSIDE_PROCESSES : OUTSIDE_COPY]);
  const ofAgents = layout?.scrapeSources.ofAgents?.map(({ job, address = '' }) => ({ job, instance: address })) ?? [];
  const targets = [...scrapes.map(({ labels }) => labels), ...ofAgents, ...(chart?.targets ?? [])];
  const scrapeConfigs = layout?.scrapes.flatMap(({ target }) => (target ? [target.job] : [])) ?? [];
  // Pushed series bring their own job, as those of a job with `honor_labels` do.
  const lacking = lackingAlerts(
    chart ? rules.filter(needsNoCluster) : rules,
    targets,
    pushes ? [{ honor_labels: true }] : scrapeConfigs,
  );
  return { rows, notes: [...notes, ...lackNotes(lacking)] };
}

/** With a chart, a run leaves out by itself the alerts for which it lacks the cluster's series. */
function needsNoCluster({ expr }: FileRule): boolean {
  return !selectorsIn(expr).some(clusterNeed);
}

function chartText(
  { paths: own, values, rendered }: AdoptedChart,
  paths: (files: readonly string[]) => string,
): string {
  const workloads = listText(workloadsOf(rendered.objects).map(({ name }) => name)) || 'no workload';
  return `${paths(own)}${values.length > 0 ? ` with ${paths(values)}` : ''}: ${workloads}, in the namespace ${rendered.namespace}`;
}

/** Names the alerts that will make a run inconclusive. The user has to accept that they are not judged. */
function lackNotes(lacking: readonly AlertNotJudged[]): string[] {
  if (lacking.length === 0) return [];
  return [
    `A run will be inconclusive, since it has no series for ${counted(lacking.length, 'alert')}. To accept that, add to the scenario's \`criteria\`:`,
    ...lacking.map((each) => `  ${notJudgedLine(each)}`),
  ];
}

/** Says where the load goes, and by which variable if a run has to set one. */
function loadText({ layout, script, targets, chart, isChartAlone }: Adoption): string {
  const variables = addressVariables(script);
  const by = variables.length === 0 ? '' : `, by ${listText(variables.map(({ name }) => name))}`;
  const service = isChartAlone && entryOf(chart!.rendered, chart!.field);
  if (service) return ` to the Service ${service.service}:${service.port}${by}`;
  if (layout === undefined)
    return `${targets === undefined ? '' : ` to ${counted(targets.length, 'running node')}`}${by}`;
  const { entry, project } = layout;
  const called = calledEntries(project, script);
  const places = [entry, ...called.filter(({ service }) => service !== entry.service)];
  const to = listText([...new Set(places.map(({ service, port, path }) => `${service}:${port}${path}`))]);
  const keepsAddress = variables[0]?.fallback !== undefined && called.some(({ service }) => service === entry.service);
  return ` to ${to}${keepsAddress ? '' : by}`;
}
