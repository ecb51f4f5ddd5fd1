/** The parts of the page about the requests of a plain k6 script. */

import { counted } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import type { ReportInput } from '../input.ts';
import { outcomeOf } from '../input.ts';
import type { RequestChart } from '../requests/types.ts';
import { renderSection } from './section.ts';
import { renderTable } from './table.ts';

/** Renders the header's lines about the worst route and check. */
export function renderWorst({ requests }: ReportInput): Markup {
  return html`${requests?.worst.map(([label, text]) => html`<p class="worst"><a href="#requests">${label}</a> ${text}.</p>`)}`;
}

/** Renders the charts under the header. */
export function renderRequestCharts({ requests }: ReportInput): Markup | false {
  if (!requests?.charts.length) return false;
  return html`<section id="request-charts" aria-label="Rate, errors and latency">${requests.charts.map(renderChart)}</section>`;
}

function renderChart({ id, title, description, crossed, leftOut }: RequestChart): Markup {
  const flag = crossed > 0 && html`<span class="error">✘ ${counted(crossed, 'threshold')} crossed</span>`;
  const more = leftOut > 0 && html`<a href="#load">${counted(leftOut, 'threshold')} not drawn</a>`;
  return html`<figure class="panel">
<figcaption><b>${title}</b> ${flag} ${more}</figcaption>
<div class="chart" data-kind="timeseries" data-chart="${id}" role="img" aria-label="${description}"></div>
<div class="legend" data-legend="${id}"></div>
</figure>`;
}

export function renderRequestTables({ record, requests }: ReportInput): Markup | false {
  if (requests === undefined) return false;
  const tables = requests.tables.map(
    ({ title, columns, rows, notes }) =>
      html`${renderTable(columns, rows, title)}${notes.length > 0 && html`<p class="note">${notes.join(' ')}</p>`}`,
  );
  const gist = requests.tables.map(({ title }) => title).join(' · ');
  const isOpen = outcomeOf(record) !== 'pass' && requests.worst.length > 0;
  return renderSection({ id: 'requests', title: 'Requests', gist, isOpen }, tables);
}
