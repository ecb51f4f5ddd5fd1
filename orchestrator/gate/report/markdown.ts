/** Writes `report.md`, which is also the summary of a CI job and the comment on a pull request. */

import { asTable, asWritten } from '../../../basics/markdown_text.ts';
import type { GateRecord } from '../record.ts';
import { cumulativeDrift, type HistoryEntry } from '../regression/history.ts';
import { remarks, verdictText } from './sentences.ts';
import { resultTables } from './tables.ts';

/** The chart of `report.md` shows at most this many points. */
const CHART_POINTS_MAX = 60;

export function renderMarkdown(record: GateRecord, history: readonly HistoryEntry[]): string {
  const parts = record.systems.flatMap((result) => {
    const list = remarks(result).map(([label, text]) => `- ${label}: ${asWritten(text)}`);
    return [
      asWritten(verdictText(result, record)),
      ...resultTables(result).map((rows) => asTable(rows, 'right').join('\n')),
      ...(list.length === 0 ? [] : [list.join('\n')]),
      ...(result.figures.length === 0 ? [] : driftChart(result.system, history)),
    ];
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
