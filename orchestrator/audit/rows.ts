/** Reads from the record of a run what its row says. Pure. */

import { whyNoHttpCalls } from '../faults/http.ts';
import { type ClientsRecord, sawText } from '../model/clients.ts';
import { tellingDifferences } from '../model/differences.ts';
import { type Reason, reasonsOf } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import { harmsOf } from '../model/rollout.ts';
import type { AlertIfFaultLasted } from '../model/verdict.ts';
import type { Outcome } from '../print/document.ts';
import { alertsIfLasting, explainOutcome, lacksAlert, outcomeOf, quotes, silenceClause } from '../report/index.ts';
import { ROWS, rowTitle } from './row_kinds.ts';
import type { Attempt } from './scenarios.ts';

export interface AuditRow extends Attempt {
  /** The result of its run; `none` without a verdict. */
  readonly result: Outcome;
  /** The id of its run; absent if it was not run. */
  readonly run?: string;
  /** Its scenario file, absolute; absent if it was not run. */
  readonly scenario?: string;
  /** Absent if the fault had no effect, or the system was unhealthy before it. */
  readonly clients?: ClientsRecord;
  /** The time from the heal until the clients were served as before; absent if they never were, or if work stands still. */
  readonly backAfterMs?: number;
  /** What each of the system's own alerts would do if the fault lasted, the first to fire first. */
  readonly alerts: readonly AlertIfFaultLasted[];
  /** Whether the clients noticed the fault and did not only wait, and every alert was judged and would stay silent. */
  readonly lacksAlert: boolean;
  /** Set if other rows ran at the same time. */
  readonly isBesideOthers?: true;
  /** The id of an earlier run of this row beside others. It did not pass, so the row was decided alone. */
  readonly runBesideOthers?: string;
  /** Set if it did not pass beside other rows, and there was no time to repeat it alone. It is then inconclusive. */
  readonly isUnconfirmed?: true;
  /** A sentence for each thing that the row has found. */
  readonly findings: readonly string[];
  /** The metrics whose thresholds in the script did not count during the fault; absent if there are none. */
  readonly suspended?: readonly string[];
}

export const LEAK_ALERT = 'ResourceRunningOut';
/** A row shows at most this many sentences of each kind. Its report has all. */
const SHOWN_MAX = 2;

export function unrunRow(attempt: Attempt, findings: readonly string[] = []): AuditRow {
  return { ...attempt, result: 'none', alerts: [], lacksAlert: false, findings };
}

export function readRow(attempt: Attempt, record: RunRecord): AuditRow {
  const result = outcomeOf(record);
  const [fault] = record.faults;
  const { clients, verdict } = record;
  const named = `${attempt.service} ${attempt.fault}`;
  if (verdict && ROWS[attempt.fault].fault === undefined) {
    const findings = observations(record).map((text) => `${named}: ${text}`);
    return { ...unrunRow(attempt, findings), result, run: record.id };
  }
  if (!verdict || !clients || clients.noBaseline !== undefined || fault?.effect === undefined || fault.noEffect) {
    const blocked = verdict?.findings.find(({ excuse }) => excuse === 'blocked host');
    const unhealthy =
      clients?.noBaseline && verdict?.findings.find(({ text }) => text.startsWith(clients.noBaseline!))?.text;
    const why = blocked?.text ?? unhealthy ?? clients?.noBaseline ?? fault?.noEffect ?? explainOutcome(record);
    const said = [why, ...(clients?.noBaseline === undefined ? [] : bestClue(record, [why]))];
    const findings = record.interrupted ? [] : said.map((text) => `${named}: ${text}`);
    return { ...unrunRow(attempt, findings), result, run: record.id };
  }
  const alerts = alertsIfLasting(record, fault) ?? [];
  const found = verdict.findings;
  // Served clients are no recovery while work stands still.
  const isBack = !found.some(
    (each) => each.kind === 'recovery' && each.result === 'fail' && (each.subject ?? fault.name) !== fault.name,
  );
  const suspended = found.flatMap(({ kind, result, subject }) =>
    kind === 'threshold' && result === 'not judged' ? (subject ?? []) : [],
  );
  return {
    ...attempt,
    result,
    run: record.id,
    clients,
    backAfterMs: isBack ? fault.clientsServedAt && fault.clientsServedAt - fault.healedAt! : undefined,
    alerts,
    lacksAlert: lacksAlert(record),
    findings: [
      ...observations(record).map((text) => `${named}: ${text}`),
      ...[alertSentence(attempt, clients, alerts) ?? []].flat(),
    ],
    ...(suspended.length > 0 && { suspended }),
  };
}

