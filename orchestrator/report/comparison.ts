/** Compares two runs by their small records: their setup, criteria and figures, in all and by route and member. Pure. */

import { formatValue } from '../model/format.ts';
import type { RunRecord } from '../model/record.ts';
import type { Result } from '../model/verdict.ts';
import { formatObjective } from './expectations.ts';
import { commitText, type HistoryEntry } from './history/entry.ts';
import {
  CPU,
  type Direction,
  ERRORS,
  figureText,
  MEMORY,
  P50,
  P95,
  P99,
  type Quantity,
  RECOVERY,
  THROUGHPUT,
  trendOf,
  valueIn,
  wasBusy,
  whenBusy,
} from './history/noise.ts';
import type { ReportInput } from './input.ts';
import { hasData, type PanelData } from './panels.ts';
import { type TileValue, tileObjective, tileText, tileValue } from './tiles.ts';

/** A fact with its value in each run. The value is `–` for a run that has none. */
export interface ComparedText {
  readonly name: string;
  readonly a: string;
  readonly b: string;
}

export interface ComparedCriterion {
  readonly alert: string;
  readonly expected: string;
  /** The result in each run. It is null if that run did not judge the criterion. */
  readonly a: Result | null;
  readonly b: Result | null;
  /**
   * The run that did worse; `reason` says why. Both are null if the results are equal, or if only one run judged the
   * criterion and it passed.
   */
  readonly worse: 'A' | 'B' | null;
  readonly reason: string | null;
}

export interface ComparedFigure extends ComparedText {
  /** The change from `b` to `a`. */
  readonly difference: string;
  /** Whether `a` is better or worse than `b`. Null within the usual difference between two runs. */
  readonly trend: 'better' | 'worse' | null;
  /** `a` divided by `b`; absent for a figure of a dashboard, and unless both are above 0. */
  readonly ratio?: number | undefined;
}

/** A route or a member. */
export interface ComparedPart {
  readonly name: string;
  readonly figures: readonly ComparedFigure[];
}

export interface ComparedRun {
  readonly entry: HistoryEntry;
  /** Absent if the run's folder was not read. */
  readonly input?: ReportInput | undefined;
}

export interface Comparison {
  readonly a: ComparedRun;
  readonly b: ComparedRun;
  /** The facts of the setup that differ. */
  readonly setup: readonly ComparedText[];
  /** Criteria with different results come first. */
  readonly criteria: readonly ComparedCriterion[];
  readonly main: readonly ComparedFigure[];
  readonly routes: readonly ComparedPart[];
  readonly members: readonly ComparedPart[];
  readonly recoveries: readonly ComparedFigure[];
  /** The numbers at the top of the dashboards. There are none if a run is pruned. */
  readonly tiles: readonly ComparedFigure[];
}

const NONE = '–';
/** The usual difference between the tiles of two runs, as a share of the earlier value. */
const USUAL_DIFFERENCE = 0.1;

/** Compares run `a` with the earlier run `b`. */
export function compareRuns(a: ComparedRun, b: ComparedRun): Comparison {
  const [one, other] = [a.entry, b.entry];
  const latencies = wasBusy(one) || wasBusy(other) ? [P50, P95, P99].map(whenBusy) : [P50, P95, P99];
  const main = [
    ...[...latencies, ERRORS, THROUGHPUT].map((each) => compareFigure(each, one.served, other.served)),
    compareFigure(MEMORY, one, other),
  ].filter(isKnown);
  const facts = (entry: HistoryEntry) => [['Commit', commitText(entry)] as const, ...entry.settings];
  return {
    a,
    b,
    setup: paired(facts(one), facts(other), ([name]) => name)
      .map(([name, first, second]) => ({ name, a: first?.[1] ?? NONE, b: second?.[1] ?? NONE }))
      .filter((row) => row.a !== row.b),
    criteria: compareCriteria(one, other),
    main,
    routes: compareParts(one.routes, other.routes, [...latencies.slice(0, 2), ERRORS, THROUGHPUT]),
    members: compareParts(one.members, other.members, [CPU, MEMORY]),
    recoveries: paired(one.recoveries, other.recoveries, ([name]) => name).map(([name, first, second]) => ({
      ...compareRecovery(first?.[1] ?? undefined, second?.[1] ?? undefined),
      name,
    })),
    tiles: a.input && b.input ? tileFigures(a.input, b.input, main) : [],
  };
}

export const isKnown = ({ a, b }: ComparedText) => a !== NONE || b !== NONE;

/** Returns each name of either list, with the item that has it in each. */
function paired<Item>(a: readonly Item[], b: readonly Item[], nameOf: (item: Item) => string) {
  const [ofA, ofB] = [a, b].map((items) => new Map(items.map((item) => [nameOf(item), item])));
  return [...new Set([...a, ...b].map(nameOf))].map((name) => [name, ofA!.get(name), ofB!.get(name)] as const);
}

function compareFigure<Of>(quantity: Quantity<Of>, a: Of | undefined, b: Of | undefined): ComparedFigure {
  const [one, other] = [valueIn(quantity, a), valueIn(quantity, b)];
  return {
    name: quantity.name,
    a: figureText(quantity, a),
    b: figureText(quantity, b),
    difference: differenceText(one, other, quantity.unit),
    trend: trendOf(quantity, a, b),
    ratio: one && other ? one / other : undefined,
  };
}

