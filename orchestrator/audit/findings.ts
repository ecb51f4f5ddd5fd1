/** Turns the rows of an audit into findings: one for each cause, the most harmful first. Pure. */

import { hasSuffered, LOST_SHARE_MAX, STRIKE_MS, sawText } from '../model/clients.ts';
import { type DifferenceKind, tellingDifferences } from '../model/differences.ts';
import { formatDuration } from '../model/duration.ts';
import type { Finding } from '../model/findings.ts';
import { type Reason, reasonsOf } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import { countsOf, failureOf, harmsOf, type Phase, type Rollout } from '../model/rollout.ts';
import type { DeadMonitor } from '../model/scrape_targets.ts';
import type { UntrustedMetric } from '../model/verdict.ts';
import { plainText } from '../print/document.ts';
import { answerOf, dashboardLines, readingText } from '../report/index.ts';
import { type Acceptances, entryFor } from './accepted.ts';
import { ROWS, rowName, rowTitle } from './row_kinds.ts';
import { type AuditRow, isSound, LEAK_ALERT, ownReasons } from './rows.ts';

/** The gravest first. */
const HARMS = [
  'wrong-data',
  'bad-deployment',
  'no-recovery',
  'crash',
  'dropped-requests',
  'blocked-drain',
  'leak',
  'failure',
  'dead-monitor',
  'dead-alert',
  'unjudged',
  'exit',
  'not-as-before',
  'lost-requests',
  'near-limit',
  'no-timeout',
  'retry-storm',
  'collapse',
  'growth',
  'wrong-metric',
  'unpaged',
  'dead-panel',
  'remark',
] as const;
type Harm = (typeof HARMS)[number];
export const OF_EVERY_ROW: readonly Harm[] = ['dead-monitor', 'dead-alert'];
const RESULTS = ['fail', 'inconclusive', 'warning'] as const;

/** Requests that wait this share of a fault have waited for its end, and not for a timeout. */
const WAITED_SHARE = 0.75;
const LASTING: readonly DifferenceKind[] = ['stopped', 'backlog', 'errors', 'changed'];
/** Three retries are usual. */
const STORM_FACTOR = 4.5;

export interface AuditFinding {
  /** The name of its first row and of the harm, such as `redis-kill/no-recovery`. It is the same in each audit. */
  readonly id: string;
  /** One for each of its rows. A team accepts these. */
  readonly ids: readonly string[];
  readonly harm: Harm;
  /** A warning does not change the exit code. */
  readonly result: (typeof RESULTS)[number];
  /** Whether it makes the audit fail. */
  readonly fails: boolean;
  readonly text: string;
  readonly cause?: string | undefined;
  /** The names of the rows that have shown it. */
  readonly rows: readonly string[];
  /** The id of the run that shows it first. */
  readonly run?: string | undefined;
  /** The team's reason, if it has accepted the finding. */
  readonly accepted?: string | undefined;
}

/** What one row shows. Two with the same `key` have the same cause. */
interface Sighting extends Pick<AuditFinding, 'harm' | 'result' | 'text' | 'cause'> {
  readonly key: string;
  /** Set if the row's name and the harm are not its id. */
  readonly id?: string;
  /** Set if it cannot be accepted, since the row has no verdict. */
  readonly isFinal?: true;
}

interface Judged {
  readonly row: AuditRow;
  readonly run?: { readonly record: RunRecord } | undefined;
}

export function findingsOf(results: readonly Judged[], acceptances: Acceptances): AuditFinding[] {
  const seen = results.flatMap(({ row, run }) =>
    sightingsOf(row, run?.record).map((sighting) => {
      const { id = `${rowName(row)}/${sighting.harm}`, isFinal } = sighting;
      return { ...sighting, id, row, accepted: isFinal ? undefined : acceptances.get(entryFor(id, acceptances) ?? '') };
    }),
  );
  const all = seen.filter(
    (each) => !OF_EVERY_ROW.includes(each.harm) || each === seen.find(({ id }) => id === each.id),
  );
  const groups = Map.groupBy(all, ({ key, accepted }) => `${key} ${accepted !== undefined}`);
  const findings = [...groups.values()].map((same): AuditFinding => {
    const { id, harm, result, text, cause, row, accepted } = same[0]!;
    const ids = [...new Set(same.map((each) => each.id))];
    const rows = [...new Set(same.map((each) => rowName(each.row)))];
    return { id, ids, harm, result, fails: result === 'fail' && !accepted, text, cause, rows, run: row.run, accepted };
  });
  const rank = ({ accepted, result, harm }: AuditFinding) =>
    ((accepted ? RESULTS.length : 0) + RESULTS.indexOf(result)) * HARMS.length + HARMS.indexOf(harm);
  return findings.toSorted((a, b) => rank(a) - rank(b));
}

