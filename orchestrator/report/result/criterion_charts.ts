/** The charts beside a criterion that was not met. */

import type { Condition, Operator } from '../../inputs/rules/conditions.ts';
import { placesOfLabels, ruleUnit } from '../../inputs/rules/text.ts';
import { type Unit, unitOf } from '../../inputs/rules/unit.ts';
import { formatValue } from '../../model/format.ts';
import { memberLabels } from '../../model/members.ts';
import { union } from '../../model/spans.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { type Block, present } from '../../print/document.ts';
import type { ChartData } from '../../print/page/data.ts';
import type { ConditionChart, LabelledSeries } from '../criterion_charts.ts';
import type { PageInput } from './input.ts';

/** The height of a chart in CSS pixels. */
const HEIGHT = 150;

const RELATIONS: Readonly<Record<Operator, string>> = {
  '>': 'above',
  '>=': 'at or above',
  '<': 'below',
  '<=': 'at or below',
  '==': 'equal to',
  '!=': 'different from',
};

const CHART_UNITS: Readonly<Record<Unit, string>> = {
  seconds: 's',
  ratio: 'percentunit',
  bytes: 'bytes',
  per_second: 'ops',
  bytes_per_second: 'Bps',
};

const OPENINGS = { and: 'And while', or: 'Or while', unless: 'Unless' } as const;

/**
 * Returns the unit of a condition's values. The rule's annotations describe only the first condition, whose values
 * become `$value`.
 */
function chartUnit({ annotations, expr }: CriterionResult, { joined, value, comparison }: Condition): string {
  const stated = joined === undefined ? ruleUnit(annotations, expr) : null;
  const unit = stated ?? unitOf(value) ?? (comparison && unitOf(comparison.limit));
  return unit ? CHART_UNITS[unit] : 'short';
}

/** Says when the condition holds, such as `It alerts while this is above 250 ms`. */
function captionText(criterion: CriterionResult, chart: ConditionChart): string {
  const opening = chart.joined === undefined ? 'It alerts while' : OPENINGS[chart.joined];
  if (chart.comparison === undefined) return `${opening} this has a value`;
  return `${opening} this is ${RELATIONS[chart.comparison.operator]} ${limitText(criterion, chart)}`;
}

/**
 * Describes the limit. If it changed during the run, as with a fault's own objective, this is its value when the alert
 * began to fire.
 */
function limitText(criterion: CriterionResult, chart: ConditionChart): string {
  const unit = chartUnit(criterion, chart);
  const limits = [...new Set(chart.limits.flatMap(({ values }) => values.filter((value) => value !== null)))];
  if (limits.length === 1) return formatValue(limits[0], unit);
  const firedAt = criterion.firing[0]?.from ?? Number.POSITIVE_INFINITY;
  const then = chart.limits.length === 1 ? chart.limits[0]!.values[chart.times.indexOf(firedAt)] : undefined;
  return typeof then === 'number' ? `the limit (${formatValue(then, unit)} when it fired)` : 'the limit';
}

export function criterionCharts({ record, criterionCharts: all }: PageInput, criterion: CriterionResult): Block[] {
  const charts = all?.get(criterion);
  const note = (text: string): Block => ({ kind: 'text', look: 'note', text });
  if (charts === undefined) return [];
  if ('because' in charts) return [note(`No chart: ${charts.because}.`)];
  return present<Block>([
    ...charts.map((chart, place): Block => {
      const { lines, omitted, value } = chart;
      return {
        kind: 'chart',
        id: `criterion.${record.verdict?.criteria.indexOf(criterion)}.${place}`,
        title: [`${captionText(criterion, chart)}: `, { text: value, look: 'code' }],
        data: lines.length === 0 ? undefined : toChartData(criterion, chart, memberLabels(record)),
        blocks: present([
          lines.length === 0 && note('It had no value in this run.'),
          omitted > 0 && note(`The worst ${lines.length} of ${lines.length + omitted} series.`),
        ]),
      };
    }),
    criterion.provenBy && note('The checker runs after the load. The red strip shows when the violations happened.'),
    criterion.stretch !== undefined &&
      note(
        'The chart shows the measured values. The rule needs more time than the run lasted, so the verdict extrapolates them.',
      ),
  ]);
}

function seriesName({ labels: { __name__: _, ...labels } }: LabelledSeries, names: readonly string[]): string {
  // The address of a node is in the reason; a legend has no room for it.
  const { instance: __, ...short } = labels;
  return placesOfLabels(['node' in labels ? short : labels], names);
}

/** Returns the top of the axis if the limit was far above the values for a while, since it would flatten their line. */
function axisTop({ firing }: CriterionResult, { lines, limits, joined }: ConditionChart): number | undefined {
  const highest = (all: readonly LabelledSeries[]) =>
    Math.max(...all.flatMap(({ values }) => values.filter((value) => value !== null)));
  const isCrossed = firing.length > 0 && joined === undefined;
  return isCrossed && highest(lines) > 0 && highest(limits) > 2 * highest(lines) ? highest(lines) : undefined;
}

function toChartData(criterion: CriterionResult, chart: ConditionChart, names: readonly string[]): ChartData {
  const { lines, limits, times, isLowBad } = chart;
  const values = [...lines, ...limits].flatMap((series) => series.values.filter((value) => value !== null));
  const unit = chartUnit(criterion, chart);
  // Sort by name, so that a node has the same colour in every chart.
  const named = lines
    .map((line) => ({ name: seriesName(line, names) || 'value', values: line.values }))
    .sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));
  const spans =
    criterion.provenBy === undefined ? union(criterion.firing) : (criterion.provenBy.moments ?? [criterion.provenBy]);
  return {
    kind: 'timeseries',
    unit,
    stacked: false,
    steps: values.every(Number.isInteger),
    height: HEIGHT,
    // A share near 100 % would be a flat line on an axis from zero.
    min: values.some((value) => value < 0) || (isLowBad && unit === 'percentunit') ? undefined : 0,
    max: isLowBad ? undefined : axisTop(criterion, chart),
    extreme: isLowBad ? 'min' : 'max',
    times: times.map((time) => time / 1000),
    firing: spans.map(({ from, to }) => ({ name: criterion.alert, from: from / 1000, to: to / 1000 })),
    series: [
      ...named,
      ...limits.map((line) => ({
        name: limits.length > 1 ? `limit of ${seriesName(line, names)}` : 'limit',
        values: line.values,
      })),
    ],
  };
}
