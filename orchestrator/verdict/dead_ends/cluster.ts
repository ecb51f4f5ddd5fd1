/** Finds the alerts of a chart that read series of the cluster which the run does not have. */

import { CADVISOR, clusterNeed, needText } from '../../inputs/kubernetes/monitors/cluster_series.ts';
import { isAbsent } from '../../inputs/rules/expression.ts';
import { type AlertingRule, type RuleSet, rawSelectors } from '../../inputs/rules/rule_set.ts';
import { partsOf } from '../../inputs/rules/stretch/parts.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import type { Probe } from './probe.ts';

/**
 * Returns why the alert's result says nothing. Throws like `Probe`.
 * @param own the alert's rules
 */
export async function clusterReason(
  { firing }: Pick<CriterionResult, 'firing'>,
  own: readonly AlertingRule[],
  rules: RuleSet,
  probe: Probe,
): Promise<string | undefined> {
  const names = await probe.names();
  const selectors = own.flatMap((rule) => rawSelectors(rule, rules));
  const hasSeries = await Promise.all(selectors.map(({ text }) => probe.hasSeries(text)));
  const [lacking] = selectors.flatMap((selector, place) => {
    const hasMetric = selector.name !== 'up' && names.includes(selector.name ?? '');
    const need = hasSeries[place] || hasMetric ? undefined : clusterNeed(selector);
    const isPresent =
      need?.isOnKubernetes && names.includes(need.program === CADVISOR ? 'container_last_seen' : 'kube_pod_info');
    return need === undefined || isPresent ? [] : need;
  });
  // A firing stands if the other series have caused it, and not the lack.
  const firesWithout = own
    .flatMap((rule) => partsOf(rule, rules))
    .some(({ node, text }) => isAbsent(node, text) || node.getChild('Unless') !== null);
  const stands = firing.length > 0 && hasSeries.includes(true) && !firesWithout;
  return lacking === undefined || stands ? undefined : `it needs ${needText(lacking)}`;
}
