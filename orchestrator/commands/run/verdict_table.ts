/**
 * The details of a verdict for a terminal: slow traces, one line a criterion, and the evidence. Alerts that the scenario does not name share
 * a line when they were silent, and so do all that were not judged.
 */
import { counted } from '../../../basics/counted.ts';
import { printableLine } from '../../../basics/printable.ts';
import { wrap } from '../../../basics/wrap.ts';
import type { Statement } from '../../model/evidence.ts';
import { OTHERS } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import { durationLiteral } from '../../model/units.ts';
import { blindSpotsOf, type CriterionResult, type Result } from '../../model/verdict.ts';
import { deadEndLines, deadEndsOf, deadEndTitle, describeSlowTraces, whatWasTested } from '../../report/index.ts';
import { type Colors, headedColumns, resultPaints, shorten } from '../cli/terminal.ts';

export const SYMBOL: Readonly<Record<Result, string>> = { pass: '✔', fail: '✘', inconclusive: '?' };
const HEAD = ['criterion', 'expected', 'result', 'why'];
const WHY_MIN = 12;
const EVIDENCE_INDENT = 11;

/** @param width of the terminal; infinite for a file, where nothing is cut */
export function verdictTable(record: RunRecord, width: number, colors: Colors): string {
  const { verdict } = record;
  if (verdict === undefined) return '';
  const paints = resultPaints(colors);
  const isMetByDefault = ({ byDefault, result }: CriterionResult) => byDefault === true && result === 'pass';
  const shown = verdict.criteria.filter((criterion) => !isMetByDefault(criterion));
  const rows = [
    ...shown.map((criterion) => row(criterion.alert, criterion, shortReason(criterion))),
    ...othersRow(verdict.criteria.filter(isMetByDefault), shown.length === 0 ? 'alert' : 'other alert'),
  ];
  const table = headedColumns(fitWhy([HEAD, ...rows], width), colors, (cell, column, row) =>
    column === 2 ? paints[shown[row - 1]?.result ?? 'pass'](cell) : cell,
  );
  const left = blindSpotsOf(verdict).map(({ alert }) => (alert === OTHERS ? 'all other alerts' : alert));
  const notJudged = left.length === 0 ? [] : [colors.dim(notJudgedLine(left, width))];
  const judged = rows.length === 0 ? [] : [table];
  const below = [...evidence(record, width, colors), ...deadEnds(record, width, colors)];
  return [...traces(record, width, colors), ...judged, ...notJudged, ...below].join('\n');
}

function deadEnds(record: RunRecord, width: number, colors: Colors): string[] {
  return deadEndsOf(record).flatMap(([alert, deadEnd]) => [
    '',
    colors.dim(printableLine(deadEndTitle(alert, deadEnd)).replace(/^W/, 'w')),
    ...deadEndLines(deadEnd, width - 2).map((line) => `  ${line}`),
  ]);
}

/** Names as many alerts as fit. */
function notJudgedLine(alerts: readonly string[], width: number): string {
  const line = (count: number) => {
    const names = alerts.slice(0, count).join(', ');
    const more = count === alerts.length ? '' : ` and ${alerts.length - count} more`;
    return `– not judged: ${count === 0 ? counted(alerts.length, 'alert') : names + more} (the report says why)`;
  };
  let count = alerts.length;
  while (count > 0 && line(count).length > width) count -= 1;
  return line(count);
}

/** Returns a line for each finding that passed. The others follow the verdict as whole sentences. */
function evidence(record: RunRecord, width: number, colors: Colors): string[] {
  const tested = whatWasTested(record);
  if (tested.length === 0) return [];
  const paints = resultPaints(colors);
  const indent = ' '.repeat(EVIDENCE_INDENT);
  const lines = tested.flatMap(({ kind, result, findings }) => {
    const isShown = (finding: Statement) => finding.result === 'pass' && !finding.isDetail;
    const texts = [...findings.filter(isShown).map(({ text }) => text), ...(result === 'pass' ? [] : ['see below'])];
    const body = texts.map((text) => wrap(printableLine(text), width - EVIDENCE_INDENT, 2)).join('\n');
    const head = `${SYMBOL[result]} ${kind}`.padEnd(EVIDENCE_INDENT);
    return paints[result](head) + body.replaceAll('\n', `\n${indent}`);
  });
  return ['', colors.dim('what was tested'), ...lines];
}

/** Formats the slowest traces. They come before the table, so that the verdict stays on the screen. */
function traces(record: RunRecord, width: number, colors: Colors): string[] {
  return describeSlowTraces(record, width - 2).flatMap(({ title, faults, waterfalls }) => [
    colors.bold(wrap(title, width, 2)),
    wrap(faults, width, 2),
    '',
    ...waterfalls.flatMap(({ heading, lines }) => [colors.dim(heading), ...lines.map((line) => `  ${line}`), '']),
  ]);
}

function row(name: string, criterion: CriterionResult, why: string): string[] {
  return [name, expectation(criterion), `${SYMBOL[criterion.result]} ${criterion.result}`, why];
}

function othersRow(met: readonly CriterionResult[], noun: string): string[][] {
  const [first] = met;
  if (first === undefined) return [];
  const stretched = met.filter(({ stretch }) => stretch !== undefined).length;
  const why = stretched === 0 ? '' : `${stretched} in stretched time`;
  return [row(counted(met.length, noun), { ...first, stretch: undefined }, why)];
}

/** Returns a text such as `silent outside faults` or `firing during leader-dies within 10s`. */
function expectation({ expect, during, outside, withinMs, stretch, stretched }: CriterionResult): string {
  const parts = [
    expect,
    ...(during === undefined ? [] : [`during ${during}`]),
    ...(withinMs === undefined ? [] : [`within ${durationLiteral(withinMs)}`]),
    ...(outside === undefined ? [] : [`outside ${outside}`]),
    ...(stretch === undefined ? [] : [stretched === undefined ? `time × ${stretch}` : 'if it lasted']),
  ];
  return parts.join(' ');
}

/** Returns the first clause of the reason for a pass. Other reasons follow the table in full. */
function shortReason({ result, reason }: CriterionResult): string {
  return result === 'pass'
    ? reason.replace(/^if .*? lasted, it /, '').split(/[,;] | \(\+.* of the run /)[0]!
    : 'see below';
}

/** Shortens the last column to fit, or drops it if the terminal is too narrow. */
function fitWhy(rows: readonly (readonly string[])[], width: number): string[][] {
  const before = [0, 1, 2].map((column) => Math.max(...rows.map((row) => row[column]!.length)) + 2);
  const left = width - before.reduce((sum, each) => sum + each, 0);
  if (left < WHY_MIN) return rows.map((row) => row.slice(0, 3));
  return rows.map((row) => [...row.slice(0, 3), shorten(row[3]!, left)]);
}
