/** The table of drills for the terminal: alert, fault, expectation, time to detect and time to resolve. */

import { formatDuration } from '../../model/duration.ts';
import type { Result } from '../../model/verdict.ts';
import { type Colors, columns } from '../cli/terminal.ts';
import type { DrillOutcome } from './outcome.ts';

const HEAD = ['alert', 'fault', 'expected', 'fired after', 'resolved after', 'without fault'];
const SYMBOL: Readonly<Record<Result, string>> = { pass: '✔', fail: '✘', inconclusive: '?' };

export function drillTable(outcomes: readonly DrillOutcome[], colors: Colors): string {
  const paints = { pass: colors.green, fail: colors.red, inconclusive: colors.yellow };
  const isPaged = outcomes.some(({ paged }) => paged !== undefined);
  const head = [...HEAD, ...(isPaged ? ['notified'] : []), 'result'];
  const rows = outcomes.map((outcome) => [
    outcome.alert,
    outcome.fault || '–',
    'firing',
    outcome.detectMs === null ? 'never' : withStretch(outcome.detectMs, outcome),
    resolved(outcome),
    outcome.healthy === null ? 'not run' : outcome.healthy === 'pass' ? 'silent' : outcome.healthy,
    ...(isPaged ? [notified(outcome)] : []),
    `${SYMBOL[outcome.result]} ${outcome.result}`,
  ]);
  const table = columns([head, ...rows], (cell, column, row) => {
    if (row === 0) return colors.dim(cell);
    return column === head.length - 1 ? paints[outcomes[row - 1]!.result](cell) : cell;
  });
  const notes = [
    ...outcomes.filter(({ result }) => result !== 'pass').map(({ alert, reason }) => `  ${alert}: ${reason}`),
    ...(outcomes.some(({ stretch }) => stretch !== undefined)
      ? ['  * simulated time: the scenario judges the run as if it had lasted longer (`stretch`)']
      : []),
  ];
  return [table, ...(notes.length > 0 ? ['', ...notes] : [])].join('\n');
}

function notified({ paged }: DrillOutcome): string {
  if (paged === undefined) return 'not tried';
  if (paged.notified.length > 0) return paged.notified.join(', ');
  return paged.heldBackBy.length > 0 ? `held back by ${paged.heldBackBy.join(', ')}` : 'nobody';
}

export function resolved({ detectMs, resolveMs, staysBecause, ...outcome }: DrillOutcome): string {
  if (detectMs === null) return '–';
  if (staysBecause !== undefined) return 'keeps firing, as intended';
  return resolveMs === null ? 'still firing at the end' : withStretch(resolveMs, outcome);
}

export function withStretch(ms: number, { stretch }: Pick<DrillOutcome, 'stretch'>): string {
  return `${formatDuration(ms)}${stretch === undefined ? '' : ' *'}`;
}
