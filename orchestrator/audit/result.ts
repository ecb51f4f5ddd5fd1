/** The result of an audit: a table of its rows, its findings, and what it has left out. Pure. */
import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { rateText } from '../model/capacity.ts';
import { shareText } from '../model/clients.ts';
import { formatDuration } from '../model/duration.ts';
import type { RunRecord } from '../model/record.ts';
import { countsOf, type Phase } from '../model/rollout.ts';
import { isOnlySlow } from '../model/timeline/incident.ts';
import { shorten } from '../print/columns.ts';
import {
  type Block,
  badge,
  type Cell,
  type Mark,
  type Part,
  present,
  REPORTS,
  type ResultDocument,
  type Row,
  type Section,
  TERMINAL,
  TEXTS,
} from '../print/document.ts';
import { countsText, gravest, hrefOfRun, overviewOf } from '../report/index.ts';
import { ACCEPTED_FILE, type Acceptances, entryFor } from './accepted.ts';
import type { AuditOutcome, RowResult } from './audit.ts';
import { type AuditFinding, findingsOf, OF_EVERY_ROW } from './findings.ts';
import { ROWS, rowName, rowTitle } from './row_kinds.ts';
import type { AuditRow } from './rows.ts';

const COLUMNS = ['', 'row', 'clients', 'recovers', 'paged', 'cause'];

/** The findings have the whole of it. */
const CAUSE_LENGTH_MAX = 140;

/** Matches up to the first full stop or semicolon outside quotes. */
const FIRST_CLAUSE = /^(?:"[^"]*"|[^"])*?(?=[.;] |\.?$)/;

export interface AuditReport extends AuditOutcome {
  readonly title: string;
  /** Names the page and its suite in JUnit. */
  readonly kind?: 'audit' | 'dependencies';
  readonly findings: readonly AuditFinding[];
  readonly acceptances: Acceptances;
}

/** @param documents the results of the rows that were run */
export function auditResult(report: AuditReport, documents: readonly ResultDocument[]): ResultDocument {
  const { title, results, findings } = report;
  const [worst] = findings.filter(({ accepted }) => accepted === undefined);
  const unrun = results.find(({ run }) => run === undefined || run.record.interrupted);
  const isWhole = unrun === undefined && results.length > 0;
  const outcome = worst?.result === 'fail' || isWhole ? (worst?.result ?? 'pass') : 'none';
  const lacking =
    unrun === undefined
      ? 'No row has turned out to apply.'
      : `${rowName(unrun.row)} was not ${unrun.run ? 'finished' : 'run'}.`;
  const isFine = outcome === 'pass' || outcome === 'warning';
  const told = worst?.result === 'fail' ? documents.find(({ id }) => id === worst.run) : undefined;
  const accepted = findings.filter((finding) => finding.accepted !== undefined).length;
  const fine = accepted > 0 ? 'Nothing fails that you have not accepted.' : 'The service came through every row.';
  const metrics = [...new Set(results.flatMap(({ row }) => row.suspended ?? []))];
  const note = `suspended during a fault: the script's thresholds on ${listText(metrics)}`;
  const place = (result: RowResult) => findings.findIndex(({ rows }) => rows.includes(rowName(result.row))) >>> 0;
  const rows = results.toSorted((a, b) => place(a) - place(b)).map((result) => cells(result, findings));
  const parts = results.flatMap((result) => partOf(result, findings, documents));
  const { tests, ...overview } = overviewOf(report.kind ?? 'audit', documents);
  const found = `${counted(findings.length, 'finding')}${accepted > 0 ? `, ${accepted} of them accepted` : ''}`;
  return {
    ...overview,
    title,
    outcome,
    headline: isFine ? fine : worst?.result === 'warning' || !worst ? lacking : worst.text,
    story: told?.headline === worst?.text ? told?.story : [],
    tally: `${counted(results.length, 'row')}: ${countsText(results.map(({ row }) => row.result))}; ${found}`,
    top: [
      {
        kind: 'group',
        look: 'plain',
        blocks: present<Block>([
          // A terminal cuts the cause to fit.
          { kind: 'table', look: 'criteria', columns: COLUMNS, rows, formats: TERMINAL },
          { kind: 'table', columns: COLUMNS, rows, formats: REPORTS },
          metrics.length > 0 && { kind: 'text', look: 'note', text: note },
        ]),
      },
    ],
    sections: present([findingsSection(report), leftOutSection(report)]),
    parts,
    // A failure that the team has accepted fails no test.
    tests: tests && {
      ...tests,
      cases: tests.cases.map((each, index) =>
        /^(pass|warning)$/.test(parts[index]!.outcome) ? { ...each, result: 'pass' } : each,
      ),
    },
  };
}

