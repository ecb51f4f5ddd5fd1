/** Says, while a run is under way, whether its scenario lets an alert fire. It asks the judge's own `Scope`. Pure. */

import { clusterNeed, KUBE_STATE } from '../inputs/kubernetes/monitors/cluster_series.ts';
import { whyUnjudged } from '../inputs/rules/catalogue.ts';
import { judgedSpan, type RuleSet, rawSelectors } from '../inputs/rules/rule_set.ts';
import { fitsInto } from '../inputs/rules/stretch/traits.ts';
import type { Expectation } from '../model/firing.ts';
import { isAutomatic, isOwnRule } from '../model/other_alerts.ts';
import type { RunRecord } from '../model/record.ts';
import type { Criterion } from '../model/scenario.ts';
import { SCRAPE_MS } from '../model/scrape_times.ts';
import { withSpeedDependence } from '../model/speed.ts';
import { excuseSoFar } from './excuses.ts';
import { faultWindows } from './facts.ts';
import { losingFault, windowsFor } from './permanent_faults.ts';
import { ruleFacts } from './rule_queries.ts';
import { Scope } from './scope.ts';

/** One evaluation at which an alert was firing. */
interface FiringSample {
  readonly alert: string;
  readonly at: number;
  readonly labels: Readonly<Record<string, string>>;
}

const BY_SEVERITY: readonly Expectation['kind'][] = ['forbidden', 'expected', 'allowed', 'not judged'];

/** Returns what the scenario says of the firing. Of several criteria for the alert, the strictest counts. */
export function judgeFiring(record: RunRecord, rules: RuleSet, sample: FiringSample): Expectation {
  const { criteria, notJudged = [] } = record.scenario;
  const found = criteria
    .filter(({ alert }) => alert === sample.alert)
    .map((criterion) => byCriterion(criterion, record, rules, sample));
  found.sort((one, other) => BY_SEVERITY.indexOf(one.kind) - BY_SEVERITY.indexOf(other.kind));
  const leftOut = (name: string) => notJudged.find(({ alert }) => alert === name)?.reason;
  return (
    found[0] ?? { kind: 'not judged', because: leftOut(sample.alert) ?? leftOut('others') ?? 'it has no criterion' }
  );
}

/** Whether a rule of the alert has the annotation `stays`. */
export function reportsLastingDamage(alert: string, rules: RuleSet): boolean {
  return rules.alerts.get(alert)?.some(({ annotations }) => annotations.stays !== undefined) ?? false;
}

function byCriterion(criterion: Criterion, record: RunRecord, rules: RuleSet, sample: FiringSample): Expectation {
  const { alert, at, labels } = sample;
  const { expect, during, outside } = criterion;
  const { pauses, scrapeIntervalMs = SCRAPE_MS } = record;
  const stays = reportsLastingDamage(alert, rules);
  const faults = windowsFor(criterion, stays, faultWindows(record, at)).filter(({ from }) => from <= at);
  const run = { window: { from: at, to: at + 1 }, faults, pauses, scrapeIntervalMs };
  // Of several rules with one name the slowest counts, so that a firing is never called forbidden too early.
  const [scope] = (rules.alerts.get(alert) ?? [])
    .map((rule) => new Scope(criterion, ruleFacts(rule, rules, judgedSpan(rule, rules)), run))
    .sort((one, other) => other.shadowMs - one.shadowMs);
  if (scope === undefined) return { kind: 'not judged', because: 'it has no rule' };
  if (scope.judged([run.window]).length === 0) return { kind: 'not judged', because: 'the run was paused' };
  if (isStretchedLater(criterion, record, rules))
    return { kind: 'not judged', because: 'the run is too short for its rule, so `stretch: auto` decides at the end' };
  if (mayLackCluster(alert, record, rules))
    return { kind: 'not judged', because: 'it reads series of the cluster that the run may lack' };
  const lost = losingFault(criterion, stays, faults, labels);
  if (lost === undefined && scope.forbidden().length > 0) {
    const when = during === undefined ? outside && ` outside ${outside}` : ` during ${during}`;
    const because = expect === 'firing' ? `it may fire only during ${during}` : `it must stay silent${when ?? ''}`;
    const excuses = rules.alerts.get(alert)!.map((rule) => {
      const facts = withSpeedDependence(ruleFacts(rule, rules), criterion.dependsOnSpeed);
      return excuseSoFar({ ...criterion, ...facts, firing: [{ from: at }], alertsSeries: [] }, record, rules);
    });
    return { kind: 'forbidden', because, ...(excuses.every(Boolean) && { excuse: excuses[0] }) };
  }
  if (expect === 'firing')
    return { kind: 'expected', because: `it must fire ${during === undefined ? 'in this run' : `during ${during}`}` };
  const excuse = lost ?? scope.excusingFaults.findLast((fault) => scope.shadow(fault).to > at);
  return { kind: 'allowed', because: `it may fire ${excuse ? `during ${excuse.name}` : `outside ${during}`}` };
}

/** Only the end of the run shows whether the kubelet's series have arrived. */
function mayLackCluster(alert: string, { deadMonitors, kubernetes }: RunRecord, rules: RuleSet): boolean {
  const selectors = (deadMonitors && rules.alerts.get(alert)?.flatMap((rule) => rawSelectors(rule, rules))) ?? [];
  const needs = selectors.flatMap((selector) => clusterNeed(selector) ?? []);
  return needs.some(({ program, isOnKubernetes }) => !(kubernetes && isOnKubernetes && program === KUBE_STATE));
}

/** Whether the run is too short for a rule with `stretch: auto`, so that it may fire on a range that is not full. */
function isStretchedLater(criterion: Criterion, { scenario, scrapeIntervalMs }: RunRecord, rules: RuleSet): boolean {
  const named = rules.alerts.get(criterion.alert) ?? [];
  return (
    isAutomatic(criterion, named.some(isOwnRule)) &&
    named
      .filter((rule) => whyUnjudged(rule, rules) === null)
      .some((rule) => !fitsInto(scenario.load.durationMs, rule, rules, scrapeIntervalMs ?? SCRAPE_MS))
  );
}
