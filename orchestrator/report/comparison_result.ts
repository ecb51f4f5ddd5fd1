/** The result of a comparison: its answer, tables of what differs, and the charts of both runs over each other. */
import { counted } from '../../basics/counted.ts';
import { formatInstant } from '../model/format.ts';
import type { Result } from '../model/verdict.ts';
import {
  type Block,
  badge,
  type Cell,
  PAGE,
  type Piece,
  present,
  type ResultDocument,
  type Section,
  type Table,
  TERMINAL,
} from '../print/document.ts';
import { type ComparedFigure, type ComparedPart, type ComparedRun, type Comparison, isKnown } from './comparison.ts';
import { answerOf } from './comparison_answer.ts';
import { commitText } from './history/entry.ts';
import { hasData, type PanelData, type Panels, withoutEmptyPanels } from './panels.ts';
import { axisOf, dashboardSections } from './result/dashboards.ts';

const ROUTES_NOTE = 'The percentiles of a route may be off by 9 %, since they come from a histogram.';

/** @param reports the links to the reports of the runs, by their ids */
export function comparisonResult(
  comparison: Comparison,
  reports: ReadonlyMap<string, string> = new Map(),
): ResultDocument {
  const { a, b, setup, criteria, main, routes, members, recoveries, tiles } = comparison;
  const panels = overlaid(a.input?.panels ?? null, b.input?.panels ?? null);
  const run = (name: string, { entry }: ComparedRun): Cell[] => [
    name,
    badge(entry.outcome),
    formatInstant(entry.startedAt),
    commitText(entry),
    { text: entry.id, href: reports.get(entry.id) },
  ];
  const judged = (result: Result | null) => (result === null ? 'not judged' : badge(result));
  const criteriaTable = (rows: typeof criteria): Table => ({
    kind: 'table',
    look: 'criteria',
    columns: ['criterion', 'expected', 'B', 'A', 'why they differ'],
    rows: rows.map((row) => [
      row.alert,
      row.expected,
      judged(row.b),
      judged(row.a),
      row.reason === null ? '' : `${row.worse}: ${row.reason}`,
    ]),
  });
  const different = criteria.filter((row) => row.a !== row.b);
  const settings = setup.filter(({ name }) => name !== 'Commit');
  const isNews = settings.some(({ name }) => name !== 'Seed');
  const key = 'Figures go from B to A. Only a difference beyond the noise of two runs is marked.';
  return {
    ...answerOf(comparison),
    id: `${a.entry.id} against ${b.entry.id}`,
    title: [...new Set([a.entry.scenario, b.entry.scenario])].join(' against '),
    top: [
      { kind: 'table', columns: ['run', 'verdict', 'started', 'commit', 'id'], rows: [run('A', a), run('B', b)] },
      { kind: 'figures', formats: PAGE, figures: main.map(tile) },
      { ...figuresTable(main), formats: TERMINAL },
      { kind: 'text', look: 'note', text: key },
    ],
    sections: present<Section>([
      section('routes', 'Routes', partsTable('route', routes), ROUTES_NOTE),
      section('members', 'Members', partsTable('member', members)),
      section('recoveries', 'Recoveries', figuresTable(recoveries.filter(isKnown))),
      section('criteria', 'Criteria that differ', criteriaTable(different)),
      isNews &&
        section('setup', 'Settings that differ', {
          kind: 'table',
          columns: ['setting', 'B', 'A'],
          rows: settings.map((row) => [row.name, row.b, row.a]),
        }),
      folded(section('same', 'Criteria with the same result', criteriaTable(criteria.slice(different.length)))),
      folded(section('figures', 'Figures of the dashboards', figuresTable(tiles))),
      ...dashboardSections(panels, { isOpen: true }),
    ]),
    axis: panels === null ? undefined : axisOf({ ...a.input!, panels }),
  };
}

function section(id: string, title: string, table: Table, note?: string): Section | undefined {
  const { length } = table.rows;
  const blocks: Block[] = note === undefined ? [table] : [table, { kind: 'text', look: 'note', text: note }];
  return length === 0
    ? undefined
    : { id, title, link: title.split(' ')[0], gist: counted(length, 'row'), isOpen: true, blocks };
}

function folded(open: Section | undefined): Section | undefined {
  return open && { ...open, link: undefined, isOpen: false, formats: PAGE };
}

const markOf = ({ trend }: ComparedFigure) => (trend === null ? undefined : trend === 'better' ? 'pass' : 'fail');
const fromTo = ({ a, b }: ComparedFigure) => `${b} → ${a}`;

function tile(figure: ComparedFigure) {
  const { name, difference, trend } = figure;
  return {
    name,
    value: figure.a,
    note: `in A, from ${figure.b.replaceAll(' ', '\u00a0')}`,
    mark: markOf(figure),
    flag: trend === null ? undefined : `${difference}, ${trend}`,
  } as const;
}

function figuresTable(figures: readonly ComparedFigure[]): Table {
  const rows = figures.map((each) => [
    each.name,
    each.b,
    each.a,
    each.difference,
    each.trend === null ? '' : badge(markOf(each)!, each.trend),
  ]);
  return { kind: 'table', columns: ['figure', 'B', 'A', 'change', ''], rows };
}

/** The parts with a difference come first. */
function partsTable(noun: string, parts: readonly ComparedPart[]): Table {
  const cell = (figure: ComparedFigure): Piece => {
    const mark = markOf(figure);
    return { text: mark === undefined ? fromTo(figure) : `${fromTo(figure)} ${badge(mark, '').text}`, mark };
  };
  const marks = ({ figures }: ComparedPart) => figures.filter(({ trend }) => trend !== null).length;
  const rows = parts
    .toSorted((one, other) => marks(other) - marks(one))
    .map(({ name, figures }) => [name, ...figures.map(cell)]);
  const names = parts[0]?.figures.map(({ name }) => (name === 'CPU' ? name : name.toLowerCase())) ?? [];
  return { kind: 'table', columns: [noun, ...names], rows };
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
