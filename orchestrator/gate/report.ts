/** Puts a gate's result into words, for the terminal and for `report.md`. */

import { asWritten } from '../../basics/markdown_text.ts';
import { formatValue } from '../model/format.ts';
import type { Figure, GateRecord, SystemResult, Trials } from './record.ts';
import { cumulativeDrift, type HistoryEntry } from './regression/history.ts';
import { FIGURE_NAMES, isJudged, percent } from './regression/outcome.ts';
import { commonFigures } from './regression/statistics.ts';

/** The chart of `report.md` shows at most this many points. */
const CHART_POINTS_MAX = 60;

const signed = (ratio: number) => `${ratio >= 0 ? '+' : ''}${percent(ratio)}`;
const valueText = (figure: Figure, value: number) =>
  figure === 'throughput' ? `${Math.round(value)}/s` : formatValue(value, 's');

/** Returns the progress line for the latest pair. */
export function pairText(trials: Trials): string {
  const sides = trials.isPaired ? [trials.base, trials.head] : [trials.head];
  const figures = commonFigures(trials)
    .filter(isJudged)
    .map((figure) => `${figure} ${sides.map((side) => valueText(figure, side.at(-1)![figure]!)).join(' → ')}`);
  return `${trials.isPaired ? 'pair' : 'trial'} ${trials.head.length}: ${figures.join(', ')}`;
}

/** Returns the rows of a system's table, with a header row. There are none if nothing was measured. */
export function resultTable({ system, figures }: SystemResult): string[][] {
  const rows = figures.map(({ figure, base, head, change, lower, upper }) => [
    `${FIGURE_NAMES[figure]}${isJudged(figure) ? '' : ' (not judged)'}`,
    valueText(figure, base),
    valueText(figure, head),
    signed(change),
    `${signed(lower)} to ${signed(upper)}`,
  ]);
  return rows.length === 0 ? [] : [[system, 'base', 'head', 'worse by', '95% bounds'], ...rows];
}

const WORDS = {
  pass: '✔ PASS',
  fail: '✘ FAIL',
  inconclusive: '? INCONCLUSIVE',
  skipped: '– SKIPPED',
  error: '✘ COULD NOT RUN',
};

export function verdictText({ system, result, reason }: SystemResult, { expected }: GateRecord): string {
  return result === 'fail' && expected !== undefined
    ? `! EXPECTED  ${system}: ${reason}; announced by ${expected}`
    : `${WORDS[result]}  ${system}: ${reason}`;
}

export function renderMarkdown(record: GateRecord, history: readonly HistoryEntry[]): string {
  const parts = record.systems.flatMap((result) => {
    const rows = resultTable(result).map((cells) => `| ${cells.join(' | ')} |`);
    const table =
      rows.length === 0
        ? []
        : [rows.toSpliced(1, 0, '|---|--:|--:|--:|--:|').join('\n'), ...driftChart(result.system, history)];
    return [asWritten(verdictText(result, record)), ...table];
  });
  return `${[`### Performance of ${asWritten(record.sides.head.name)} against ${asWritten(record.sides.base.name)}`, ...parts].join('\n\n')}\n`;
}

/** Draws the drift on the main branch in Mermaid, which GitHub and GitLab render. */
function driftChart(system: string, history: readonly HistoryEntry[]): string[] {
  const points = [0, ...cumulativeDrift(history, system, 'cpu').map(({ drift }) => (100 * drift).toFixed(1))].slice(
    -CHART_POINTS_MAX,
  );
  if (points.length < 3) return [];
  const lines = [
    'xychart-beta',
    `title "${system} on the main branch"`,
    'y-axis "More CPU time per operation, %"',
    `line [${points.join(', ')}]`,
  ];
  return [['```mermaid', ...lines, '```'].join('\n')];
}
