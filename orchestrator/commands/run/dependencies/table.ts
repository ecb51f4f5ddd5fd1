/** Formats the rows of `run --dependencies`: a table, the findings, and the result. */

import { counted } from '../../../../basics/counted.ts';
import { listText } from '../../../../basics/list_text.ts';
import { asTable, asWritten } from '../../../../basics/markdown_text.ts';
import type { DependencyRow } from '../../../dependencies/index.ts';
import { shareText } from '../../../model/clients.ts';
import { formatDuration } from '../../../model/duration.ts';
import { OUTCOMES, type Outcome } from '../../../report/index.ts';
import { headedColumns, resultPaints } from '../../cli/terminal.ts';
import { indented, type Page } from '../ending.ts';

const HEAD = ['', 'service', 'fault', 'failed', 'p95', 'first alert, if it lasted', 'recovered'];
/** Takes the place of the tick in a row that passes with a finding, such as a missing alert. */
const NOTE = '!';
const GRAVEST_FIRST: readonly Outcome[] = ['fail', 'inconclusive', 'none', 'pass'];

export function dependencyTable(rows: readonly DependencyRow[], { width, colors }: Page): string {
  const paints = paintsOf(colors);
  const table = headedColumns([HEAD, ...rows.map(cells)], colors, (cell, column, line) => {
    if (column > 0) return cell;
    return cell === NOTE ? colors.yellow(cell) : paints[rows[line - 1]!.result](cell);
  });
  const findings = sentences(rows).map((sentence) => indented(sentence, width));
  const notes = suspendedNote(rows).map((note) => colors.dim(indented(note, width)));
  return [table, ...notes, '', resultLine(rows, colors), ...findings].join('\n');
}

/** The same for the summary of a CI job. */
export function dependencyMarkdown(rows: readonly DependencyRow[]): string {
  const table = asTable([HEAD, ...rows.map(cells)]).join('\n');
  const findings = sentences(rows).map((sentence) => `- ${asWritten(sentence)}`);
  const result = asWritten(resultLine(rows));
  return ['### When a dependency breaks', result, table, ...suspendedNote(rows).map(asWritten), findings.join('\n')]
    .join('\n\n')
    .trimEnd();
}

function suspendedNote(rows: readonly DependencyRow[]): string[] {
  const metrics = [...new Set(rows.flatMap(({ suspended = [] }) => suspended))];
  return metrics.length === 0 ? [] : [`suspended during a fault: the script's thresholds on ${listText(metrics)}`];
}

function paintsOf(colors: Page['colors']) {
  return { ...resultPaints(colors), none: colors.red };
}

function resultLine(rows: readonly DependencyRow[], colors?: Page['colors']): string {
  const count = (outcome: Outcome) => rows.filter(({ result }) => result === outcome).length;
  const worst = GRAVEST_FIRST.find((outcome) => count(outcome) > 0)!;
  const lacking = rows.filter(({ lacksAlert }) => lacksAlert).length;
  const counts = (['pass', 'fail', 'inconclusive', 'none'] as const)
    .filter((outcome) => count(outcome) > 0)
    .map((outcome) => `${count(outcome)} ${outcome === 'none' ? 'without a verdict' : outcome}`);
  const unalerted = lacking === 0 ? '' : `; ${lacking} would raise no alert`;
  const word = `${OUTCOMES[worst].symbol} ${OUTCOMES[worst].word}`;
  const sum = `  ${counted(rows.length, 'fault')}: ${counts.join(', ')}`;
  if (colors === undefined) return word + sum + unalerted;
  return paintsOf(colors)[worst](colors.bold(word)) + sum + (unalerted && colors.yellow(unalerted));
}

/** Returns the findings, the gravest first. A reason that several rows give is said once. */
function sentences(rows: readonly DependencyRow[]): string[] {
  const all = GRAVEST_FIRST.flatMap((outcome) => rows.filter(({ result }) => result === outcome)).flatMap(
    ({ service, fault, findings }) =>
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

function cells(row: DependencyRow): string[] {
  const { service, fault, result, clients, run, findings } = row;
  const names = [result === 'pass' && findings.length > 0 ? NOTE : OUTCOMES[result].symbol, service, fault];
  if (clients === undefined) return [...names, '–', '–', '–', run === undefined ? 'not run' : 'not judged'];
  const { before, during } = clients;
  const byChecks = during.failed === 0 && during.failedChecks > 0;
  const failed = byChecks
    ? `${shareText(during.failedChecks, during.checks)} of checks`
    : shareText(during.failed, during.requests);
  const times = [before, during].map(({ p95Ms }) => (p95Ms === undefined ? '–' : formatDuration(p95Ms)));
  return [...names, failed, times.join(' → '), alertCell(row), backCell(row)];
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