function sightingsOf(row: AuditRow, record: RunRecord | undefined): Sighting[] {
  // An interruption says nothing about the service.
  if (record?.interrupted && row.result !== 'fail') return [];
  const said = row.findings.map((text) => text.replace(`${row.service} ${row.fault}: `, ''));
  if (record?.verdict === undefined || row.isUnconfirmed)
    return said.length === 0 ? [] : [{ ...unjudged(row, said), isFinal: true }];
  const dead = reasonsOf(record.verdict).filter(({ criterion }) => criterion?.deadEnd !== undefined);
  const own = ownReasons(record);
  // The remarks on a rollout are among its weaknesses.
  const hasOwnRemarks = isSound(record) && record.faults[0]?.rollout === undefined;
  // The start of another row may slow this one down for a moment.
  const { untrusted = [] } = record.verdict;
  const isOwnRemark = ({ isRemark, kind, text }: Finding) =>
    hasOwnRemarks &&
    isRemark &&
    kind !== 'limit' &&
    !(row.isBesideOthers && kind === 'incident') &&
    !untrusted.some(({ cause }) => text.includes(cause));
  const remarks = [
    ...record.verdict.findings.filter(isOwnRemark).map(({ text }) => text),
    ...said.filter((text) => row.runOnKeptStack !== undefined && text.includes(row.runOnKeptStack)),
  ];
  return [
    ...(record.deadMonitors ?? []).map(deadMonitor),
    ...dead.map(deadAlert),
    ...untrusted.map(wrongMetric),
    ...(own.length === 0 ? [] : own[0]!.result === 'fail' ? failures(row, record, own) : [unjudged(row, said)]),
    ...(isSound(record) ? lastingChanges(row, record) : []),
    ...remarks.map((text) => warning('remark', withoutFigures(text), `When ${rowTitle(row, 'was')}: ${text}`)),
    ...weaknesses(row, record),
    ...record.verdict.findings.flatMap(({ kind, subject, text }) =>
      kind === 'limit' && row.fault !== 'capacity'
        ? warning('near-limit', subject!, `When ${rowTitle(row, 'was')}, ${text}.`)
        : [],
    ),
    ...(row.fault === 'load' ? dashboardLines(record.dashboards).flatMap(deadPanel) : []),
  ];
}

function lastingChanges(row: AuditRow, { verdict }: RunRecord): Sighting[] {
  return tellingDifferences(verdict!.differences)
    .filter(({ kind }) => LASTING.includes(kind))
    .map(({ kind, subject, text }) =>
      warning(
        'not-as-before',
        `${subject} ${kind}`,
        `${subject} is not as before after ${rowTitle(row, 'was')}.`,
        `${text}.`,
      ),
    );
}

function unjudged(row: AuditRow, [why = '', ...more]: readonly string[]): Sighting {
  const text = `Not judged when ${rowTitle(row)}: ${why}`;
  return { harm: 'unjudged', result: 'inconclusive', key: `unjudged ${withoutFigures(why)}`, text, cause: more.at(-1) };
}

function deadAlert({ criterion, result }: Reason): Sighting {
  const { alert, deadEnd } = criterion!;
  const text = `The alert ${alert} cannot fire${deadEnd!.when ? ` ${deadEnd!.when}` : ''}.`;
  return { harm: 'dead-alert', id: `${alert}/dead-alert`, result, key: `dead ${alert}`, text, cause: deadEnd!.cause };
}

function deadMonitor({ kind, name, cause }: DeadMonitor): Sighting {
  const text = `The ${kind} ${name} scrapes nothing, so in your cluster no alert on its series can fire.`;
  return {
    harm: 'dead-monitor',
    id: `${name}/dead-monitor`,
    result: 'inconclusive',
    key: `${kind} ${name}`,
    text,
    cause,
  };
}

