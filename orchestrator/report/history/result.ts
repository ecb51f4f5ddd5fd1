/** The history of a project as a result: the trends of its scenarios, and a page of its runs and gates. Pure. */
import { counted, grouped } from '../../../basics/counted.ts';
import { formatInstant } from '../../model/format.ts';
import {
  type Block,
  badge,
  type Cell,
  OUTCOMES,
  type Piece,
  present,
  type ResultDocument,
  type Section,
} from '../../print/document.ts';
import type { Trend } from '../../print/trend.ts';
import { VERDICT_VERBS } from '../comparison_answer.ts';
import { countsText } from '../overview.ts';
import { commitText, type HistoryEntry } from './entry.ts';
import { ERRORS, figureText, MEMORY, P50, P95, THROUGHPUT, valueIn, valueText } from './noise.ts';

export interface History {
  /** The newest comes first. */
  readonly entries: readonly HistoryEntry[];
  /** The link to the report of each run or gate whose folder is still there, by its id. */
  readonly reports: ReadonlyMap<string, string>;
  /** Sentences on what is left out. */
  readonly notes: readonly string[];
}

/** What the reader has chosen. Each choice is a link, since the page may send no form. */
export interface HistoryView {
  readonly scenario?: string | undefined;
  /** The id of the run for which another one is being chosen. */
  readonly compare?: string | undefined;
  /** From 1. */
  readonly page?: string | undefined;
}

export const HISTORY_PAGE = 'history';
export const COMPARISON_PAGE = 'compare';

const ROWS_MAX = 50;
/** The first page draws this many runs of each scenario. The page of one scenario draws those of its table. */
const POINTS_MAX = 40;
const SCENARIOS_MAX = 12;

function link(text: string, page: string, query: object): Piece {
  const given = Object.entries(query).filter(([, value]) => value !== undefined);
  return { text, href: given.length === 0 ? page : `${page}?${new URLSearchParams(given)}` };
}

export function historyResult(history: History, view: HistoryView = {}): ResultDocument {
  const { entries, notes } = history;
  const { scenario } = view;
  const chosen = entries.filter((entry) => (scenario ?? entry.scenario) === entry.scenario);
  const runs = chosen.filter(({ kind }) => kind === 'run');
  const pages = Math.max(1, Math.ceil(chosen.length / ROWS_MAX));
  const page = Math.min(pages, Math.max(1, Number.parseInt(view.page ?? '', 10) || 1));
  const shown = chosen.slice((page - 1) * ROWS_MAX, page * ROWS_MAX);
  const picked = entries.find(({ id, kind }) => id === view.compare && kind === 'run');
  const turn = (text: string, to: number) =>
    to >= 1 && to <= pages && [link(text, HISTORY_PAGE, { ...view, page: String(to) }), ' '];
  const place = `${grouped((page - 1) * ROWS_MAX + 1)} to ${grouped((page - 1) * ROWS_MAX + shown.length)} of ${grouped(chosen.length)}. `;
  const pager: Block | false = pages > 1 && {
    kind: 'text',
    look: 'note',
    text: [place, ...present([turn('‹ newer', page - 1), turn('older ›', page + 1)]).flat()],
  };
  const drawn = scenario === undefined ? runs : shown.filter(({ kind }) => kind === 'run');
  const trends = picked === undefined ? trendSections(drawn, history, scenario !== undefined) : [];
  const skipped = chosen.filter(({ word }) => word !== undefined).length;
  const gates = chosen.length - runs.length - skipped;
  return {
    id: 'history',
    title: scenario ?? 'History',
    parents: scenario === undefined && picked === undefined ? [] : [link('History', HISTORY_PAGE, {})],
    headline: picked === undefined ? headlineOf(chosen) : `Choose the run to compare ${picked.id} with.`,
    facts: present([
      runs.length > 0 && `${counted(runs.length, 'run')}: ${countsText(runs.map(({ outcome }) => outcome))}`,
      gates > 0 &&
        `${counted(gates, 'gate')}: ${countsText(chosen.flatMap(({ kind, word, outcome }) => (kind === 'gate' && !word ? outcome : [])))}`,
      skipped > 0 && counted(skipped, 'skipped gate'),
      chosen.length > 0 && `since ${minuteOf(chosen.at(-1)!)} UTC`,
    ]),
    top: notes.map((text) => ({ kind: 'text', look: 'notice', text })),
    sections: [
      ...trends,
      {
        id: 'runs',
        title: 'Runs and gates',
        link: 'Runs and gates',
        isOpen: true,
        blocks: present([pager, table(shown, history, picked), pager]),
      },
    ],
  };
}

