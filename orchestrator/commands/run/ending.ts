/**
 * The end of a run in the terminal. Details come first. The last screen has the figures, what changed, the verdict with
 * its gravest reasons, and what to do next.
 */

import { join } from 'node:path';
import { counted } from '../../../basics/counted.ts';
import { printableLine } from '../../../basics/printable.ts';
import { wrap } from '../../../basics/wrap.ts';
import { errorText } from '../../model/error.ts';
import { formatSeconds, formatValue } from '../../model/format.ts';
import { reasonsOf, withCausesOnce } from '../../model/reasons.ts';
import {
  describeFaultRecord,
  type FaultRecord,
  injectionName,
  RUN_FILES,
  type RunRecord,
  sampledText,
} from '../../model/record.ts';
import { clientsText, isWait, recoveryOf, slowestRecovery, slowestRecoveryText } from '../../model/recovery.ts';
import { repeatCommand } from '../../model/repetition.ts';
import { pathFrom, shellWord } from '../../model/shell_word.ts';
import type { Verdict } from '../../model/verdict.ts';
import {
  blindSpots,
  CLUES_TITLE,
  clueLines,
  DIFFERENCES_TITLE,
  dashboardLines,
  explainOutcome,
  type Figures,
  loadStart,
  OUTCOMES,
  type Outcome,
  outcomeOf,
  pausesText,
  readFigures,
  readWorst,
  spanText,
  unsaidDifferences,
} from '../../report/index.ts';
import type { StoredRun } from '../../run/index.ts';
import { type Place, programName, withProgramNames } from '../cli/context.ts';
import { type Colors, headedColumns, labelledLines, resultPaints } from '../cli/terminal.ts';
import { SYMBOL, verdictTable } from './verdict_table.ts';

export type Row = readonly [label: string, text: string];

const NOUNS = { operations: 'operation', requests: 'request', iterations: 'iteration' } as const;

export interface EndedRun extends StoredRun {
  readonly figures: Figures | null;
  /** The worst route and check of a plain script. */
  readonly worst?: readonly Row[];
}

export interface Page {
  /** The width of the terminal. It is infinite for a file, where nothing is cut. */
  readonly width: number;
  readonly colors: Colors;
}

const LABEL_WIDTH = 14;
/** A screen of 24 lines has this many left for the reasons and the clues. */
const REASON_LINES_MAX = 8;
/** The width at which the viewer of a CI log is assumed to break lines. */
const LOG_WIDTH = 100;

const HEAD = ['result', 'scenario', 'served', 'p50', 'p95', 'availability'];
const NOT_PASSED: readonly Outcome[] = ['inconclusive', 'none', 'fail'];

export async function withFigures(run: StoredRun): Promise<EndedRun> {
  const { path } = run.directory;
  return { ...run, figures: await readFigures(run.record, path), worst: await readWorst(path) };
}

