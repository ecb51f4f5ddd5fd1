/** The table of drills for the terminal: alert, fault, expectation, time to detect and time to resolve. */

import { type DrillOutcome, oneLine, stepSentence } from '../../drill/index.ts';
import { formatDuration } from '../../model/duration.ts';
import type { RunRecord } from '../../model/record.ts';
import { headedColumns, resultPaints } from '../../print/columns.ts';
import { OUTCOMES } from '../../print/document.ts';
import type { Colors } from '../cli/terminal.ts';

const HEAD = ['alert', 'fault', 'expected', 'fired after', 'resolved after', 'without fault'];

export function drillTable(outcomes: readonly DrillOutcome[], colors: Colors): string {
  const paints = resultPaints(colors);
  const isPaged = outcomes.some(({ paged }) => paged !== undefined);
  const hasRunbooks = outcomes.some(({ runbook }) => runbook !== undefined && runbook.steps.length > 0);
  const head = [...HEAD, ...(isPaged ? ['notified'] : []), ...(hasRunbooks ? ['runbook'] : []), 'result'];
  const rows = outcomes.map((outcome) => [
    outcome.alert,
    outcome.fault || '–',
    'firing',
    outcome.detectMs === null ? (outcome.isSkipped ? 'not run' : 'never') : withStretch(outcome.detectMs, outcome),
    resolved(outcome),
    outcome.healthy === null ? 'not run' : outcome.healthy === 'pass' ? 'silent' : outcome.healthy,
    ...(isPaged ? [notified(outcome)] : []),
    ...(hasRunbooks ? [runbookText(outcome)] : []),
    `${OUTCOMES[outcome.result].symbol} ${outcome.result}`,
  ]);
  const table = headedColumns([head, ...rows], colors, (cell, column, row) =>
    column === head.length - 1 ? paints[outcomes[row - 1]!.result](cell) : cell,
  );
  const notes = [
    ...outcomes.filter(({ result }) => result !== 'pass').flatMap(reasonLines),
    ...outcomes.flatMap(notRunLines).map(colors.dim),
    ...(outcomes.some(({ stretch }) => stretch !== undefined)
      ? ['  * simulated time: the scenario judges the run as if it had lasted longer (`stretch`)']
      : []),
  ];
  return [table, ...(notes.length > 0 ? ['', ...notes] : [])].join('\n');
}

/** Explains each run whose report says FAIL although its drills have passed. */
export function otherFailures(outcomes: readonly DrillOutcome[], runs: readonly RunRecord[]): string[] {
  return runs.flatMap(({ id, scenario, verdict }) => {
    const drills = outcomes.filter(({ runId }) => runId === id);
    if (verdict?.result !== 'fail' || drills.length === 0 || drills.some(({ result }) => result !== 'pass')) return [];
    return `the report of ${scenario.id} says FAIL for a reason that a drill does not count: ${verdict.reasons[0]}`;
  });
}

/** Describes an outcome in one line, for `explain`. */
export function drillText(drill: DrillOutcome): string {
  const when = new Date(drill.at).toISOString().slice(0, 16).replace('T', ' ');
  if (drill.isSkipped) return `${when} UTC: fail, ${drill.reason}`;
  if (drill.detectMs === null) return `${when} UTC, ${drill.fault}: did not fire (${drill.reason})`;
  const runbook = drill.runbook === undefined ? '' : `, runbook: ${runbookText(drill)}`;
  return `${when} UTC, ${drill.fault}: ${drill.result}, fired after ${withStretch(drill.detectMs, drill)}, resolved: ${resolved(drill)}${runbook}`;
}

/** Says how many steps of the runbook showed what it says: `3 of 4 true, 2 not run`. */
function runbookText({ runbook }: DrillOutcome): string {
  if (runbook === undefined) return 'none';
  const tried = runbook.steps.filter(({ result }) => result !== 'not run');
  const passed = tried.filter(({ result }) => result === 'pass');
  const notRun = runbook.steps.length - tried.length;
  const parts = [
    ...(tried.length > 0 ? [`${passed.length} of ${tried.length} true`] : []),
    ...(notRun > 0 ? [`${notRun} not run`] : []),
  ];
  return parts.join(', ') || 'no commands';
}

/** Returns the outcome's reason, and the other steps of its runbook that did not pass. */
function reasonLines({ alert, reason, runbook }: DrillOutcome): string[] {
  const bad = runbook?.steps.filter(({ result }) => result === 'fail' || result === 'inconclusive') ?? [];
  const reasons = new Set([reason, ...bad.map((step) => `${runbook!.file}: ${stepSentence(step)}`)]);
  return [...reasons].map((text) => `  ${alert}: ${text}`);
}

function notRunLines({ alert, runbook }: DrillOutcome): string[] {
  const notRun = runbook?.steps.filter(({ result }) => result === 'not run') ?? [];
  return [...Map.groupBy(notRun, ({ reason }) => reason)].flatMap(([reason, steps]) => [
    `  ${alert}: not run (${reason}):`,
    ...steps.map(({ text }) => `      ${oneLine(text)}`),
  ]);
}

function notified({ paged }: DrillOutcome): string {
  if (paged === undefined) return 'not tried';
  if (paged.notified.length > 0) return paged.notified.join(', ');
  return paged.heldBackBy.length > 0 ? `held back by ${paged.heldBackBy.join(', ')}` : 'nobody';
}

function resolved({ detectMs, resolveMs, staysBecause, ...outcome }: DrillOutcome): string {
  if (detectMs === null) return '–';
  if (staysBecause !== undefined) return 'keeps firing, as intended';
  return resolveMs === null ? 'still firing at the end' : withStretch(resolveMs, outcome);
}

function withStretch(ms: number, { stretch }: Pick<DrillOutcome, 'stretch'>): string {
  return `${formatDuration(ms)}${stretch === undefined ? '' : ' *'}`;
}
