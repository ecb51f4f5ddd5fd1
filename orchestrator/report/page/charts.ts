/** Renders the frames of the dashboards' panels, and their series as data for the page's script. */

import { counted } from '../../../basics/counted.ts';
import { html, json, type Markup } from '../../../basics/markup.ts';
import { injectionName } from '../../model/record.ts';
import { firingSpans, loadStart, runEnd } from '../input.ts';
import { type DashboardData, hasData, type PanelData, type Panels } from '../panels.ts';
import { criterionChartData } from './criterion_charts.ts';
import type { ChartData, PageData } from './data.ts';
import { renderTile } from './header.ts';
import type { PageInput } from './input.ts';
import { renderSection } from './section.ts';

/** Rounds to six digits, which is more than a chart can show and much shorter than Prometheus' values. */
function short(value: number | null): number | null {
  return value === null || !Number.isFinite(value) ? null : Number(value.toPrecision(6));
}

function shortened(chart: ChartData): ChartData {
  return { ...chart, series: chart.series.map((series) => ({ ...series, values: series.values.map(short) })) };
}

export function toChartData(panel: PanelData): ChartData {
  return shortened({
    kind: panel.kind === 'heatmap' ? 'heatmap' : 'timeseries',
    unit: panel.unit,
    stacked: panel.stacked,
    steps: panel.steps,
    decimals: panel.decimals,
    min: panel.min,
    max: panel.max,
    series: panel.series.map(({ name, values }) => ({ name, values })),
  });
}

/** Renders the frame of a chart. Its title and queries are readable without the script, and with a screen reader. */
export function renderChart(panel: PanelData, id: string): Markup {
  const errors = panel.errors.map((error) => html`<p class="error">${error}</p>`);
  const body =
    hasData(panel) &&
    html`<div class="chart" data-kind="${panel.kind}" data-chart="${id}"></div><div class="legend" data-legend="${id}"></div>`;
  return html`<figure class="panel"><figcaption><h4>${panel.title}</h4><p>${panel.description}</p></figcaption>${body}${errors}<details class="query"><summary>Query</summary>${panel.queries.map(
    (query) => html`<pre><code>${query}</code></pre>`,
  )}</details></figure>`;
}

export function movedChartId(fault: number, chart: number): string {
  return `moved.${fault}.${chart}`;
}

export interface DashboardOptions {
  /** Tiles that are shown elsewhere on the page. */
  readonly hoisted?: ReadonlySet<PanelData>;
  /** Whether the dashboards and their rows are open at first. */
  readonly isOpen?: boolean;
}

function renderDashboard(dashboard: DashboardData, index: number, { hoisted, isOpen }: DashboardOptions): Markup {
  const { omitted = [], notes = [] } = dashboard;
  const rows = dashboard.rows.map((row, rowIndex) => {
    const tiles = row.panels.filter((panel) => panel.kind === 'stat' && !hoisted?.has(panel));
    const charts = row.panels
      .map((panel, panelIndex) => ({ panel, id: `${index}.${rowIndex}.${panelIndex}` }))
      .filter(({ panel }) => panel.kind !== 'stat');
    const titles = [...tiles, ...charts.map(({ panel }) => panel)].map(({ title }) => title);
    if (titles.length === 0) return false;
    return html`<details class="row"${isOpen && html` open`}><summary><h3>${row.title}</h3> <span class="contents">${titles.join(' · ')}</span></summary>${tiles.length > 0 && html`<ul class="tiles">${tiles.map((tile) => renderTile(tile))}</ul>`}<div class="panels">${charts.map(
      ({ panel, id }) => renderChart(panel, id),
    )}</div></details>`;
  });
  const notDrawn =
    omitted.length > 0 &&
    html`<details class="omitted"><summary>${counted(omitted.length, 'panel')} not drawn, since there was no data or no change</summary><p>${omitted.join(', ')}.</p></details>`;
  const { uid: id, title, description } = dashboard;
  return renderSection(
    { id, title, gist: description || notes[0], isOpen },
    html`<p class="lead">${description}</p>${notes.length > 0 && html`<p class="lead">${notes.join(' ')}</p>`}${rows}${notDrawn}`,
  );
}

export function renderDashboards(panels: Panels, options: DashboardOptions): Markup {
  const missing =
    panels.unsupported.length > 0 &&
    renderSection(
      { id: 'not-drawn', title: 'Not drawn', gist: counted(panels.unsupported.length, 'panel') },
      html`<p>These panels can only be drawn by Grafana:</p><ul>${panels.unsupported.map((text) => html`<li>${text}</li>`)}</ul>`,
    );
  if (panels.dashboards.length === 0) return html`${missing}`;
  const unfold =
    !options.isOpen && html`<button type="button" id="unfold" aria-pressed="false">Show all charts</button>`;
  return html`<div class="key" id="charts" aria-label="Marks in the charts">${unfold}<span><i class="mark-fault"></i>fault active</span><span><i class="mark-phase"></i>phase begins</span><span><i class="mark-firing"></i>alert firing</span><span class="hint">Drag in a chart to zoom all of them, double-click to see everything again.</span></div>${panels.dashboards.map(
    (dashboard, index) => renderDashboard(dashboard, index, options),
  )}${missing}`;
}

/** Renders the data block that the page's script reads. */
export function renderData(input: PageInput): Markup {
  const { record, panels } = input;
  if (panels === null) return html``;
  const end = runEnd(record);
  const charts = panels.dashboards.flatMap((dashboard, d) =>
    dashboard.rows.flatMap((row, r) =>
      row.panels.flatMap((panel, p) =>
        panel.kind === 'stat' || !hasData(panel) ? [] : [[`${d}.${r}.${p}`, toChartData(panel)] as const],
      ),
    ),
  );
  const ofCriteria = criterionChartData(input).map(([id, chart]) => [id, shortened(chart)] as const);
  const ofRequests = (input.requests?.charts ?? []).map(({ id, data }) => [id, shortened(data)] as const);
  const seconds = (time: number) => time / 1000;
  const ofFaults = (input.review?.faults ?? []).flatMap(({ charts: moved, times }, fault) =>
    moved.map(
      (chart, place) => [movedChartId(fault, place), { ...toChartData(chart), times: times.map(seconds) }] as const,
    ),
  );
  const data: PageData = {
    origin: seconds(loadStart(record)),
    times: panels.times.map(seconds),
    faults: record.faults.flatMap((fault) =>
      fault.injectedAt === undefined
        ? []
        : [{ name: injectionName(fault), from: seconds(fault.injectedAt), to: seconds(fault.healedAt ?? end) }],
    ),
    phases: record.phases.map((phase) => ({
      name: phase.name,
      from: seconds(phase.from),
      to: seconds(phase.to ?? end),
    })),
    firing: firingSpans(input).map(({ alert, from, to }) => ({ name: alert, from: seconds(from), to: seconds(to) })),
    charts: Object.fromEntries([...charts, ...ofCriteria, ...ofRequests, ...ofFaults]),
  };
  return html`<script type="application/json" id="data">${json(data)}</script>`;
}
