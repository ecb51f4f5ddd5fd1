import { html, type Markup } from '../../../basics/markup.ts';
import type { ReportInput } from '../input.ts';
import { PERFORMANCE_COLUMNS, performanceRow } from '../performance.ts';
import { isRising } from '../periods.ts';
import { renderSection } from './section.ts';
import { renderTable } from './table.ts';

export function renderPerformance({ record, performance }: ReportInput): Markup | false {
  if (!performance) return false;
  const { sentence, periods } = performance;
  // A rising load is run for this table.
  const isOpen = isRising(record);
  return renderSection(
    {
      id: 'performance',
      title: 'Throughput and latency',
      gist: periods.length > 1 ? 'in each part of the run' : '',
      isOpen,
    },
    html`<p class="lead">${sentence}</p>${renderTable(PERFORMANCE_COLUMNS, periods.map(performanceRow))}`,
  );
}