/** The counters of one job fall together. */
function wrongMetric({ kind, job, names, cause, advice }: UntrustedMetric): Sighting {
  const subject = kind === 'falls' ? job : names[0]!;
  const text = kind === 'falls' ? `Counters of the job ${job} are wrong.` : `The metric ${subject} is wrong.`;
  const id = `${subject.replaceAll(/[\s/]+/g, '-') || 'metrics'}/wrong-metric`;
  return { ...warning('wrong-metric', `${kind} ${subject}`, text, `${cause}; ${advice}.`), id };
}

function deadPanel(line: string): Sighting[] {
  return line.startsWith('dead panel') ? [warning('dead-panel', line, line.replace('dead', 'Dead'))] : [];
}

/** All that fails after a fault is one finding. Without a fault, an alert and a threshold may each have a cause of their own. */
function failures(row: AuditRow, record: RunRecord, reasons: readonly Reason[]): Sighting[] {
  const { rollout } = record.faults[0] ?? {};
  const harms = [...reasons.map((reason) => harmOf(reason, row)), rollout && harmOfRollout(rollout)];
  const harm = HARMS.find((each) => harms.includes(each))!;
  const { headline, story = [] } = answerOf(record);
  // A row without a label continues the one before it.
  const labels = story.map((_, place) => story.slice(0, place + 1).findLast(({ label }) => label !== '')?.label);
  const lines = story.filter((_, place) => labels[place] === 'Cause');
  const cause = lines.map(({ text }) => plainText(text)).join(' ') || undefined;
  const quote = /"(.+)"/.exec(cause ?? '')?.[1];
  // A client library logs the same for the same mistake, whatever brought it out. Only a failed HTTP call is logged with its own words.
  const lasting = record.incidents?.find(({ isOpen }) => isOpen);
  const isOfCalls = row.fault.startsWith('http') && lasting !== undefined;
  const sign = isOfCalls
    ? [lasting.symptoms[0], ...lasting.routes.toSorted()]
    : withoutFigures(quote ?? cause ?? headline);
  const main: Sighting = { harm, result: 'fail', key: `${harm} ${row.service} ${sign}`, text: headline, cause };
  // Each harm has an id, so that a team which accepts one does not accept the next.
  const further = reasons.flatMap((reason): Sighting[] => {
    const { kind, subject = kind, text } = reason;
    const own = harmOf(reason, row);
    if (own !== 'failure') return own === harm ? [] : [{ ...main, harm: own, text }];
    if (ROWS[row.fault].fault !== undefined) return [];
    // The rows without a fault have the same load, so they share their ids.
    const id = `load/${subject.replaceAll(/[\s/]+/g, '-')}`;
    return [
      harm === 'failure'
        ? { ...(reason === reasons[0] ? main : { harm, result: 'fail', text }), id, key: id }
        : { ...main, harm: own, text, id },
    ];
  });
  return harm === 'failure' && further.length > 0 ? further : [main, ...further];
}

function harmOfRollout(rollout: Rollout): Harm | undefined {
  const { from, supervised, stopped } = rollout;
  if (failureOf(rollout) === undefined) return undefined;
  if (supervised === undefined) return from === undefined ? undefined : 'bad-deployment';
  if (stopped?.result !== 'fail') return 'dropped-requests';
  return supervised.way === 'evict' ? 'blocked-drain' : 'bad-deployment';
}

function harmOf({ kind, subject }: Reason, row: AuditRow): Harm {
  // During a fault, only the thresholds that tolerate nothing count.
  if (kind === 'checker' || kind === 'history' || (kind === 'threshold' && row.clients)) return 'wrong-data';
  if (subject === LEAK_ALERT) return 'leak';
  return kind === 'exit' ? 'crash' : kind === 'recovery' ? 'no-recovery' : 'failure';
}

