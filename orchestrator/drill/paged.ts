/** Checks that each drilled alert notified a receiver. */
import { listText } from '../../basics/list_text.ts';
import type { PagingRecord, RoutedAlert } from '../model/paging.ts';
import type { CriterionResult } from '../model/verdict.ts';
import type { DrillOutcome } from './outcome.ts';

type Labels = RoutedAlert['labels'];
type PageOutcome = Pick<DrillOutcome, 'result' | 'reason'>;

/** Messages leave out the alert's name, and the labels that a run's Prometheus adds to every alert. */
const NOT_SHOWN = new Set(['alertname', 'run_id', 'dashboard_base', 'runbook_base']);

/**
 * Adds the notified receivers to an outcome. It stays a pass only if each alert of its name, whatever its labels, reached a receiver with an
 * integration, or was inhibited by an alert of which the same holds.
 */
export function withPaging(
  outcome: DrillOutcome,
  paging: PagingRecord | undefined,
  criteria: readonly Pick<CriterionResult, 'alert' | 'firing'>[],
): DrillOutcome {
  if (paging === undefined) return outcome;
  const all = paging.alerts ?? [];
  const own = all.filter(({ labels }) => labels.alertname === outcome.alert);
  const paged = {
    notified: [...new Set(own.flatMap(({ notified }) => notified))],
    heldBackBy: paging.routed[outcome.alert]?.heldBackBy ?? [],
  };
  if (outcome.result !== 'pass') return { ...outcome, paged };
  if (paging.problem !== undefined) return { ...outcome, paged, result: 'inconclusive', reason: paging.problem };
  const delivered = deliveredFingerprints(all);
  const fired = criteria.flatMap(({ alert, firing }) => (alert === outcome.alert ? firing : []));
  const findings = [
    ...own.filter(({ fingerprint }) => !delivered.has(fingerprint)).map((alert) => whyNotDelivered(alert, all)),
    ...fired.filter(({ labels }) => !own.some((alert) => hasLabels(alert, labels))).map(({ labels }) => unsent(labels)),
    ...(own.length === 0 ? [unsent({})] : []),
  ];
  const worst = findings.find(({ result }) => result === 'fail') ?? findings[0];
  return { ...outcome, paged, ...worst };
}

/**
 * Returns the fingerprints of the alerts that notified a receiver, and of the alerts that they inhibited, directly or
 * transitively.
 */
function deliveredFingerprints(alerts: readonly RoutedAlert[]): Set<string> {
  const delivered = new Set(alerts.filter(({ notified }) => notified.length > 0).map(({ fingerprint }) => fingerprint));
  // The loop also visits what is added to the set.
  for (const source of delivered)
    for (const { fingerprint, inhibitedBy } of alerts) if (inhibitedBy.includes(source)) delivered.add(fingerprint);
  return delivered;
}

function whyNotDelivered(alert: RoutedAlert, all: readonly RoutedAlert[]): PageOutcome {
  const start = `${firedText(alert.labels)}, but nobody was notified`;
  const sources = all.filter(({ fingerprint }) => alert.inhibitedBy.includes(fingerprint));
  const [source] = sources;
  const intervals = [alert, ...sources].flatMap(({ mutedBy }) => mutedBy);
  const cause = source && `it is inhibited by ${source.labels.alertname}${labelsText(source.labels)}`;
  if (intervals.length > 0) {
    const muted = `the time interval "${intervals[0]}" mutes ${alert.mutedBy.length > 0 ? 'it' : 'that alert'} now`;
    const why = alert.mutedBy.length > 0 ? muted : `${cause}, and ${muted}`;
    return {
      result: 'inconclusive',
      reason: `${start}: ${why}. Run the drill at another time, or add a route that is active now`,
    };
  }
  if (source === undefined) return { result: 'fail', reason: `${start}: its route ends at ${receiversText(alert)}` };
  const fate =
    source.inhibitedBy.length > 0 ? 'which is inhibited, too' : `whose route ends at ${receiversText(source)}`;
  return { result: 'fail', reason: `${start}: ${cause}, ${fate}` };
}

function unsent(labels: Labels): PageOutcome {
  const reason = `${firedText(labels)}, but did not reach Alertmanager: see logs/prometheus.log`;
  return { result: 'inconclusive', reason };
}

function hasLabels(alert: RoutedAlert, labels: Labels): boolean {
  return Object.entries(labels).every(([name, value]) => alert.labels[name] === value);
}

function firedText(labels: Labels): string {
  const text = labelsText(labels);
  return text === '' ? 'it fired' : `it fired with ${text}`;
}

function labelsText(labels: Labels): string {
  const shown = Object.entries(labels).filter(([name]) => !NOT_SHOWN.has(name));
  return shown.length === 0 ? '' : `{${shown.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(', ')}}`;
}

function receiversText({ receivers }: RoutedAlert): string {
  return listText(receivers.map((name) => `"${name}"`));
}
