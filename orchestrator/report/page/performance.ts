import { html, type Markup } from '../../../basics/markup.ts';
import type { ReportInput } from '../input.ts';
import { PERFORMANCE_COLUMNS, performanceRow } from '../performance.ts';
import { renderTable } from './table.ts';

export function renderPerformance({ performance }: ReportInput): Markup | false {
  if (!performance) return false;
  return html`<section id="performance"><h2>Throughput and latency</h2><p class="lead">${performance.sentence}</p>${renderTable(PERFORMANCE_COLUMNS, performance.periods.map(performanceRow))}</section>`;
}