/** Returns what the run saw, the most telling first: why it did not pass, what changed, and the best clue of the logs. */
function observations(record: RunRecord): string[] {
  const { verdict, faults } = record;
  const notBack = faults[0]?.notBack;
  const own = ownReasons(record);
  const all = own.length > 0 ? own : reasonsOf(verdict!);
  // Alerts fail for the same cause as the rest, and say less about it.
  const direct = all.filter(({ kind, result }) => result === 'fail' && kind !== 'alert');
  const reasons = (direct.length > 0 ? direct.slice(0, SHOWN_MAX) : all.slice(0, 1)).map(({ text }) =>
    notBack?.result === 'fail' && text.includes(notBack.text)
      ? `did not recover after the heal: ${notBack.text}`
      : withSettleHint(text),
  );
  const remarks = verdict!.findings.flatMap(({ isRemark, text }) => (isRemark ? text : []));
  const differences = tellingDifferences(verdict!.differences)
    .map(({ text }) => text)
    .filter((text) => !reasons.some((reason) => reason.includes(text)));
  const said = [
    ...reasons,
    ...differences.slice(0, reasons.length > 0 ? 1 : SHOWN_MAX),
    ...remarks.slice(0, SHOWN_MAX),
  ];
  return verdict!.result === 'pass' ? said : [...said, ...bestClue(record, said)];
}

function bestClue({ clues: [clue] = [] }: RunRecord, said: readonly string[]): string[] {
  return clue === undefined || said.some((text) => quotes(text, clue.text))
    ? []
    : [`${clue.source} logs: ${clue.text}`];
}

/**
 * Returns whether a longer load may pass, while the system still had time to recover: the row failed only by alerts that would fire
 * if its last seconds lasted, or those seconds leave a threshold or a restart open. A worker may reconnect later than the clients.
 */
export function hasFailedEarly(record: RunRecord): boolean {
  const { verdict, scenario, faults, load } = record;
  if (verdict === undefined || faults[0]?.healedAt === undefined) return false;
  const reasons = ownReasons(record);
  const isEarly = ({ kind, result, criterion, excuse }: Reason) =>
    result === 'fail'
      ? criterion?.ifLasted !== undefined
      : (kind === 'threshold' || kind === 'exit') && excuse === undefined;
  if (reasons.length === 0 || !reasons.every(isEarly)) return false;
  return load!.to! < faults[0]!.healedAt! + scenario.objectives.recovery!.value * 1000;
}

/** Returns why the run did not pass, but for alerts that cannot fire and monitors that scrape nothing. Those are the same in every row. */
export function ownReasons({ verdict }: RunRecord): Reason[] {
  const own = reasonsOf(verdict!).filter(
    ({ kind, criterion }) => kind !== 'monitor' && criterion?.deadEnd === undefined,
  );
  return own.filter(({ result }) => result === own[0]!.result);
}

/** Whether the run has shown all that it should, and nothing is wrong with the service. */
export function isSound(record: RunRecord): boolean {
  const { verdict } = record;
  return (
    verdict?.result === 'pass' ||
    (verdict !== undefined && reasonsOf(verdict).length > 0 && ownReasons(record).length === 0)
  );
}

/** Says why the row has turned out not to apply to its service. */
export function whyPointless({ fault, result }: AuditRow, { faults: [injected] }: RunRecord): string | undefined {
  // The fault was in force, and the service did not need what it took away.
  const isPointless =
    fault === 'cpu' ||
    fault === 'disk-full' ||
    (fault === 'http-429' && whyNoHttpCalls(injected?.noEffect) !== undefined);
  return isPointless && result !== 'fail' ? injected?.noEffect : undefined;
}

/** Whether the other rows, which had the machine at the same time, may be why the row did not pass. */
export function mayBeCrowded({ fault, clients }: AuditRow, record: RunRecord): boolean {
  const { verdict, faults, incidents = [], interrupted } = record;
  if (isSound(record) || interrupted) return false;
  if (verdict === undefined) return true;
  // A service that serves a route before a fault, and not at all after it, is not just short of CPU.
  const isOut = !ROWS[fault].isOverload && incidents.some(({ isOutage, cause }) => isOutage && cause === 'fault');
  const isForSlowness = record.exits?.every((exit) => exit.isForSlowness);
  const isSure = ({ kind, subject }: Reason) =>
    // A member that starts on a crowded machine may run into its own timeouts.
    (kind === 'exit' && !isForSlowness && clients !== undefined && !ROWS[fault].isOverload) ||
    subject === LEAK_ALERT ||
    (kind === 'recovery' && isOut && !faults[0]?.notBack?.isSlow);
  const { rollout } = faults[0] ?? {};
  // The old version was served before, and the database refuses it now. A wait for a lock is less sure.
  const breaks =
    rollout && clients && harmsOf(rollout).some(({ result, waitedIn }) => result === 'fail' && waitedIn === undefined);
  return !breaks && !ownReasons(record).some(isSure);
}

/** The load of a row ends by itself, so another `duration` would not make it longer. */
function withSettleHint(reason: string): string {
  return /\ba load of\b|\blonger\b(?! `settle`)/.test(reason)
    ? `${reason} (\`settle\` in your scenario sets how long the load continues after the recovery)`
    : reason;
}

function alertSentence(attempt: Attempt, clients: ClientsRecord, alerts: readonly AlertIfFaultLasted[]) {
  const silence = clients.isNoticed ? silenceClause(alerts, clients.hasHung) : undefined;
  const joint = silence?.includes(', ') ? ';' : ', and';
  return silence && `${rowTitle(attempt, 'was')}, ${sawText(clients)}${joint} ${silence}`;
}
