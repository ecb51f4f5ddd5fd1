/** The section that shows the figures of this run next to published ones. */

import { html, type Markup } from '../../../basics/markup.ts';
import { baselineCells, compareWithPublished } from '../baseline.ts';
import type { ReportInput } from '../input.ts';
import { renderSection } from './section.ts';
import { renderTable } from './table.ts';

/** Renders nothing if there are no figures to compare with. */
export function renderBaseline(input: ReportInput): Markup | false {
  const baseline = compareWithPublished(input);
  if (baseline === null) return false;
  const { title, lead, columns, rows } = baseline;
  return renderSection(
    { id: 'reference', title, gist: 'this run next to published figures' },
    html`<p class="lead">${lead}</p>${renderTable(columns, rows.map(baselineCells))}`,
  );
}