function compareRecovery(a: number | 'never' | undefined, b: number | 'never' | undefined): ComparedFigure {
  const [one, other] = [a, b].map((each) => (each === 'never' ? undefined : each));
  const figure = compareFigure(RECOVERY, one, other);
  if (a !== 'never' && b !== 'never') return figure;
  const trend = other !== undefined ? 'worse' : one !== undefined ? 'better' : null;
  return { ...figure, a: a === 'never' ? a : figure.a, b: b === 'never' ? b : figure.b, trend };
}

function compareParts<Part extends { readonly name: string }>(
  a: readonly Part[],
  b: readonly Part[],
  quantities: readonly Quantity<NoInfer<Part>>[],
): ComparedPart[] {
  return paired(a, b, ({ name }) => name).map(([name, one, other]) => ({
    name,
    figures: quantities.map((quantity) => compareFigure(quantity, one, other)),
  }));
}

const BADNESS: Readonly<Record<Result, number>> = { pass: 0, inconclusive: 1, fail: 2 };

function compareCriteria(a: HistoryEntry, b: HistoryEntry): ComparedCriterion[] {
  const rows = paired(a.criteria, b.criteria, ([alert, expected]) => `${alert} ${expected}`).map(
    ([, one, other]): ComparedCriterion => {
      const [alert, expected] = (one ?? other)!;
      const results = { a: one?.[2] ?? null, b: other?.[2] ?? null };
      const isWorse = BADNESS[results.a ?? 'pass'] >= BADNESS[results.b ?? 'pass'];
      const reason = results.a === results.b ? null : (isWorse ? one : other)?.[3] || null;
      return { alert, expected, ...results, worse: reason === null ? null : isWorse ? 'A' : 'B', reason };
    },
  );
  return [...rows.filter((row) => row.a !== row.b), ...rows.filter((row) => row.a === row.b)];
}

/** The main figures that measure what a tile of each unit does. */
const MAIN_BY_UNIT: Readonly<Record<string, readonly Quantity<never>[]>> = {
  s: [P50, P95, P99],
  ops: [THROUGHPUT],
  percentunit: [ERRORS],
};

/**
 * Compares the numbers at the top of each dashboard, except those that are 0 in both runs. The noise of a tile is unknown,
 * so it is marked only if it has crossed its limit, or if a main figure of its kind has moved the same way.
 */
function tileFigures(a: ReportInput, b: ReportInput, main: readonly ComparedFigure[]): ComparedFigure[] {
  // Objectives belong to the setup.
  const tilesOf = ({ panels }: ReportInput) =>
    (panels?.dashboards ?? [])
      .flatMap(({ rows }) => rows[0]?.panels ?? [])
      .filter((tile) => tile.kind === 'stat' && hasData(tile) && !tile.title.endsWith('objective'));
  return paired(tilesOf(a), tilesOf(b), ({ title }) => title).flatMap(([name, one, other]) => {
    const [first, second] = [one && tileValue(one), other && tileValue(other)];
    if (first?.value === 0 && second?.value === 0) return [];
    const { unit } = (one ?? other)!;
    const trend = first && second ? trendOfTile(first, second, unit) : null;
    const alike = main.filter((figure) => MAIN_BY_UNIT[unit]?.some((each) => each.name === figure.name));
    const isBacked = first?.state !== second?.state || alike.length === 0 || alike.some((each) => each.trend === trend);
    return {
      name: `${name}${objectiveText(one, a.record)}`,
      a: one ? tileText(one, a.record) : NONE,
      b: other ? tileText(other, b.record) : NONE,
      difference: differenceText(first?.value, second?.value, unit),
      trend: isBacked ? trend : null,
    };
  });
}

function objectiveText(tile: PanelData | undefined, record: RunRecord): string {
  const objective = tile && tileObjective(tile, record);
  return objective === undefined ? '' : ` (objective ${formatObjective(objective)})`;
}

function differenceText(a: number | null | undefined, b: number | null | undefined, unit: string): string {
  if (a == null || b == null) return NONE;
  if (a === b) return 'same';
  const distance = Math.abs(a - b);
  const relative = distance / Math.abs(b);
  const text =
    unit === 'percentunit'
      ? `${formatValue(distance * 100, 'none')} points`
      : b === 0 || unit === 'none'
        ? formatValue(distance, unit === '/s' ? 'ops' : unit)
        : formatValue(relative, 'percentunit', relative < 0.1 ? 1 : 0);
  return `${a > b ? '+' : '−'}${text}`;
}

/** A figure with thresholds is judged by them. Otherwise shorter times are better, and so are higher rates and shares. */
function trendOfTile(a: TileValue, b: TileValue, unit: string): Direction {
  if (a.value == null || b.value == null || a.value === b.value) return null;
  if (a.state !== b.state) return a.state === 'bad' ? 'worse' : b.state === 'bad' ? 'better' : null;
  if (a.state !== 'plain' || MAIN_BY_UNIT[unit] === undefined) return null;
  const isUsual = Math.abs(a.value - b.value) <= USUAL_DIFFERENCE * Math.abs(b.value);
  // A value of 0 means that nothing was measured.
  if (unit !== 'percentunit' && (isUsual || a.value === 0 || b.value === 0)) return null;
  return a.value < b.value === (unit === 's') ? 'better' : 'worse';
}
