/** The result of `report A --against B`: tables of what differs, and the charts of both runs over each other. */
import { formatInstant } from '../model/format.ts';
import type { Result } from '../model/verdict.ts';
import { badge, type Cell, type ResultDocument, type Section } from '../print/document.ts';
import type { Comparison } from './comparison.ts';
import { outcomeOf, type ReportInput } from './input.ts';
import { hasData, type PanelData, type Panels, withoutEmptyPanels } from './panels.ts';
import { axisOf, dashboardSections } from './result/dashboards.ts';

export function comparisonResult({ a, b, setup, criteria, figures }: Comparison): ResultDocument {
  const panels = overlaid(a.panels, b.panels);
  const section = (id: string, title: string, columns: string[], rows: Cell[][]): Section => {
    return { id, title, link: title, isOpen: true, blocks: [{ kind: 'table', columns, rows }] };
  };
  const run = (name: string, { record }: ReportInput) => [
    name,
    badge(outcomeOf(record)),
    formatInstant(record.startedAt),
    record.id,
  ];
  const judged = (result: Result | null) => (result === null ? 'not judged' : badge(result));
  return {
    id: `${a.record.id} against ${b.record.id}`,
    title: a.record.scenario.title,
    headline: 'Two runs side by side',
    sections: [
      section('runs', 'Runs', ['run', 'verdict', 'started', 'id'], [run('A', a), run('B', b)]),
      section(
        'criteria',
        'Criteria',
        ['criterion', 'expected', 'A', 'B', 'why they differ'],
        criteria.map((row) => [
          row.alert,
          row.expected,
          judged(row.a),
          judged(row.b),
          row.reason === null ? '' : `${row.worse}: ${row.reason}`,
        ]),
      ),
      section(
        'figures',
        'Figures',
        ['figure', 'A', 'B', 'from B to A', ''],
        figures.map((row) => [
          row.name,
          row.a,
          row.b,
          row.difference,
          row.trend === null ? '' : badge(row.trend === 'better' ? 'pass' : 'fail', row.trend),
        ]),
      ),
      section(
        'setup',
        'Setup',
        ['setup', 'A', 'B'],
        setup.map((row) => [row.name, row.a, row.b]),
      ),
      ...dashboardSections(panels, { isOpen: true }),
    ],
    axis: axisOf({ ...a, panels }),
  };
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
