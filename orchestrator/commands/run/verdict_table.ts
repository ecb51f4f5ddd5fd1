/**
 * The verdict for a terminal: one line a criterion, then whole sentences for what did not pass. Alerts that the scenario does not name share a
 * line when they were silent.
 */
import { wrap } from '../../../kit/wrap.ts';
import type { Finding } from '../../model/evidence.ts';
import { type RunRecord, sampledText } from '../../model/record.ts';
import { durationLiteral } from '../../model/units.ts';
import type { CriterionResult, Result } from '../../model/verdict.ts';
import { originOf, pausesText } from '../../report/input.ts';
import { activeFaultsText, slowTitle, traceTitle, waterfallLines } from '../../report/waterfall.ts';
import { type Colors, columns, resultPaints, shorten } from '../cli/terminal.ts';

const SYMBOL: Readonly<Record<Result, string>> = { pass: '✔', fail: '✘', inconclusive: '?' };
const HEAD = ['criterion', 'expected', 'result', 'why'];
const NOT_JUDGED = '– not judged';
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
    ...othersRow(verdict.criteria.filter(isMetByDefault)),
    ...(verdict.notJudged ?? []).map(({ alert, reason }) => [
      alert,
      '',
      NOT_JUDGED,
      reason.split(/ \(|: silence /)[0]!,
    ]),
  ];
  const table = columns(fitWhy([HEAD, ...rows], width), (cell, column, row) => {
    if (row === 0 || rows[row - 1]![2] === NOT_JUDGED) return colors.dim(cell);
    return column === 2 ? paints[shown[row - 1]?.result ?? 'pass'](cell) : cell;
  });
  const blocks = [...traces(record, width, colors), table, '', ...evidence(record, width, colors)];
  return [...blocks, headline(record, colors), ...reasons(record, width)].join('\n');
}

/** One line for each finding that passed. The others follow the verdict as whole sentences. */
function evidence({ verdict }: RunRecord, width: number, colors: Colors): string[] {
  if (verdict!.evidence === undefined) return [];
  const paints = resultPaints(colors);
  const indent = ' '.repeat(EVIDENCE_INDENT);
  const lines = verdict!.evidence.flatMap(({ kind, result, findings }) => {
    const isShown = (finding: Finding) => finding.result === 'pass';
    const texts = [...findings.filter(isShown).map(({ text }) => text), ...(result === 'pass' ? [] : ['see below'])];
    const body = texts.map((text) => wrap(text, width - EVIDENCE_INDENT, 2)).join('\n');
    const head = `${SYMBOL[result]} ${kind}`.padEnd(EVIDENCE_INDENT);
    return paints[result](head) + body.replaceAll('\n', `\n${indent}`);
  });
  return [colors.dim('evidence'), ...lines, ''];
}

/** The slowest traces. They come before the table, so that the verdict stays on the screen. */
function traces(record: RunRecord, width: number, colors: Colors): string[] {
  return (record.verdict!.slowTraces ?? []).flatMap((slow) => [
    colors.bold(wrap(slowTitle(slow), width, 2)),
    wrap(activeFaultsText(slow), width, 2),
    '',
    ...slow.traces.flatMap((trace) => [
      colors.dim(traceTitle(trace, originOf(record))),
      ...waterfallLines(trace, width - 2).map((line) => `  ${line}`),
      '',
    ]),
  ]);
}

function row(name: string, criterion: CriterionResult, why: string): string[] {
  return [name, expectation(criterion), `${SYMBOL[criterion.result]} ${criterion.result}`, why];
}

function othersRow(met: readonly CriterionResult[]): string[][] {
  const [first] = met;
  return first === undefined ? [] : [row(`${met.length} other alert${met.length === 1 ? '' : 's'}`, first, '')];
}

/** `silent outside faults`, `firing during leader-dies within 10s`. */
export function expectation({ expect, during, outside, withinMs, stretch }: CriterionResult): string {
  const parts = [
    expect,
    ...(during === undefined ? [] : [`during ${during}`]),
    ...(withinMs === undefined ? [] : [`within ${durationLiteral(withinMs)}`]),
    ...(outside === undefined ? [] : [`outside ${outside}`]),
    ...(stretch === undefined ? [] : [`time × ${stretch}`]),
  ];
  return parts.join(' ');
}

/** The first clause of the reason for a pass. Other reasons follow the table in full. */
function shortReason({ result, reason }: CriterionResult): string {
  return result === 'pass' ? reason.split(/[,;] /)[0]! : 'see below';
}

/** Shortens the last column to fit, or drops it if the terminal is too narrow. */
function fitWhy(rows: readonly (readonly string[])[], width: number): string[][] {
  const before = [0, 1, 2].map((column) => Math.max(...rows.map((row) => row[column]!.length)) + 2);
  const left = width - before.reduce((sum, each) => sum + each, 0);
  if (left < WHY_MIN) return rows.map((row) => row.slice(0, 3));
  return rows.map((row) => [...row.slice(0, 3), shorten(row[3]!, left)]);
}

function headline(record: RunRecord, colors: Colors): string {
  const { result, criteria, notJudged = [] } = record.verdict!;
  const counts = (['pass', 'fail', 'inconclusive'] as const)
    .map((each) => [each, criteria.filter((criterion) => criterion.result === each).length] as const)
    .filter(([, count]) => count > 0)
    .map(([each, count]) => `${count} ${each}`);
  if (notJudged.length > 0) counts.push(`${notJudged.length} not judged`);
  const sampled = sampledText(record.scenario);
  if (sampled !== undefined) counts.push(sampled);
  return `${resultPaints(colors)[result](colors.bold(`${SYMBOL[result]} ${result.toUpperCase()}`))}  ${record.scenario.id}: ${counts.join(', ')}`;
}

function reasons(record: RunRecord, width: number): string[] {
  return record.verdict!.reasons.concat(pausesText(record) ?? []).map((reason) => `  ${wrap(reason, width - 2, 4)}`);
}
