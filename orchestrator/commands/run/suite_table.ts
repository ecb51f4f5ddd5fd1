/**
 * Summarizes several runs: one line for each, then the reasons of those that did not pass. Failures come last, where a
 * log ends.
 */
import { counted } from '../../../basics/counted.ts';
import { formatValue } from '../../model/format.ts';
import { repeatCommand } from '../../model/repetition.ts';
import { explainOutcome, OUTCOMES, type Outcome, outcomeOf } from '../../report/index.ts';
import { type Place, programName, withProgramNames } from '../cli/context.ts';
import { columns, resultPaints } from '../cli/terminal.ts';
import { type EndedRun, indented, type Page } from './ending.ts';
import { availabilityText, throughputText } from './figure_lines.ts';

const HEAD = ['result', 'scenario', 'served', 'p50', 'p95', 'availability'];
const NOT_PASSED: readonly Outcome[] = ['inconclusive', 'none', 'fail'];

export function suiteTable(place: Place, runs: readonly EndedRun[], { width, colors }: Page): string {
  const paints = { ...resultPaints(colors), none: colors.red };
  const table = columns([HEAD, ...runs.map(row)], (cell, column, line) => {
    if (line === 0) return colors.dim(cell);
    return column === 0 ? paints[outcomeOf(runs[line - 1]!.record)](cell) : cell;
  });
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
