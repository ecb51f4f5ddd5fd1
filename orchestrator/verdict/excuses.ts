/**
 * The causes outside the system that make a finding inconclusive. Each finding passes them once, and the first that applies
 * counts. No excuse turns anything into a pass, and nothing changes a result afterwards. Pure.
 */

import { analysisOf, type Kind, kindOfMetrics } from '../inputs/rules/analysis.ts';
import type { RuleSet } from '../inputs/rules/rule_set.ts';
import { type Blocked, mayBeNeeded } from '../model/blocked.ts';
import { LEADER_METRIC } from '../model/bridge.ts';
import { lackOfCores } from '../model/cores.ts';
import { endedEarlyAt, wasLoadStopped } from '../model/early_end.ts';
import type { Excuse } from '../model/findings.ts';
import type { RunRecord } from '../model/record.ts';
import { LATENCY_OBJECTIVE } from '../model/scenario.ts';
import { declaredDependence } from '../model/speed.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { suspects, triedBeforeExit } from './blocked.ts';
import { type EvidenceInput, type RawFinding, watchesTest } from './evidence/inputs.ts';
import { faultWindows } from './facts.ts';
import { crowding, machineCause, starvation, starvationOf } from './machine.ts';
import { excusedBy } from './sentence.ts';
import { isTwin } from './thresholds.ts';

/** What the excuses read of an alert. All of it is known as soon as the alert fires. */
type Alert = Pick<CriterionResult, 'alert' | 'expect' | 'byDefault' | 'expr' | 'labels' | 'annotations' | 'ifLasted'> &
  Readonly<Record<'firing' | 'alertsSeries', readonly { readonly from: number }[]>>;
type Failure = Omit<RawFinding, 'criterion'> & { readonly criterion?: Alert };

/** Returns the cause as a clause, or true if another finding names it already. Anything else excuses nothing. */
type Cause = (failure: Failure, input: EvidenceInput) => string | boolean | null | undefined;

/** The kinds of findings that say that the clients were not served again. */
const OF_CLIENTS: readonly Failure['kind'][] = ['recovery', 'incident'];

const EXCUSES: readonly (readonly [Excuse, Cause])[] = [
  ['monitoring gap', ({ criterion }) => criterion && watchesTest(criterion)],
  ['blocked host', (failure, input) => blockedCauses(failure, input).length > 0],
  ['unhealthy before', unhealthyBefore],
  ['bridge', slowBridge],
  ['unattended', unattendedFault],
  ['busy machine', busyMachine],
  ['cut short', (failure, input) => isPremature(failure, input) && 'only part of the load ran'],
  ['too few cores', (failure, input) => lackOfCores(input.record) !== undefined && dependsOnSpeed(failure, input)],
];

export function excused<Given extends Failure>(finding: Given, input: EvidenceInput): Given {
  if (finding.result !== 'fail') return finding;
  for (const [excuse, causeOf] of EXCUSES) {
    const cause = causeOf(finding, input);
    if (!cause) continue;
    const text = cause === true ? finding.text : excusedBy(excuse, finding.text, cause).reason;
    return { ...finding, result: 'inconclusive', excuse, text };
  }
  return finding;
}

/** Returns the excuse that a forbidden firing has while the run is under way. The machine's load is read only afterwards. */
export function excuseSoFar(criterion: Alert, record: RunRecord, rules?: RuleSet): Excuse | undefined {
  const failure: Failure = { result: 'fail', text: '', criterion };
  return excused(failure, { record, rules, results: [], alerts: [], load: null }).excuse;
}

/** An alert has one more excuse. If the run's own set-up decided it, then its silence says as little as its firing. */
export function excusedCriterion(judged: CriterionResult, input: EvidenceInput): CriterionResult {
  const criterion = { ...judged, ...input.blind?.get(judged) };
  if (criterion.excuse === 'left out') return criterion;
  const raw = { result: criterion.result, text: criterion.reason, excuse: criterion.excuse, criterion };
  const { result, text, excuse } = excused(raw, input);
  return { ...criterion, result, reason: text, excuse };
}

/** Returns what a failure is about, by its rule or by its metric of k6. */
function topicOf({ criterion, measure, subject = '' }: Failure, { rules }: EvidenceInput): Kind {
  return criterion
    ? analysisOf(criterion, rules).kind
    : kindOfMetrics(`k6_${(measure?.metric ?? subject).split('{')[0]}`);
}

/** Returns the blocked hosts that may be the cause. None explains lost or wrong data, or an alert that should have fired. */
export function blockedCauses(failure: Failure, input: EvidenceInput): Blocked[] {
  const { kind, subject, criterion } = failure;
  const { record, load } = input;
  if (kind === 'exit' || kind === 'breakdown') return triedBeforeExit(record, subject).filter(mayBeNeeded);
  const topic = topicOf(failure, input);
  if (kind === 'checker' || kind === 'history' || topic === 'data' || criterion?.expect === 'firing') return [];
  const isSlow = topic === 'latency' || (kind === 'objective' && LATENCY_OBJECTIVE.test(subject ?? ''));
  const symptom = isSlow ? 'slowness' : criterion === undefined || topic === 'service' ? 'errors' : 'other';
  return load?.traffic.timeline ? suspects(record, load.traffic.timeline, symptom).filter(mayBeNeeded) : [];
}