/** Formats the criteria, the figures, and the verdict with its reasons, or says what kept the run from a verdict. */
export function resultText(
  place: Place,
  { record, figures, worst = [] }: Omit<EndedRun, 'directory'>,
  page: Page,
): string {
  const { colors } = page;
  const { gravest, further } = reasonLines(record, page);
  const above = further.length === 0 ? [] : [`  and ${counted(further.length, 'further reason')}, above`];
  const pauses = pausesText(record);
  const blocks = [
    record.verdict ? [verdictTable(record, page.width, colors)] : [],
    dashboardBlock(record, page),
    further.length === 0 ? [] : [colors.dim('further reasons'), ...further],
    labelledLines(
      [...(figures === null ? [] : figureRows(figures)), ...worst, ...faultRows(record)],
      LABEL_WIDTH,
      page,
    ),
    differenceBlock(record, page),
    [
      ...(record.verdict ? [headline(record, page), ...gravest, ...above] : []),
      ...(pauses === undefined ? [] : [indented(pauses, page.width)]),
      ...unjudgedLines(place, record, page),
      ...(record.error ? [colors.red(`could not run: ${withProgramNames(place, errorText(record.error))}`)] : []),
    ],
    clueBlock(record, page),
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

/**
 * Formats the path of the report, and the commands that open and repeat the run. Users copy them, so they are not
 * wrapped.
 * @param name how the user named the run: a downloaded folder is not found by its id
 */
export function nextSteps(place: Place, { record, directory }: StoredRun, name = record.id): string {
  const program = programName(place);
  const repeat = repeatCommand(record, program);
  return [
    `report  ${pathFrom(place.workingDirectory, join(directory.path, RUN_FILES.reportHtml))}`,
    `open    ${program} open ${shellWord(name)}`,
    ...(record.verdict?.result === 'fail' ? [`send    ${program} report ${shellWord(name)} --bundle finding.zip`] : []),
    ...(repeat === undefined ? [] : [`repeat  ${repeat}`]),
  ].join('\n');
}

/** Says what is known of a run that ended without a verdict. */
function unjudgedLines(place: Place, record: RunRecord, { colors }: Page): string[] {
  const { verdict, interrupted, forbiddenAlerts, id } = record;
  if (verdict !== undefined) return [];
  const lines = interrupted ? [colors.yellow(`interrupted by ${interrupted.signal}: no verdict`)] : [];
  if (forbiddenAlerts === undefined) return lines;
  return [
    ...lines,
    colors.red(`  forbidden alerts that fired: ${printableLine(forbiddenAlerts.join(', '))}`),
    `  to judge what was stored: ${programName(place)} recheck ${shellWord(id)}`,
  ];
}

/** The differences stand above the verdict, so that long sentences cannot push it off the screen. */
function differenceBlock(record: RunRecord, { width, colors }: Page): string[] {
  const lines = unsaidDifferences(record).map((text) => indented(text, width));
  return lines.length === 0 ? [] : [colors.dim(DIFFERENCES_TITLE.toLowerCase()), ...lines];
}

/** Names the team's dead panels. */
export function dashboardBlock({ dashboards }: Pick<RunRecord, 'dashboards'>, { width, colors }: Page): string[] {
  const lines = dashboardLines(dashboards).map((text) => indented(text, width));
  return lines.length === 0 ? [] : [colors.dim('your dashboards (these remarks change no verdict)'), ...lines];
}

/** Each clue takes one line, and the report has the rest of it. */
function clueBlock(record: RunRecord, { width, colors }: Page): string[] {
  const lines = clueLines(record).map((line) => `  ${printableLine(line)}`);
  const fitting = lines.map((line) => (line.length > width ? `${line.slice(0, width - 1)}…` : line));
  return lines.length === 0 ? [] : [colors.dim(CLUES_TITLE.toLowerCase()), ...fitting];
}

/** Says when faults were in force, since the reasons refer to them. */
function faultRows(record: RunRecord): Row[] {
  const injected = record.faults.filter(({ injectedAt }) => injectedAt !== undefined);
  const [first] = injected;
  if (first === undefined) return [];
  const from = Math.min(...injected.map(({ injectedAt }) => injectedAt!));
  const to = Math.max(...injected.map(({ injectedAt, healedAt, undoneAt }) => healedAt ?? undoneAt ?? injectedAt!));
  const when = spanText({ from, to }, loadStart(record));
  const recovery = slowestRecoveryText(injected)!;
  if (injected.length === 1)
    return [
      ['fault', `${when}  ${injectionName(first)}: ${describeFaultRecord(first)}`],
      ['recovery', recovery],
    ];
  const kinds = [...new Set(injected.map(({ kind }) => kind))];
  return [
    ['faults', `${when}  ${counted(injected.length, 'injection')}: ${kinds.join(', ')}`],
    ['recovery', recovery],
    ...longestOutage(injected),
  ];
}

/** Names the longest outage, unless it is that of the slowest recovery. */
function longestOutage(faults: readonly FaultRecord[]): Row[] {
  const slowest = slowestRecovery(faults)?.fault;
  if (slowest === undefined || faults.some(({ notBack }) => notBack?.result === 'fail')) return [];
  const outageMs = (fault: FaultRecord) => (fault.impact && recoveryOf(fault, faults).outageMs) ?? 0;
  const longest = faults.reduce((worst, fault) => (outageMs(fault) > outageMs(worst) ? fault : worst), slowest);
  const label = longest.impact?.outages.every((each) => isWait(each, longest)) ? 'longest wait' : 'worst outage';
  return longest === slowest ? [] : [[label, `${injectionName(longest)}: ${clientsText(longest)}`]];
}

/** What the headline calls the failures that no alert decided, so that a FAIL never stands beside passes alone. */
const FAILURES = [
  ['threshold', 'threshold', 'crossed'],
  ['script', 'script', 'failed'],
  ['objective', 'objective', 'missed'],
  ['exit', 'member', 'exited'],
  ['breakdown', 'member', 'crashed or did not recover'],
  ['recovery', 'fault', 'not recovered from'],
  ['incident', 'incident', 'not recovered from'],
  ['history', 'checker', 'failed'],
] as const;

function failureCounts(verdict: Verdict): string[] {
  const failures = reasonsOf(verdict).filter(({ result, excuse }) => result === 'fail' || excuse !== undefined);
  return FAILURES.flatMap(([kind, noun, verb]) => {
    const { length } = failures.filter((each) => each.kind === kind);
    return length === 0 ? [] : `${counted(length, noun)} ${verb}`;
  });
}

function headline(record: RunRecord, { colors }: Page): string {
  const { result, criteria } = record.verdict!;
  const counts = (['pass', 'fail', 'inconclusive'] as const)
    .map((each) => [each, criteria.filter((criterion) => criterion.result === each).length] as const)
    .filter(([, count]) => count > 0)
    .map(([each, count]) => `${count} ${each}`);
  if (criteria.every((criterion) => criterion.result !== 'fail')) counts.push(...failureCounts(record.verdict!));
  const { alerts, words } = blindSpots(record);
  if (alerts.length > 0) counts.push(words);
  if (record.cutShort ?? record.interrupted) counts.push('cut short');
  const sampled = sampledText(record.scenario);
  if (sampled !== undefined) counts.push(sampled);
  const word = resultPaints(colors)[result](colors.bold(`${SYMBOL[result]} ${result.toUpperCase()}`));
  return `${word}  ${record.scenario.id}: ${counts.join(', ')}`;
}

/** Splits the reasons, which are ordered by severity, into those that fit on the last screen and the others. */
function reasonLines(record: RunRecord, page: Page): { gravest: string[]; further: string[] } {
  const { verdict } = record;
  const { width } = page;
  const room = REASON_LINES_MAX - clueBlock(record, page).length - longestOutage(record.faults).length;
  const reasons = verdict === undefined ? [] : withCausesOnce(reasonsOf(verdict)).map(({ text }) => text);
  const heightOf = (count: number) =>
    reasons.slice(0, count).flatMap((reason) => indented(reason, Math.min(width, LOG_WIDTH)).split('\n')).length;
  let count = 1;
  while (count < reasons.length && heightOf(count + 1) <= room) count += 1;
  const lines = reasons.map((reason) => indented(reason, width));
  return { gravest: lines.slice(0, count), further: lines.slice(count) };
}

/** Indents and wraps a sentence below a verdict. A line break in a label's value does not start a new line. */
export function indented(sentence: string, width: number): string {
  return `  ${wrap(printableLine(sentence), width - 2, 4)}`;
}

/**
 * Summarizes several runs: one line for each, then the reasons of those that did not pass. Failures come last, where a
 * log ends.
 */
export function suiteTable(place: Place, runs: readonly EndedRun[], { width, colors }: Page): string {
  const paints = { ...resultPaints(colors), none: colors.red };
  const table = headedColumns([HEAD, ...runs.map(row)], colors, (cell, column, line) =>
    column === 0 ? paints[outcomeOf(runs[line - 1]!.record)](cell) : cell,
  );
  const withOutcome = (outcome: Outcome) => runs.filter(({ record }) => outcomeOf(record) === outcome);
  const explanations = NOT_PASSED.flatMap((outcome) =>
    withOutcome(outcome).map(({ record }) => {
      const { symbol, word } = OUTCOMES[outcome];
      const repeat = repeatCommand(record, programName(place));
      return [
        `${paints[outcome](colors.bold(`${symbol} ${word}`))}  ${record.scenario.id}`,
        indented(withProgramNames(place, explainOutcome(record)), width),
        `  open    ${programName(place)} open ${record.id}`,
        ...(repeat === undefined ? [] : [`  repeat  ${repeat}`]),
      ].join('\n');
    }),
  );
  const counts = (['pass', 'fail', 'inconclusive', 'none'] as const)
    .filter((outcome) => withOutcome(outcome).length > 0)
    .map((outcome) => `${withOutcome(outcome).length} ${wordOf(outcome)}`);
  return [table, ...explanations, `${counted(runs.length, 'run')}: ${counts.join(', ')}`].join('\n\n');
}

function wordOf(outcome: Outcome): string {
  return OUTCOMES[outcome].word.toLowerCase();
}

function row({ record, figures }: EndedRun): string[] {
  const names = [wordOf(outcomeOf(record)), record.scenario.id];
  if (figures === null) return [...names, '–', '–', '–', '–'];
  const latencies = [figures.latency?.p50, figures.latency?.p95].map((seconds) => formatValue(seconds, 's'));
  return [...names, throughputText(figures), ...latencies, availabilityText(figures)];
}

/** Leaves out a figure that the load did not measure. */
function figureRows(figures: Figures): Row[] {
  const { latency, failed, total } = figures;
  const all = counted(total, NOUNS[figures.counted]);
  const rows: Row[] = [['throughput', `${throughputText(figures)} ${failed === null ? `(${all})` : 'served'}`]];
  if (latency !== null) {
    const known = (['p50', 'p95', 'p99', 'max'] as const).filter((name) => !Number.isNaN(latency[name]));
    rows.push(['latency', known.map((name) => `${name} ${formatSeconds(latency[name])}`).join('   ')]);
  }
  if (failed !== null)
    rows.push(['availability', `${availabilityText(figures)} (${failed.toLocaleString('en')} of ${all} failed)`]);
  return rows;
}

function throughputText({ servedPerSecond }: Figures): string {
  return `${formatValue(servedPerSecond, 'none')}/s`;
}

/** Rounds down, so that 100 % means that nothing failed. */
function availabilityText({ total, failed }: Figures): string {
  return failed === null ? '–' : `${Math.floor(((total - failed) * 10_000) / total) / 100} %`;
}
