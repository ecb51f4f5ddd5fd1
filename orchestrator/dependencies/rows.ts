/** Reads from the record of a run what its row says. Pure. */

import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { type ClientsRecord, sawText } from '../model/clients.ts';
import { reasonsOf } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import type { AlertIfFaultLasted } from '../model/verdict.ts';
import { explainOutcome, type Outcome, outcomeOf } from '../report/index.ts';
import { type Attempt, STATES } from './scenarios.ts';

export interface DependencyRow extends Attempt {
  /** The result of its run; `none` without a verdict. */
  readonly result: Outcome;
  /** The id of its run; absent if it was not run. */
  readonly run?: string;
  /** Its scenario file, absolute; absent if it was not run. */
  readonly scenario?: string;
  /** Absent if the fault had no effect, or the system was unhealthy before it. */
  readonly clients?: ClientsRecord;
  /** The time from the heal until the clients were served as before; absent if they never were. */
  readonly backAfterMs?: number;
  /** What each of the system's own alerts would do if the fault lasted, the first to fire first. */
  readonly alerts: readonly AlertIfFaultLasted[];
  /** Whether the clients noticed the fault and did not only wait, and every alert was judged and would stay silent. */
  readonly lacksAlert: boolean;
  /** A sentence for each thing that the row has found. */
  readonly findings: readonly string[];
}

export interface Subject {
  /** The services that answer the load. */
  readonly tested: readonly string[];
  /** The system's own alerts, without those that always fire. */
  readonly alerts: readonly string[];
}

const NAMED_MAX = 3;

export function unrunRow(attempt: Attempt, findings: readonly string[] = []): DependencyRow {
  return { ...attempt, result: 'none', alerts: [], lacksAlert: false, findings };
}

export function readRow(attempt: Attempt, record: RunRecord, subject: Subject): DependencyRow {
  const result = outcomeOf(record);
  const [fault] = record.faults;
  const { clients, verdict } = record;
  const named = `${attempt.service} ${attempt.fault}`;
  if (!verdict || !clients || clients.noBaseline !== undefined || fault?.effect === undefined || fault.noEffect) {
    const why = clients?.noBaseline ?? fault?.noEffect ?? explainOutcome(record);
    return { ...unrunRow(attempt, record.interrupted ? [] : [`${named}: ${why}`]), result, run: record.id };
  }
  const alerts = alertsIfLasting(record, subject);
  const isSilent = alerts.length > 0 && alerts.every(({ outcome }) => outcome === 'silent');
  const stayedAway = awaySentence(attempt, record, subject);
  // After a service has stayed away, alerts and checks fail for that same reason. Only a crash says more.
  const reasons = reasonsOf(verdict);
  const crash = reasons.find(({ kind }) => kind === 'exit');
  const reason = crash ?? (stayedAway === undefined ? reasons[0] : undefined);
  return {
    ...attempt,
    result,
    run: record.id,
    clients,
    backAfterMs: fault.clientsServedAt && fault.clientsServedAt - fault.healedAt!,
    alerts,
    lacksAlert: clients.isNoticed && !clients.hasHung && isSilent,
    findings: [
      stayedAway,
      reason && `${named}: ${withSettleHint(reason.text)}`,
      alertSentence(attempt, clients, alerts),
    ].filter((sentence) => sentence !== undefined),
  };
}

/**
 * Returns whether a row failed only by alerts that would fire if its last seconds lasted, while the system still had
 * time to recover. A worker may wait longer before it reconnects than the clients do.
 */
export function hasFailedEarly({ verdict, scenario, faults, load }: RunRecord): boolean {
  const failed = verdict?.criteria.filter(({ result }) => result === 'fail') ?? [];
  if (failed.length === 0 || !failed.every(({ ifLasted }) => ifLasted !== undefined)) return false;
  if (verdict!.evidence?.some(({ result }) => result === 'fail')) return false;
  return load!.to! < faults[0]!.healedAt! + scenario.objectives.recovery!.value * 1000;
}

/** The load of a row ends by itself, so another `duration` would not make it longer. */
function withSettleHint(reason: string): string {
  return /\ba load of\b|\blonger\b/.test(reason)
    ? `${reason} (\`settle\` in your scenario says how long the load goes on after the recovery)`
    : reason;
}

function alertsIfLasting({ verdict, scenario, faults }: RunRecord, subject: Subject): AlertIfFaultLasted[] {
  const { name, injectedAt } = faults[0]!;
  const judged = verdict!.ifFaultsLasted?.find(({ fault }) => fault === name)?.alerts ?? [];
  const alerts = subject.alerts.map((alert): AlertIfFaultLasted => {
    const found = judged.find((each) => each.alert === alert);
    const waived = scenario.notJudged?.find((each) => each.alert === alert);
    const criterion = verdict!.criteria.find((each) => each.alert === alert);
    const mayFireAnyway = waived !== undefined || criterion?.firing.some(({ from }) => from < injectedAt!);
    if (found !== undefined && !(found.outcome === 'fires' && mayFireAnyway)) return found;
    return { alert, outcome: 'unknown', reason: waived?.reason ?? criterion?.reason ?? 'it was not judged' };
  });
  return alerts.sort((a, b) => (a.afterMs ?? Number.MAX_VALUE) - (b.afterMs ?? Number.MAX_VALUE));
}

function awaySentence({ service, fault }: Attempt, record: RunRecord, { tested }: Subject): string | undefined {
  const { notBack, recoveredAt } = record.faults[0]!;
  if (notBack?.result !== 'fail' || record.verdict!.result !== 'fail') return undefined;
  // Unless all members were ready again, the dependency itself may be what has not come back.
  const headline =
    recoveredAt === undefined
      ? 'the system did not come back'
      : `${listText(tested)} never ${fault === 'kill' && !notBack.isSlow ? 'reconnected' : 'recovered'}`;
  return `${headline} after ${service} was ${STATES[fault]}: ${notBack.text}`;
}

function alertSentence(
  { service, fault }: Attempt,
  clients: ClientsRecord,
  alerts: readonly AlertIfFaultLasted[],
): string | undefined {
  if (!clients.isNoticed || alerts.some(({ outcome }) => outcome === 'fires')) return undefined;
  const start = `${service} was ${STATES[fault]}, ${sawText(clients)}`;
  if (alerts.length === 0) return `${start}, and the manifest names no alert that could fire`;
  const unknown = alerts.filter(({ outcome }) => outcome === 'unknown');
  if (unknown.length === 0 && clients.hasHung)
    return `${start}; no alert would fire while they wait, and the fault was too short to reach their timeout`;
  if (unknown.length === 0) return `${start}, and no alert would fire`;
  const names = unknown.slice(0, NAMED_MAX).map(({ alert }) => alert);
  const listed = listText(unknown.length > NAMED_MAX ? [...names, `${unknown.length - NAMED_MAX} more`] : names);
  const silent = alerts.length - unknown.length;
  const others = silent === 0 ? '' : `; ${counted(silent, 'other')} would stay silent`;
  return `${start}; it is unclear whether an alert would fire, since ${listed} could not be judged (${unknown[0]!.reason})${others}`;
}
