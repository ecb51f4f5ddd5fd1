/** Tells whether a selector finds nothing because a run lacks a job, a label or a service that the team has at home. */

import { listText } from '../../../basics/list_text.ts';
import type { AlertNotJudged } from '../../model/scenario.ts';
import { type LabelMatcher, readExpression, type Selector, selectorsOf } from './expression.ts';
import type { FileRule } from './file.ts';
import { meets, meetsAll } from './matching.ts';

type Labels = Readonly<Record<string, string>>;

/** Matches the metrics that do not come from the system. */
export const OF_THE_RUN = /^(k6|gameday)[_:]|^ALERTS/;

/** The programs that a run never has, by the start of their metrics' names. */
const PROGRAMS: Readonly<Record<string, string>> = {
  node: 'node-exporter',
  container: 'cAdvisor',
  machine: 'cAdvisor',
  prometheus: 'your Prometheus',
  alertmanager: 'Alertmanager',
  grafana: 'Grafana',
  kube: 'kube-state-metrics',
  kubelet: 'Kubernetes',
};

/** Returns the line of a scenario's `criteria` with which a run passes without the alert. */
export function notJudgedLine({ alert, reason }: AlertNotJudged): string {
  const text = (value: string) => (/^[A-Za-z][\w ./-]*$/.test(value) ? value : `'${value.replaceAll("'", "''")}'`);
  return `- { alert: ${text(alert)}, not_judged: ${text(reason)} }`;
}

/** Returns the matchers that choose among targets. Only `up` is known to have no labels but those of its target. */
export function targetMatchers({ name, matchers }: Selector): LabelMatcher[] {
  return matchers.filter(({ label }) => name === 'up' || label === 'job' || label === 'instance');
}

export function namesTarget(selector: Selector): boolean {
  return targetMatchers(selector).some(({ operator }) => operator === '=');
}

/** Returns a text such as `the run has no target with job="node"`, or undefined if one of the targets fits. */
export function lackingTarget(selector: Selector, targets: readonly Labels[]): string | undefined {
  const matchers = targetMatchers(selector);
  if (targets.some(meetsAll(matchers))) return undefined;
  const unmet = matchers.filter((matcher) => !targets.some((labels) => meets(labels, matcher)));
  const named = (unmet.length > 0 ? unmet : matchers).map(({ text }) => text);
  return named.length === 0 ? 'the run has no target' : `the run has no target with ${listText(named)}`;
}

/** Returns a text such as `the run does not have node-exporter` for a metric of a program that a run never has. */
export function lackingProgram({ name }: Selector): string | undefined {
  const [, start = ''] = /^([a-z]+)_[^:]*$/.exec(name ?? '') ?? [];
  return Object.hasOwn(PROGRAMS, start) ? `the run does not have ${PROGRAMS[start]}` : undefined;
}

/**
 * Foresees the alerts that will have no series. A run may find more, since only it knows the metrics and their labels.
 * @param targets the labels of each target that a run scrapes
 * @param jobs the entries of `scrape_configs` that have those targets
 */
export function lackingAlerts(
  rules: readonly FileRule[],
  targets: readonly Labels[],
  jobs: readonly Readonly<Record<string, unknown>>[] = [],
): AlertNotJudged[] {
  // These settings give series a job or an instance that no target has.
  const hasOtherLabels = jobs.some(
    ({ honor_labels, metric_relabel_configs = [] }) =>
      honor_labels === true || /"target_label":"(job|instance)"/.test(JSON.stringify(metric_relabel_configs)),
  );
  const lackOf = ({ expr }: FileRule, followed: readonly string[]): string | undefined => {
    const expression = readExpression(expr);
    const selectors = expression.unreadAt === undefined ? selectorsOf(expression) : [];
    const lacks = selectors.map((selector) => {
      const { name } = selector;
      const recordings = rules.filter(({ record }) => record === name);
      if (recordings.length > 0) {
        const each = followed.includes(name!) ? [] : recordings.map((rule) => lackOf(rule, [...followed, name!]));
        return each.every(Boolean) ? each[0] : undefined;
      }
      if (OF_THE_RUN.test(name ?? '')) return undefined;
      if (hasOtherLabels && name !== 'up' && lackingProgram(selector) === undefined) return undefined;
      return lackingTarget(selector, targets) ?? (namesTarget(selector) ? undefined : lackingProgram(selector));
    });
    return lacks.find((lack, place) => lack && (selectors[place]!.required || lacks.every(Boolean)));
  };
  const found = rules.flatMap((rule) => {
    const reason = rule.alert && lackOf(rule, []);
    return reason ? [[rule.alert!, { alert: rule.alert!, reason }] as const] : [];
  });
  return [...new Map(found).values()];
}