/** Says in one line how a row has ended. */
export function rowLine(result: RowResult, findings: readonly AuditFinding[]): Block {
  const [clients, back, paged] = figures(result);
  const text = [clients, back && `recovers: ${back}`, paged && `paged: ${paged}`].filter(Boolean).join('; ');
  const mark = markOf(result, findings);
  return {
    kind: 'rows',
    rows: [{ label: `${badge(mark, '').text} ${rowTitle(result.row)}`, text, mark }],
    formats: TEXTS,
  };
}

function findingsOfRow(row: AuditRow, findings: readonly AuditFinding[]): AuditFinding[] {
  return findings.filter(({ rows }) => rows.includes(rowName(row)));
}

/** A row that passes with a finding gets no tick, and one whose findings are accepted no cross. */
function markOf({ row, run }: RowResult, findings: readonly AuditFinding[]): Mark {
  const marks = findingsOfRow(row, findings).map(({ result, accepted }) => (accepted ? 'warning' : result));
  // Without a finding of its own, a row lacks a pass only for an alert that cannot fire.
  return row.result === 'none' || (run?.record.interrupted && marks.length === 0)
    ? row.result
    : gravest(['pass', ...marks]);
}

function partOf(
  { row, run }: RowResult,
  findings: readonly AuditFinding[],
  documents: readonly ResultDocument[],
): Part[] {
  const document = documents.find(({ id }) => id === row.run);
  if (document === undefined) return [];
  const outcome = markOf({ row, run }, findings);
  const isAccepted = outcome === 'warning' && findingsOfRow(row, findings).some(({ accepted }) => accepted);
  const headline = row.isUnconfirmed ? row.findings[0]! : `${isAccepted ? 'Accepted: ' : ''}${document.headline}`;
  return [{ name: run!.record.scenario.id, outcome, headline, run: row.run }];
}

function findingsSection({ findings, acceptances, results }: AuditReport): Section | false {
  const rows = findings.flatMap(({ id, ids, result, text, cause, run, rows: names, accepted }, place): Row[] => {
    const mark = accepted ? undefined : result;
    const also = ids.length === 1 && names.length > 1 ? ` (in ${listText(names)})` : '';
    const links = [
      { text: id, look: 'code', href: run && hrefOfRun(run) } as const,
      ...ids.slice(1).flatMap((each) => [', ', { text: each, look: 'code' } as const]),
      also,
    ];
    return present<Row>([
      { label: `${badge(mark ?? 'none', '').text} ${place + 1}`, text, mark },
      cause !== undefined && { label: '', text: cause },
      { label: '', text: links },
      accepted !== undefined && { label: '', text: `Accepted: ${accepted}` },
    ]);
  });
  const used = findings.flatMap(({ ids }) => ids.map((id) => entryFor(id, acceptances)));
  const ran = results.flatMap(({ row }) => (row.result === 'pass' ? rowName(row) : []));
  const stale = [...acceptances.keys()].filter((id) => !used.includes(id) && ran.includes(id.split('/')[0]!));
  const first = findings.find(({ fails, harm, accepted }) => fails || (OF_EVERY_ROW.includes(harm) && !accepted));
  const notes = present([
    first && `To accept a finding, add a line for each of its ids to ${ACCEPTED_FILE}: \`${first.id}: your reason\``,
    stale.length > 0 && `No longer found, so you can remove from ${ACCEPTED_FILE}: ${listText(stale)}`,
  ]);
  const blocks: Block[] = [
    { kind: 'rows', rows },
    ...notes.map((text) => ({ kind: 'text', look: 'note', text }) as const),
  ];
  return (
    rows.length + notes.length > 0 && { id: 'findings', title: 'Findings', link: 'Findings', isOpen: true, blocks }
  );
}

