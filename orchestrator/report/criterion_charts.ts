/** Queries the series behind each criterion that was not met: the values that its rule compares, and their limits. */

import { join } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { type Condition, conditionsOf } from '../inputs/rules/conditions.ts';
import { readConfiguredRules } from '../inputs/rules/configuration.ts';
import { forRangeQuery, readExpression } from '../inputs/rules/expression.ts';
import { dependencies, type RecordingRule, type RuleSet } from '../inputs/rules/rule_set.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { type MatrixSeries, PromApi } from '../programs/prometheus/api.ts';
import { keyOf, labelsAgree, piecesOf } from '../programs/prometheus/pieces.ts';
import { judgedExpression, mapRules, materialise } from '../verdict/index.ts';
import { reportWindow } from './input.ts';
import type { QueryWindow } from './interpolate.ts';
import { gridTimes, promGrid, type RangeQueries, windowOf } from './panels.ts';

/** The most lines in one chart. */
const LINES_MAX = 8;

export interface LabelledSeries {
  readonly labels: Readonly<Record<string, string>>;
  /** One value for each of the chart's times, or null where there is no sample. */
  readonly values: readonly (number | null)[];
}

export interface ConditionChart extends Condition {
  /** The times of the points, in epoch milliseconds. */
  readonly times: readonly number[];
  /** The series that are drawn, worst first. */
  readonly lines: readonly LabelledSeries[];
  readonly limits: readonly LabelledSeries[];
  /** The number of series that are not among `lines`. */
  readonly omitted: number;
  /** Whether the worst of its values is the lowest, as with `< 0.9` and `up == 0`. */
  readonly isLowBad: boolean;
}

/** The charts of a criterion, or why it has none. */
export type CriterionCharts = readonly ConditionChart[] | { readonly because: string };

/** Returns the charts of each criterion of the record that was not met. It never rejects. */
export async function collectCriterionCharts(
  api: RangeQueries,
  record: RunRecord,
  runDirectory: string,
  onProgress?: (what: string) => void,
): Promise<ReadonlyMap<CriterionResult, CriterionCharts>> {
  const criteria = record.verdict?.criteria.filter(({ result, expr }) => result !== 'pass' && expr !== '') ?? [];
  if (criteria.length === 0) return new Map();
  const configFile = join(runDirectory, RUN_FILES.prometheus, 'prometheus.yml');
  const stored = await readConfiguredRules(configFile).catch(() => undefined);
  const queries = new RuleQueries(api, record, stored?.rules);
  const draw = (criterion: CriterionResult) =>
    queries.queryCharts(criterion).catch((error) => ({ because: messageOf(error) }));
  // One at a time, since a chart may read what the one before it has computed.
  const charts = await mapRules('drawing the charts of criteria', criteria, onProgress, draw, 1);
  return new Map(criteria.map((criterion, i) => [criterion, charts[i]!]));
}

/** The times of a chart, and the interval at which its rule was evaluated. */
interface ChartWindow extends QueryWindow {
  readonly intervalMs: number;
}

class RuleQueries {
  readonly #api: RangeQueries;
  readonly #record: RunRecord;
  readonly #rules: RuleSet | undefined;
  readonly #computed = new Set<RecordingRule>();

  constructor(api: RangeQueries, record: RunRecord, rules: RuleSet | undefined) {
    this.#api = api;
    this.#record = record;
    this.#rules = rules;
  }