const minuteOf = ({ startedAt }: HistoryEntry) => formatInstant(startedAt).slice(0, 16);

function headlineOf([last]: readonly HistoryEntry[]): string {
  if (last === undefined) return 'There are no runs to show yet.';
  const verb = last.word === undefined ? VERDICT_VERBS[last.outcome] : `was ${last.word}`;
  const subject = last.kind === 'gate' ? 'The last gate' : `The last run, of ${last.scenario},`;
  return last.outcome === 'pass' ? `${subject} ${verb}.` : `${subject} ${verb}: ${last.headline}`;
}

const seriesOf = ({ system, scenario }: HistoryEntry) => `${system} ${scenario}`;

function table(shown: readonly HistoryEntry[], { entries, reports }: History, picked: HistoryEntry | undefined): Block {
  const comparing = (text: string, a: HistoryEntry, b: HistoryEntry) =>
    link(text, COMPARISON_PAGE, { a: a.id, b: b.id });
  const choices = (entry: HistoryEntry): Cell => {
    if (entry.kind === 'gate') return '';
    if (entry === picked) return { text: 'chosen', look: 'strong' };
    // The later run is A, so that the comparison reads from the past to the present.
    if (picked)
      return entry.id > picked.id ? comparing('with this', entry, picked) : comparing('with this', picked, entry);
    const before = entries.find(
      ({ id, kind, scenario, system }) =>
        kind === 'run' && id < entry.id && scenario === entry.scenario && system === entry.system,
    );
    const other = link('other…', HISTORY_PAGE, { compare: entry.id });
    return before === undefined ? other : [comparing('previous', entry, before), ' ', other];
  };
  const rows = shown.map((entry): Cell[] => {
    const { id, outcome, scenario, headline, served, kind } = entry;
    const name = link(scenario, HISTORY_PAGE, { scenario, compare: picked?.id });
    const figures = [
      ...[P50, P95, ERRORS, THROUGHPUT].map((each) => figureText(each, served)),
      figureText(MEMORY, entry),
    ];
    const isTold = outcome !== 'pass' || kind === 'gate' || entry.capacity !== undefined;
    return [
      [badge(outcome, entry.word), ' ', { text: minuteOf(entry), href: reports.get(id) }],
      { cell: name, more: isTold ? [{ kind: 'text', look: 'note', text: headline }] : [] },
      entry.commit === undefined ? '' : { text: commitText(entry), look: 'code' },
      ...figures.map((text) => (text === '–' ? '' : text)),
      choices(entry),
    ];
  });
  const columns = [
    'verdict, and start in UTC',
    'scenario',
    'commit',
    'p50',
    'p95',
    'errors',
    'throughput',
    'memory',
    'compare',
  ];
  const isPruned = shown.some(({ id }) => !reports.has(id));
  const caption = `The time links to the report.${isPruned ? ' A run without a link has only its figures left.' : ''}`;
  return { kind: 'group', look: 'plain', id: 'history-table', blocks: [{ kind: 'table', caption, columns, rows }] };
}