function leftOutSection({ leftOut }: AuditReport): Section | false {
  const items = [...Map.groupBy(leftOut, ({ reason }) => reason)].map(
    ([reason, same]) => `${listText(same.map(({ name }) => name))}: ${reason}`,
  );
  const blocks: Block[] = [{ kind: 'list', items }];
  return items.length > 0 && { id: 'left-out', title: 'Left out', link: 'Left out', isOpen: true, blocks };
}

function cells(result: RowResult, findings: readonly AuditFinding[]): Cell[] {
  const { row, run } = result;
  const href = row.run && hrefOfRun(row.run);
  const own = findingsOf([result], new Map()).find(
    ({ cause, harm }) => cause && (harm !== 'dead-monitor' || row.fault === 'load'),
  );
  const cause = own?.cause ?? run?.record.verdict?.capacity?.limit.text;
  const emphasised = (text = '–'): Cell => (text === 'no' ? { text, look: 'strong' } : text);
  const [clients, back, paged] = figures(result);
  return [
    badge(markOf(result, findings), ''),
    { text: rowTitle(row), href },
    clients,
    emphasised(back),
    emphasised(paged),
    shorten(FIRST_CLAUSE.exec(cause ?? '')?.[0] ?? cause!, CAUSE_LENGTH_MAX),
  ];
}

/** Returns what the clients saw and, of a fault, whether the service recovers and whether somebody is paged. */
function figures({ row, run }: RowResult): [clients: string, back?: string, paged?: string] {
  const { clients } = row;
  if (run?.record.verdict === undefined || row.isUnconfirmed) return [run === undefined ? 'not run' : 'not judged'];
  if (ROWS[row.fault].fault === undefined) return [loadCell(row, run.record)];
  if (clients === undefined) return ['not judged'];
  const { phases } = run.record.faults[0]!.rollout ?? {};
  if (phases !== undefined) return [rolloutCell(phases), backCell(row)];
  return [clientsCell(row), backCell(row), clients.isNoticed ? alertCell(row) : undefined];
}

function loadCell({ isBesideOthers }: AuditRow, { verdict, incidents = [] }: RunRecord): string {
  const { capacity } = verdict!;
  const { length } = incidents.filter((incident) => !(isBesideOthers && isOnlySlow(incident)));
  if (capacity === undefined) return length === 0 ? 'served' : counted(length, 'incident');
  return `holds ${capacity.isAtLeast ? 'at least ' : ''}${rateText(capacity.requestsPerSecond)}/s`;
}

function rolloutCell(phases: readonly Phase[]): string {
  const { failed, stalled } = countsOf(phases.filter(({ kind }) => kind !== 'before'));
  const alone = phases.some(({ isOnlyReplica }) => isOnlyReplica) ? ', with one replica' : '';
  if (failed + stalled === 0) return 'notice nothing';
  return `${failed > 0 ? `${counted(failed, 'request')} failed` : `${counted(stalled, 'request')} waited`}${alone}`;
}

function clientsCell({ clients }: AuditRow): string {
  const { before, during, isNoticed, hasHung } = clients!;
  if (during.failed > 0) return `${shareText(during.failed, during.requests)} fail`;
  if (during.failedChecks > 0) return `${shareText(during.failedChecks, during.checks)} of checks fail`;
  if (!isNoticed) return 'notice nothing';
  if (hasHung || before.p95Ms === undefined || during.p95Ms === undefined) return 'wait';
  return `p95 ${formatDuration(before.p95Ms)} → ${formatDuration(during.p95Ms)}`;
}

function alertCell({ alerts, clients }: AuditRow): string {
  const first = alerts.find(({ outcome }) => outcome === 'fires');
  if (first !== undefined) return `after ${formatDuration(first.afterMs!)}, by ${first.alert}`;
  if (alerts.some(({ isNearing }) => isNearing)) return 'later';
  if (alerts.some(({ outcome }) => outcome === 'unknown')) return 'unclear';
  return clients!.hasHung && alerts.length > 0 ? 'not while they wait' : 'no';
}

function backCell({ clients, backAfterMs, result }: AuditRow): string | undefined {
  if (backAfterMs === undefined) return result === 'fail' ? 'no' : 'not judged';
  if (!clients!.isNoticed) return undefined;
  return backAfterMs < 1000 ? 'at once' : `after ${formatDuration(backAfterMs)}`;
}