/** Lost or wrong data always count, since the bridge acknowledges only what the driver has acknowledged. */
function slowBridge(failure: Failure, input: EvidenceInput) {
  const { kind, criterion, measure } = failure;
  const { bridge } = input.record;
  if (bridge === undefined) return false;
  // A bridge that stalls misses the nodes' answers, and so may hide a second leader. It never shows one too many.
  if (criterion?.expect === 'firing' && analysisOf(criterion, input.rules).metrics.includes(LEADER_METRIC))
    return bridge.bottleneck;
  if (criterion && declaredDependence(criterion.annotations) === 'never') return false;
  const topic = (criterion ?? measure) && topicOf(failure, input);
  if (topic === 'latency') return bridge.bottleneck ?? bridge.delay;
  return (OF_CLIENTS.includes(kind) || topic === 'service') && bridge.bottleneck;
}

/** A run with `judge: recovery` asks what one fault does, which a service that was failing already cannot show. */
function unhealthyBefore(failure: Failure, input: EvidenceInput): boolean {
  const isOfData = failure.kind === 'history' || topicOf(failure, input) === 'data';
  return input.record.clients?.noBaseline !== undefined && !isOfData;
}

/** A fault that is in force when the orchestrator is killed lasts until the run is resumed, while k6's totals keep growing. */
function unattendedFault({ criterion, measure }: Failure, { record }: EvidenceInput) {
  const since = record.pauses?.find(({ from, killedAt }) => from < killedAt)?.killedAt;
  if (since === undefined) return false;
  const isAffected = criterion
    ? ['ErrorBudgetSpent', 'LoadIterationsDropped'].includes(criterion.alert) &&
      (criterion.firing[0]?.from ?? 0) > since
    : /^(operations\{|dropped_iterations)/.test(measure?.metric ?? '');
  return isAffected && 'a fault stayed active from when Gameday was killed until the run was resumed';
}

/** The range of the alerts on k6's totals. */
const RANGE_MS = 4000;

/** For an alert, `evaluate.ts` asks the machine about each firing, since one without an excuse is enough to fail. */
function busyMachine({ kind, measure }: Failure, { record, machine, alerts, results, rules }: EvidenceInput) {
  if (OF_CLIENTS.includes(kind) && measure === undefined)
    return results.some(({ alert, excuse }) => isTwin('operations', alert) && excuse === 'busy machine');
  if (measure === undefined || machine === undefined) return false;
  const { metric, seconds, span } = measure;
  const { from = 0, to = from } = record.load ?? {};
  // After a fault, the fault is the likelier cause.
  const isUnprovoked = kind === 'incident' && span !== undefined && record.faults.length === 0;
  // A full node gives each pod only the CPU that it requests, so the runner need not wait when they do.
  const mayBeCrowded = isUnprovoked || (span !== undefined && record.kubernetes !== undefined);
  if (metric === undefined)
    return starvation(machine, span ?? { from, to }, []) ?? (mayBeCrowded && crowding(machine, span));
  if (!/^(operations\b|dropped_iterations$)/.test(metric))
    return seconds !== undefined && machineCause(machine, { from, to }, seconds);
  // A count of k6 is excused on the same terms as the alert on that count.
  const twin = results.find(({ alert, annotations }) => isTwin(metric, alert) && annotations.depends_on_speed);
  if (span === undefined && twin?.result === 'fail') return false;
  const dependence = (twin ? analysisOf(twin, rules) : alerts.find(({ name }) => isTwin(metric, name)))?.dependsOnSpeed;
  const [firing] = twin?.firing ?? [];
  const judged = span ?? (firing ? { from: firing.from - RANGE_MS, to: firing.from } : { from, to });
  return starvationOf(dependence ?? 'progress_outside_faults', machine, judged, faultWindows(record, to));
}

/** Matches the thresholds that ask a load to reach something: a total, a throughput, an extreme, or a gauge's last value. */
const GOAL = /^(count>|count===?[1-9]|count!=|max>|min<|value|rate>(?!=?(0?\.\d+|1(\.0+)?)$))/;

/** Whether the failure may be due only to the part of the load that never ran. */
function isPremature({ kind, criterion, measure }: Failure, { record }: EvidenceInput): boolean {
  if (!wasLoadStopped(record)) return false;
  // What `stretch: auto` predicts rests on the last seconds of the load. An alert that really fired is no prediction.
  if (criterion?.ifLasted !== undefined) {
    const wasForbidden = record.forbiddenAlerts?.includes(criterion.alert);
    return !(wasForbidden && criterion.alertsSeries.some(({ from }) => from <= endedEarlyAt(record)!));
  }
  // Shares and percentiles of a threshold hold for the part that ran, as in k6. An objective is about the whole load.
  if (kind === 'threshold') return GOAL.test(measure?.expression?.replaceAll(' ', '') ?? '');
  // A signal that ended the run at once may have reached the members, too.
  if (kind === 'exit' || kind === 'breakdown' || OF_CLIENTS.includes(kind)) return record.cutShort === undefined;
  return kind === 'objective';
}

/** Slow and refused requests do, and so may a failed check. Wrong answers, crashes and other critical alerts do not. */
function dependsOnSpeed(failure: Failure, input: EvidenceInput): boolean {
  const { kind, criterion } = failure;
  if (criterion !== undefined) {
    const { expect, labels } = criterion;
    return (
      expect !== 'silent' ||
      labels.severity !== 'critical' ||
      analysisOf(criterion, input.rules).dependsOnSpeed !== 'never'
    );
  }
  if (kind === 'threshold') return topicOf(failure, input) !== 'data';
  return kind === 'objective' || OF_CLIENTS.includes(kind);
}