/** Returns what a service should not do, although it recovers. */
function weaknesses(row: AuditRow, record: RunRecord): Sighting[] {
  const { clients, service, fault, alerts } = row;
  const { differences, capacity } = record.verdict!;
  if (fault === 'growth' && isSound(record))
    return tellingDifferences(differences).flatMap(({ kind, subject, text }) =>
      kind === 'growth' ? warning('growth', subject, text) : [],
    );
  if (capacity !== undefined) return collapse(record);
  if (clients === undefined) return [];
  if (ROWS[fault].hasOwnLength || fault === 'replica') return lostRequests(row, record);
  const isUnpaged =
    (ROWS[fault].isOverload ? hasSuffered(clients) : clients.isNoticed) && (row.lacksAlert || alerts.length === 0);
  const symptom =
    clients.during.failed + clients.during.failedChecks > LOST_SHARE_MAX * clients.during.requests
      ? 'fail'
      : 'are slow';
  const { faultMs = 0 } = row;
  const { unanswered, p95Ms = 0 } = clients.during;
  const lacksTimeout =
    clients.hasHung && ROWS[fault].leavesUnanswered && (unanswered > 0 || p95Ms >= WAITED_SHARE * faultMs);
  const waited = `Requests wait as long as ${rowTitle(row)}.`;
  const why = `No timeout on the calls to ${service} ended them within ${formatDuration(faultMs)}.`;
  const unpaged = `Nobody is paged when requests ${symptom}: ${rowTitle(row, 'was')}, and ${sawText(clients)}.`;
  return [
    ...(lacksTimeout ? [warning('no-timeout', service, waited, why)] : []),
    ...retryStorm(row, record),
    ...(record.exitsUnderFaults ?? []).map(({ name, how, cause }) =>
      warning('exit', name, `${name} ${how} when ${rowTitle(row, 'was')}.`, cause && `It logged "${cause}".`),
    ),
    ...(isUnpaged ? [warning('unpaged', symptom, unpaged, readingText(record))] : []),
  ];
}

/** Clients that get quick errors may ask more often, so the calls are compared with their requests. */
function retryStorm(row: AuditRow, { faults: [fault], load }: RunRecord): Sighting[] {
  const { callRates: [busiest] = [], injectedAt = 0, healedAt = 0 } = fault!;
  if (busiest === undefined || busiest.before === 0) return [];
  const { before, during } = row.clients!;
  const rise = during.requests / (healedAt - injectedAt - STRIKE_MS) / (before.requests / (injectedAt - load!.from));
  const factor = busiest.during / busiest.before / Math.max(1, rise);
  const text = `${busiest.caller} sends ${Math.round(factor)} times its usual calls while ${rowTitle(row)}.`;
  return factor >= STORM_FACTOR ? [warning('retry-storm', row.service, text, `The run ${fault!.effect}.`)] : [];
}

/** Several replicas exist so that one can go. */
function lostRequests(row: AuditRow, { faults: [fault] }: RunRecord): Sighting[] {
  const { rollout, deviation } = fault!;
  const { during } = row.clients!;
  if (rollout === undefined) {
    const text = `When ${rowTitle(row, 'was')}, ${sawText(row.clients!)}.`;
    return during.failed > LOST_SHARE_MAX * during.requests ? [warning('lost-requests', rowName(row), text)] : [];
  }
  if (rollout.supervised !== undefined)
    return harmsOf(rollout).flatMap(({ result, text }) =>
      result === 'remark' && !rollout.phases[1]!.isOnlyReplica ? warning('lost-requests', row.service, `${text}.`) : [],
    );
  const lostIn = (wanted: Phase['kind']) =>
    countsOf(rollout.phases.filter(({ kind, isOnlyReplica }) => kind === wanted && !isOnlyReplica)).failed;
  const [stopping, starting] = [lostIn('stop'), lostIn('start')];
  const lost = stopping + starting > 0 && harmsOf(rollout).find(({ result }) => result === 'remark')?.text;
  const text = lost || (deviation && `${row.service} does not shut down gracefully`);
  const when =
    stopping >= starting
      ? `They failed after SIGTERM: ${row.service} exits with requests in flight, or is still sent new ones.`
      : `They failed after the start: ${row.service} is sent requests before it can serve them.`;
  return text ? [warning('lost-requests', row.service, `${text}.`, deviation ? `${deviation}.` : when)] : [];
}

function collapse(record: RunRecord): Sighting[] {
  const beyond = answerOf(record).story?.find(({ label }) => label === 'Beyond');
  const text = plainText(beyond?.text ?? '');
  return text.includes('collapses') ? [warning('collapse', '', text, record.verdict!.capacity!.limit.text)] : [];
}

function warning(harm: Harm, key: string, text: string, cause?: string): Sighting {
  return { harm, result: 'warning', key: `${harm} ${key}`, text, cause };
}

function withoutFigures(text: string): string {
  return text.replaceAll(/\S*\d\S*/g, '#');
}
