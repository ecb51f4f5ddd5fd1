/** The result of `run --dependencies`: a table of its rows, and the story of the worst one. Pure. */
import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { shareText } from '../model/clients.ts';
import { formatDuration } from '../model/duration.ts';
import { type Block, badge, type Cell, type Mark, present, type ResultDocument, TEXTS } from '../print/document.ts';
import { countsText, hrefOfRun, overviewOf } from '../report/index.ts';
import type { DependencyRow } from './rows.ts';

const COLUMNS = ['', 'service', 'fault', 'failed', 'p95', 'first alert, if it lasted', 'recovered'];
/** Unlike in a suite, `none` comes late: it is mostly a row that was skipped because of an earlier one. */
const GRAVEST_FIRST: readonly Mark[] = ['fail', 'inconclusive', 'none', 'warning', 'pass'];

/** @param results those of the rows that were run */
export function dependenciesResult(rows: readonly DependencyRow[], results: readonly ResultDocument[]): ResultDocument {
  const ordered = GRAVEST_FIRST.flatMap((mark) => rows.filter((row) => markOf(row) === mark));
  const outcome = markOf(ordered[0]!);
  const worst = results.find(({ id }) => id === ordered[0]?.run);
  const lacking = rows.filter(({ lacksAlert }) => lacksAlert).length;
  const unalerted = lacking === 0 ? '' : `; ${lacking} would raise no alert`;
  const tally = `${counted(rows.length, 'fault')}: ${countsText(rows.map(({ result }) => result))}${unalerted}`;
  const metrics = [...new Set(rows.flatMap(({ suspended = [] }) => suspended))];
  const note = `suspended during a fault: the script's thresholds on ${listText(metrics)}`;
  const items = sentences(ordered);
  const blocks = present<Block>([
    { kind: 'table', columns: COLUMNS, rows: rows.map(cells) },
    metrics.length > 0 && { kind: 'text', look: 'note', text: note },
  ]);
  const clean = 'The service recovered from every fault.';
  const unjudged = `${ordered[0]!.service} ${ordered[0]!.fault} was not run.`;
  return {
    ...overviewOf('dependencies', results),
    title: 'When a dependency breaks',
    outcome,
    headline: outcome === 'pass' ? clean : (worst?.headline ?? unjudged),
    story: outcome === 'pass' ? [] : worst?.story,
    tally,
    top: [{ kind: 'group', look: 'plain', blocks }],
    sections: present([
      items.length > 0 && {
        id: 'findings',
        title: 'What the rows found',
        link: 'Findings',
        isOpen: true,
        blocks: [{ kind: 'list', items }],
      },
    ]),
  };
}

/** Says in one line how a row has ended. */
export function rowLine(row: DependencyRow): Block {
  const [failed, , alert, back] = figures(row);
  const text = row.clients === undefined ? back! : `${failed} failed; alert: ${alert}; recovered: ${back}`;
  const label = `${badge(markOf(row), '').text} ${row.service} ${row.fault}`;
  return { kind: 'rows', rows: [{ label, text, mark: markOf(row) }], formats: TEXTS };
}

/** A row that passes with a finding, such as a missing alert, gets no tick. */
function markOf({ result, findings }: DependencyRow): Mark {
  return result === 'pass' && findings.length > 0 ? 'warning' : result;
}

/** Returns the findings of the rows. A reason that several rows give is said once. */
function sentences(rows: readonly DependencyRow[]): string[] {
  const all = rows.flatMap(({ service, fault, findings }) =>
    findings.map((whole) => {
      const name = `${service} ${fault}`;
      return { name, whole, reason: whole.startsWith(`${name}: `) ? whole.slice(name.length + 2) : whole };
    }),
  );
  return [...Map.groupBy(all, ({ reason }) => reason)].map(([reason, same]) => {
    if (same.length === 1) return same[0]!.whole;
    return `${same.length === rows.length ? 'all rows' : listText(same.map(({ name }) => name))}: ${reason}`;
  });
}

function cells(row: DependencyRow): Cell[] {
  const href = row.run && hrefOfRun(row.run);
  return [badge(markOf(row), ''), { text: row.service, href }, { text: row.fault, href }, ...figures(row)];
}

function figures(row: DependencyRow): string[] {
  const { clients, run } = row;
  if (clients === undefined) return ['–', '–', '–', run === undefined ? 'not run' : 'not judged'];
  const { before, during } = clients;
  const byChecks = during.failed === 0 && during.failedChecks > 0;
  const failed = byChecks
    ? `${shareText(during.failedChecks, during.checks)} of checks`
    : shareText(during.failed, during.requests);
  const times = [before, during].map(({ p95Ms }) => (p95Ms === undefined ? '–' : formatDuration(p95Ms)));
  return [failed, times.join(' → '), alertCell(row), backCell(row)];
}

function alertCell({ alerts, clients }: DependencyRow): string {
  const [first, ...more] = alerts.filter(({ outcome }) => outcome === 'fires');
  if (first !== undefined)
    return `${first.alert} after ${formatDuration(first.afterMs!)}${more.length > 0 ? `, +${more.length}` : ''}`;
  const nearing = alerts.find(({ isNearing }) => isNearing);
  if (nearing !== undefined) return `${nearing.alert}, later`;
  const unknown = alerts.filter(({ outcome }) => outcome === 'unknown').length;
  if (unknown > 0) return `${unknown} of ${alerts.length} not judged`;
  if (alerts.length === 0) return 'no rules';
  return clients!.hasHung ? 'none while requests wait' : 'none';
}

function backCell({ clients, backAfterMs, result }: DependencyRow): string {
  if (backAfterMs === undefined) return result === 'fail' ? 'no' : 'not judged';
  if (!clients!.isNoticed) return 'nothing was noticed';
  return backAfterMs < 1000 ? 'at once' : `after ${formatDuration(backAfterMs)}`;
}