  async queryCharts(criterion: CriterionResult): Promise<CriterionCharts> {
    const rule = this.#rules?.alerts.get(criterion.alert)?.find(({ expression }) => expression.text === criterion.expr);
    if (criterion.stretched === undefined && (criterion.stretch ?? 1) !== 1)
      return {
        because: `the rule was judged with time × ${criterion.stretch}, but the stored series are in real time`,
      };
    const computed = this.#computedRules(criterion);
    if (rule !== undefined && computed !== undefined) await this.#compute(dependencies(rule, computed), computed);
    const window = this.#windowOf(criterion, (criterion.stretched === undefined && rule?.group.intervalMs) || 1000);
    const conditions = conditionsOf(readExpression(criterion.expr));
    const charts = await Promise.all(conditions.map((condition) => this.#queryChart(condition, window, computed)));
    // An alternative without a value is about something else than the finding, such as memory where descriptors run out.
    const drawn = charts.filter(({ lines }) => lines.length > 0);
    if (drawn.length === 0 || charts.slice(1).some(({ joined }) => joined !== 'or')) return charts;
    return drawn.with(0, { ...drawn[0]!, joined: undefined });
  }

  /** The rules whose recordings a chart has to compute; undefined if a Prometheus recorded them during the run. */
  #computedRules({ stretched }: CriterionResult): RuleSet | undefined {
    const { simulated, observed } = this.#record;
    return simulated === undefined && observed === undefined && stretched === undefined ? undefined : this.#rules;
  }

  async #compute(recordings: readonly RecordingRule[], rules: RuleSet): Promise<void> {
    if (!(this.#api instanceof PromApi)) return;
    const from = this.#record.observed?.dataFrom ?? this.#record.startedAt;
    for (const rule of recordings.filter((each) => !this.#computed.has(each))) {
      const stepMs = rule.group.intervalMs;
      const grid = { fromMs: Math.ceil(from / stepMs) * stepMs, toMs: reportWindow(this.#record).to, stepMs };
      await materialise(rule, rules, grid, this.#api);
      this.#computed.add(rule);
    }
  }

  /** The times are those of the rule's evaluations, so that the chart has the values that the reason names. */
  #windowOf({ firing, pending }: CriterionResult, intervalMs: number): ChartWindow {
    const { from, to } = reportWindow(this.#record);
    const evaluatedAt = (firing[0] ?? pending[0])?.from ?? from;
    const first = evaluatedAt - Math.floor((evaluatedAt - from) / intervalMs) * intervalMs;
    return { ...windowOf(first, to, intervalMs), intervalMs };
  }

  async #queryChart(condition: Condition, window: ChartWindow, computed: RuleSet | undefined): Promise<ConditionChart> {
    const { value, comparison } = condition;
    const badness = badnessFunction(condition);
    const [found, limits] = await Promise.all([
      this.#series(value, window, badness, computed),
      comparison === undefined ? [] : this.#series(comparison.limit, window, badness, computed),
    ]);
    // Until a checker has its result, its rule has a placeholder, which is no measurement.
    const isChecker = value.includes('gameday_checker_pending') && found.some(({ labels }) => !('checker' in labels));
    const lines = isChecker ? found.filter(({ labels }) => !('checker' in labels)) : found;
    const severity = ({ values }: LabelledSeries) => Math.max(...values.filter((each) => each !== null).map(badness));
    const worst = lines
      .map((line) => ({ line, severity: severity(line) }))
      .sort((a, b) => b.severity - a.severity)
      .slice(0, LINES_MAX)
      .map(({ line }) => line);
    // If there are several limits, such as one for each node, keep only those of the drawn lines.
    const fitting =
      limits.length <= 1
        ? limits
        : limits.filter((limit) => worst.some((line) => labelsAgree(line.labels, limit.labels)));
    const omitted = lines.length - worst.length;
    const values = worst.flatMap((line) => line.values.filter((each) => each !== null));
    const isLowBad =
      comparison?.operator.startsWith('<') || badness(Math.min(...values)) > badness(Math.max(...values));
    const times = gridTimes(window);
    return { ...condition, times, lines: worst, limits: fitting.slice(0, LINES_MAX), omitted, isLowBad };
  }

  async #series(
    expr: string,
    window: ChartWindow,
    badness: Badness,
    computed: RuleSet | undefined,
  ): Promise<LabelledSeries[]> {
    const expression = readExpression(expr);
    const query =
      computed !== undefined
        ? judgedExpression(expression, computed)
        : forRangeQuery(expression, { rename: () => null, subqueryStepMs: this.#rules?.evaluationIntervalMs ?? 1000 });
    const points = gridTimes(window).length;
    const lines = new Map<string, Pick<LabelledSeries, 'labels'> & { readonly values: (number | null)[] }>();
    for (const piece of piecesOf({ ...promGrid(window), stepMs: window.intervalMs })) {
      for (const matrix of await this.#api.queryRange(query, piece)) {
        const key = keyOf(matrix.labels);
        if (!lines.has(key)) lines.set(key, { labels: matrix.labels, values: new Array(points).fill(null) });
        keepWorst(lines.get(key)!.values, matrix, window, badness);
      }
    }
    return [...lines.values()].filter(({ values }) => values.some((value) => value !== null));
  }
}

/** Orders the values of a condition: the higher its result, the closer a value is to making the condition hold. */
type Badness = (value: number) => number;

function badnessFunction({ comparison }: Condition): Badness {
  const limit = Number(comparison?.limit);
  if (comparison?.operator === '==' && !Number.isNaN(limit)) return (value) => -Math.abs(value - limit);
  if (comparison?.operator === '!=' && !Number.isNaN(limit)) return (value) => Math.abs(value - limit);
  return comparison?.operator.startsWith('<') ? (value) => -value : (value) => value;
}

/** Keeps the worst value of each step, so that the chart of a long run has every peak. */
function keepWorst(
  worst: (number | null)[],
  matrix: MatrixSeries,
  { from, stepMs }: QueryWindow,
  badness: Badness,
): void {
  for (const [time, value] of matrix.points) {
    const step = Math.round((time - from) / stepMs);
    const known = worst[step];
    if (known === undefined || Number.isNaN(value)) continue;
    if (known === null || badness(value) > badness(known)) worst[step] = value;
  }
}
