/** Lets a chart's rules find their labels on the targets of a team's `prometheus.yml`. Pure. */

import type { Scrape, ScrapePlan, TeamTarget } from '../../inputs/compose/scrape_jobs.ts';
import { mappings } from '../../inputs/compose/yaml_file.ts';
import { readExpression, selectorsOf } from '../../inputs/rules/expression.ts';
import type { FileRule } from '../../inputs/rules/file.ts';
import { meets } from '../../inputs/rules/matching.ts';
import { anyOf } from '../../model/jobs.ts';
import type { Labels } from '../../model/kubernetes.ts';
import { groupingLabels } from './label_use.ts';

function expressionsOf(rules: readonly FileRule[]) {
  return rules.map(({ expr }) => readExpression(expr)).filter(({ unreadAt }) => unreadAt === undefined);
}

/** Returns a test of whether the rules select a label's value. */
export function askedBy(rules: readonly FileRule[]): (name: string, value: string) => boolean {
  const matchers = expressionsOf(rules).flatMap((each) => selectorsOf(each).flatMap((selector) => selector.matchers));
  return (name, value) =>
    matchers.some((each) => each.label === name && each.operator.startsWith('=') && meets({ [name]: value }, each));
}

/**
 * Adds the labels that the rules name. The file's own value stays, unless the rules ask only for that of the chart.
 * @param inChart returns the labels that the container has in the cluster
 */
export function withChartLabels(
  plan: ScrapePlan,
  rules: readonly FileRule[],
  inChart: (scrape: Scrape) => Labels,
): ScrapePlan {
  const expressions = expressionsOf(rules);
  const matchers = expressions.flatMap((each) => selectorsOf(each)).flatMap((selector) => selector.matchers);
  const named = new Set([
    ...matchers.map(({ label }) => label),
    ...expressions.flatMap((each) => [...groupingLabels(each)]),
  ]);
  const isAsked = askedBy(rules);
  const addedTo = (scrape: Scrape) =>
    Object.entries(scrape.target?.isProbe ? {} : inChart(scrape)).filter(([name, value]) => {
      const own = scrape.labels[name];
      return own === undefined ? named.has(name) : name !== 'instance' && isAsked(name, value) && !isAsked(name, own);
    });
  const firstOf = (target: TeamTarget) => plan.scrapes.find((scrape) => scrape.target === target)!;
  const stepsOf = (target: TeamTarget) =>
    addedTo(firstOf(target)).map(([name, value]) => ({
      source_labels: ['__address__'],
      regex: anyOf([target.relabelled.__address__!]),
      target_label: name,
      replacement: value.replaceAll('$', '$$$$'),
    }));
  const changed = new Map<TeamTarget | undefined, TeamTarget>();
  const targets = new Set(plan.scrapes.flatMap(({ target }) => target ?? []));
  for (const [written, own] of Map.groupBy(targets, ({ job }) => job)) {
    const job = { ...written, relabel_configs: [...mappings(written.relabel_configs), ...own.flatMap(stepsOf)] };
    for (const target of own)
      changed.set(target, {
        ...target,
        job,
        labels: { ...target.labels, ...Object.fromEntries(addedTo(firstOf(target))) },
      });
  }
  const scrapes = plan.scrapes.map((scrape) => {
    const target = changed.get(scrape.target);
    return {
      ...scrape,
      target,
      labels: target?.labels ?? { ...scrape.labels, ...Object.fromEntries(addedTo(scrape)) },
    };
  });
  return { ...plan, scrapes };
}
