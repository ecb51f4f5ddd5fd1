/** What `check` and a run say of a chart's monitoring before anything starts. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import type { KubernetesChart } from '../../../../api/kubernetes.ts';
import type { SystemManifest } from '../../../../api/system.ts';
import { listText } from '../../../../basics/list_text.ts';
import { orUndefined, textOrEmpty } from '../../../../basics/or_undefined.ts';
import { isOwnRule } from '../../../model/other_alerts.ts';
import type { Problem } from '../../../model/problems.ts';
import type { DeadMonitor } from '../../../model/scrape_targets.ts';
import { parseFields, texts } from '../../compose/yaml_file.ts';
import { whyUnjudged } from '../../rules/catalogue.ts';
import { readRuleFile } from '../../rules/file.ts';
import { type RuleSet, rawSelectors } from '../../rules/rule_set.ts';
import { MANIFEST_FILE, manifestFiles } from '../objects.ts';
import { isHelmChart, KUSTOMIZATIONS, type Rendered, renderChart } from '../render.ts';
import { clusterNeed, needText } from './cluster_series.ts';
import { type Examined, examineMonitors } from './dead.ts';

/** Returns undefined for a system without a chart. Throws USAGE. */
export async function deadMonitors({ kubernetes }: SystemManifest, home: string): Promise<DeadMonitor[] | undefined> {
  if (kubernetes === undefined) return undefined;
  const dead = examineMonitors(await renderChart(kubernetes, home), kubernetes).filter(
    ({ mistake }) => mistake?.isDead,
  );
  const found = dead.map(({ monitor: { kind, name }, mistake }) => ({ kind, name, cause: mistake!.cause }));
  return [...new Map(found.map((each) => [JSON.stringify(each), each])).values()];
}

/** Returns a warning for each monitor that scrapes nothing, and for each rule file that is not deployed. Throws USAGE. */
export async function monitoringProblems({ kubernetes }: SystemManifest, home: string): Promise<Problem[]> {
  if (kubernetes === undefined) return [];
  const rendered = await renderChart(kubernetes, home);
  const paths = [kubernetes.path].flat().map((path) => resolve(home, path));
  return [
    ...examineMonitors(rendered, kubernetes).flatMap((each) => monitorProblem(each, rendered, kubernetes, home)),
    ...paths.flatMap(filesOfChart).flatMap((file) => undeployed(file, rendered, home)),
  ];
}

function monitorProblem(
  { monitor, mistake }: Examined,
  { sources }: Rendered,
  { path }: KubernetesChart,
  home: string,
): Problem[] {
  if (mistake === undefined) return [];
  const { kind, name } = monitor;
  const source = sources?.[`${kind}/${name}`] ?? '';
  // Helm puts the chart's name before the path of a template.
  const templates = [path].flat().map((each) => join(each, source.slice(source.indexOf('/'))));
  const file = [source, ...templates].find((each) => existsSync(resolve(home, each))) ?? source;
  const message = `the ${kind} ${name} ${mistake.isDead ? 'scrapes nothing' : 'may miss its targets'}: ${mistake.cause}`;
  return [{ severity: 'warning', file, line: 1, column: 1, message }];
}

/** Templates are rendered as the values say, and a folder that a kustomization does not name may be for another cluster. */
function filesOfChart(path: string): string[] {
  if (!statSync(path, { throwIfNoEntry: false })?.isDirectory()) return [];
  if (isHelmChart(path))
    return manifestFiles(path).filter((file) => !/^(templates|charts|tests|ci)\//.test(relative(path, file)));
  const { resources, bases } = parseFields(KUSTOMIZATIONS.map((name) => textOrEmpty(join(path, name))).join(''));
  const own = readdirSync(path).flatMap((name) => (MANIFEST_FILE.test(name) ? join(path, name) : []));
  return [...own, ...[...texts(resources), ...texts(bases)].flatMap((name) => filesOfChart(resolve(path, name)))];
}

function undeployed(path: string, { objects }: Rendered, home: string): Problem[] {
  const text = textOrEmpty(path);
  const file = relative(home, path);
  const read = text.includes('alert') ? orUndefined(() => readRuleFile({ name: file, text })) : undefined;
  const alerts = read?.groups.flatMap(({ rules }) => rules).filter(({ alert }) => alert) ?? [];
  // Rules may also be deployed as text, such as in a ConfigMap.
  if (alerts.length === 0 || alerts.some(({ alert }) => JSON.stringify(objects).includes(alert!))) return [];
  const step = "add the file to the kustomization's `resources`, or include it in a template";
  return [
    {
      severity: 'warning',
      ...read!.at(alerts[0]!),
      message: `the chart deploys none of the alerts in this file: ${step}`,
    },
  ];
}

/** Returns a sentence for each kind of series of the cluster that the system's alerts read. */
export function clusterAlertNotes(rules: RuleSet): string[] {
  const needs = [...rules.alerts.values()]
    .flat()
    .filter((rule) => isOwnRule(rule) && whyUnjudged(rule, rules) === null)
    .flatMap((rule) => {
      const all = rawSelectors(rule, rules).flatMap((selector) => clusterNeed(selector) ?? []);
      const hardest = all.find(({ isOnKubernetes }) => !isOnKubernetes) ?? all[0];
      return hardest === undefined ? [] : [{ alert: rule.name, text: needText(hardest) }];
    });
  return [...Map.groupBy(needs, ({ text }) => text)].map(([text, same]) => {
    const alerts = [...new Set(same.map(({ alert }) => alert))];
    return `${listText(alerts)} ${alerts.length === 1 ? 'needs' : 'need'} ${text}`;
  });
}