/** The scenario that ran last comes first. */
function trendSections(runs: readonly HistoryEntry[], { reports }: History, isOnly: boolean): Section[] {
  const scenarios = [...Map.groupBy(runs, seriesOf).values()];
  const [first, ...others] = scenarios.slice(0, SCENARIOS_MAX).map((all) => {
    const { scenario } = all[0]!;
    const drawn = (isOnly ? all : all.slice(0, POINTS_MAX)).toReversed();
    const trend = (title: string, unit: string, of: (entry: HistoryEntry) => number | undefined) =>
      trendBlock(title, unit, drawn, drawn.map(of), reports);
    const charts = present([
      trend('Capacity', THROUGHPUT.unit, (entry) => entry.capacity),
      ...[P50, P95].map((each) => trend(`Latency ${each.name}`, each.unit, (entry) => valueIn(each, entry.served))),
      ...[ERRORS, THROUGHPUT].map((each) => trend(each.name, each.unit, (entry) => valueIn(each, entry.served))),
      trend('Memory', MEMORY.unit, (entry) => valueIn(MEMORY, entry)),
    ]);
    const key = `${drawn.length < all.length ? `The last ${drawn.length} of ` : ''}${counted(all.length, 'run')}, a dot for each, in the order of time. A red dot failed, and a hollow one neither passed nor failed. A vertical line marks a new commit. `;
    return {
      title: scenario,
      blocks: [
        { kind: 'group', look: 'plain', blocks: charts },
        {
          kind: 'text',
          look: 'note',
          text: isOnly ? key : [key, link('Only this scenario', HISTORY_PAGE, { scenario })],
        },
      ] satisfies Block[],
    };
  });
  const undrawn = scenarios
    .slice(SCENARIOS_MAX)
    .flatMap(([run]) => [link(run!.scenario, HISTORY_PAGE, { scenario: run!.scenario }), ' ']);
  return present<Section>([
    first && { ...first, id: 'trends', link: 'Trends', isOpen: true },
    others.length > 0 && {
      id: 'other-trends',
      title: counted(scenarios.length - 1, 'other scenario'),
      gist: `by their last runs: ${countsText(scenarios.slice(1).map(([run]) => run!.outcome))}`,
      blocks: [
        ...others.map((each): Block => ({ ...each, kind: 'group', look: 'row', isOpen: true })),
        { kind: 'text', text: undrawn },
      ],
    },
  ]);
}

/** The axis begins at zero, so that noise looks as small as it is. Returns undefined if no run has a value. */
function trendBlock(
  title: string,
  unit: string,
  runs: readonly HistoryEntry[],
  values: readonly (number | undefined)[],
  reports: History['reports'],
): Trend | undefined {
  if (values.every((value) => value === undefined)) return undefined;
  const top = Math.max(...values.map((value) => value ?? 0));
  const xOf = (place: number) => (100 * (place + 0.5)) / runs.length;
  const end = (run: HistoryEntry) => [minuteOf(run), run.commit === undefined ? '' : commitText(run)] as const;
  const points = runs.flatMap((run, place) => {
    const value = values[place];
    const label = present([
      valueText(value, unit),
      `${minuteOf(run)} UTC`,
      run.commit && commitText(run),
      OUTCOMES[run.outcome].word.toLowerCase(),
    ]).join(' · ');
    return value === undefined
      ? []
      : { x: xOf(place), y: top === 0 ? 0 : (100 * value) / top, mark: run.outcome, label, href: reports.get(run.id) };
  });
  return {
    kind: 'trend',
    title,
    last: valueText(values.at(-1), unit),
    top: top === 0 ? '' : valueText(top, unit),
    points,
    commits: runs.flatMap((run, place) =>
      place > 0 && run.commit?.hash !== runs[place - 1]!.commit?.hash ? xOf(place - 0.5) : [],
    ),
    ends: runs.length === 1 ? [end(runs[0]!)] : [end(runs[0]!), end(runs.at(-1)!)],
  };
}
