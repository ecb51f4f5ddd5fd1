/** The page of `report A --against B`: tables of what differs, and the charts of both runs over each other. */

import { type Content, html } from '../../../basics/markup.ts';
import { formatInstant } from '../../model/format.ts';
import type { Result } from '../../model/verdict.ts';
import type { ComparedFigure, Comparison } from '../comparison.ts';
import { outcomeOf, type ReportInput } from '../input.ts';
import { hasData, type PanelData, type Panels, withoutEmptyPanels } from '../panels.ts';
import { renderDashboards, renderData } from './charts.ts';
import { type PageAssets, renderFrame, renderNavigation } from './frame.ts';
import { renderSentence } from './sentence.ts';
import { renderBadge, renderTable } from './table.ts';

export function renderComparison(comparison: Comparison, assets: PageAssets): string {
  const { a, b, setup, criteria, figures } = comparison;
  const panels = overlaid(a.panels, b.panels);
  const sections = [
    ['criteria', 'Criteria'],
    ['figures', 'Figures'],
    ['setup', 'Setup'],
    ...(panels?.dashboards.map(({ uid, title }) => [uid, title.replace(/^.*\/\s*/, '')] as const) ?? []),
  ] as const;
  return renderFrame(
    `${a.record.id} against ${b.record.id}`,
    html`<header class="runs"><h1>Two runs side by side</h1>${renderTable(
      ['', 'Verdict', 'Scenario', 'Started', 'Run'],
      [run('A', a), run('B', b)],
    )}</header>
${renderNavigation(sections)}
<main>
<section id="criteria"><h2>Criteria</h2>${renderTable(
      ['Alert', 'Expected', 'A', 'B', 'Why they differ'],
      criteria.map(({ alert, expected, worse, reason, ...results }) => [
        alert,
        expected,
        badge(results.a),
        badge(results.b),
        reason !== null && html`${worse}: ${renderSentence(reason)}`,
      ]),
    )}</section>
<section id="figures"><h2>Figures</h2>${renderTable(['Figure', 'A', 'B', 'From B to A'], figures.map(figure))}</section>
<section id="setup"><h2>What differs in the setup</h2>${
      setup.length === 0
        ? html`<p>Nothing: both ran the same scenario with the same versions.</p>`
        : renderTable(
            ['', 'A', 'B'],
            setup.map((row) => [row.name, row.a, row.b]),
          )
    }</section>
${panels && html`<p class="lead">Both runs are overlaid, aligned at the start of the load. Faults and alerts are shown for run A.</p>${renderDashboards(panels, { isOpen: true })}`}
</main>
${renderData({ ...a, panels })}`,
    assets,
  );
}

function run(name: string, { record }: ReportInput): Content[] {
  const { id, scenario, startedAt } = record;
  return [name, renderBadge(outcomeOf(record)), scenario.title, formatInstant(startedAt), html`<code>${id}</code>`];
}

function badge(result: Result | null): Content {
  return result === null ? 'not judged' : renderBadge(result);
}

function figure({ name, a, b, difference, trend }: ComparedFigure): Content[] {
  const told =
    trend === null
      ? difference
      : html`<span class="badge" data-outcome="${trend === 'better' ? 'pass' : 'fail'}">${difference}, ${trend}</span>`;
  return [name, a, b, told];
}

/** The number of rows drawn of each dashboard. The first rows show what clients see; all rows would make the page too long. */
const ROWS = 2;

function overlaid(a: Panels | null, b: Panels | null): Panels | null {
  if (a === null || b === null) return null;
  const longer = b.times.length * b.window.stepMs > a.times.length * a.window.stepMs ? b : a;
  const times = longer.times.map((time) => time - longer.window.from + a.window.from);
  const others = new Map(
    b.dashboards.flatMap(({ uid, rows }) =>
      rows.flatMap(({ panels }) => panels.map((panel) => [`${uid} ${panel.title}`, panel] as const)),
    ),
  );
  /** Resamples a run's values to the page's times, aligned at the start of the load. */
  const moved = ({ window }: Panels, values: readonly (number | null)[]) =>
    times.map((time) => values[Math.round((time - a.window.from) / window.stepMs)] ?? null);
  const both = (uid: string, panel: PanelData): PanelData => ({
    ...panel,
    stacked: false,
    series: [
      ...panel.series.map(({ name, values }) => ({ name: named(name, 'A'), values: moved(a, values) })),
      ...(others.get(`${uid} ${panel.title}`)?.series ?? [])
        .filter(({ name }) => !isObjective(name))
        .map(({ name, values }) => ({ name: named(name, 'B'), values: moved(b, values) })),
    ],
  });
  return {
    ...a,
    times,
    unsupported: [],
    dashboards: a.dashboards
      .map((dashboard) => ({
        ...dashboard,
        omitted: [],
        rows: dashboard.rows.slice(0, ROWS).map((row) => ({
          ...row,
          panels: row.panels
            .filter((panel) => panel.kind === 'timeseries' && hasData(panel))
            .map((panel) => both(dashboard.uid, panel)),
        })),
      }))
      .map(withoutEmptyPanels)
      .filter(({ rows }) => rows.length > 0),
  };
}

const isObjective = (name: string) => name.startsWith('objective');
const named = (name: string, run: string) => (isObjective(name) ? name : `${run}: ${name}`);
