/** The three kinds of panel that the dashboards and the report both draw, each with its title, description and unit. */
import type * as cog from '@grafana/grafana-foundation-sdk/cog';
import {
  BigValueColorMode,
  BigValueGraphMode,
  LegendDisplayMode,
  LegendPlacement,
  LineInterpolation,
  ReduceDataOptionsBuilder,
  ScaleDistribution,
  ScaleDistributionConfigBuilder,
  SortOrder,
  StackingConfigBuilder,
  StackingMode,
  TooltipDisplayMode,
  VisibilityMode,
  VizLegendOptionsBuilder,
  VizTooltipOptionsBuilder,
} from '@grafana/grafana-foundation-sdk/common';
import {
  FieldColorBuilder,
  FieldColorModeId,
  MappingType,
  type Panel,
  SpecialValueMatch,
  ThresholdsConfigBuilder,
  ThresholdsMode,
} from '@grafana/grafana-foundation-sdk/dashboard';
import {
  PanelBuilder as HeatmapBuilder,
  HeatmapColorMode,
  HeatmapColorOptionsBuilder,
  YAxisConfigBuilder,
} from '@grafana/grafana-foundation-sdk/heatmap';
import { DataqueryBuilder, PromQueryFormat } from '@grafana/grafana-foundation-sdk/prometheus';
import { PanelBuilder as StatBuilder } from '@grafana/grafana-foundation-sdk/stat';
import { PanelBuilder as TimeseriesBuilder } from '@grafana/grafana-foundation-sdk/timeseries';
import { type OverStep, overStep } from './queries.ts';
import { DATASOURCE, MIN_STEP, NODES } from './variables.ts';

/** Units by Grafana's own ids; the report formats exactly these. */
export type Unit = 's' | 'bytes' | 'Bps' | 'percentunit' | 'ops' | 'short' | 'none';

export interface Query {
  readonly expr: string;
  /** A Grafana legend: text with `{{label}}`. */
  readonly legend: string;
}

interface PanelText {
  readonly title: string;
  /** Help for the person on call: it says what the panel shows and which values are bad. */
  readonly description: string;
  readonly unit: Unit;
  /** What the panel says when it is empty. By default it names the nodes' metric, or says that it needs a run. */
  readonly noValue?: string;
}

export interface TimeseriesOptions extends PanelText {
  readonly queries: readonly Query[];
  /** Grid columns of 24; 12 unless given. */
  readonly width?: number;
  /** Whether the axis begins at 0; true unless given. */
  readonly fromZero?: boolean;
  readonly max?: number;
  readonly stacked?: boolean;
  /** Values that hold until the next one (states, indices of a step function). */
  readonly steps?: boolean;
  /** What a gauge shows for the samples in one step: the highest unless given. Choose the side that is bad. */
  readonly overStep?: OverStep;
}

export interface StatOptions extends PanelText {
  /** It is asked once, at the end of the window, so it must look back by itself: see `highest`, `last` and `atEnd`. */
  readonly query: Query;
  readonly width?: number;
  readonly decimals?: number;
  /** Red from this value on (`above`) or under it (`below`); the tile stays uncoloured without. */
  readonly red?: { readonly above: number } | { readonly below: number };
}

export interface HeatmapOptions extends PanelText {
  /** A sum by `le` of a classic histogram's buckets. */
  readonly expr: string;
  readonly width?: number;
}

/** Histograms whose buckets name a trace: Grafana draws these as dots that lead to the trace store. */
const WITH_EXEMPLARS = /\b(http_request_duration|avalanche_(acceptance|finality)\w*)_seconds_bucket/;

function query({ expr, legend }: Query, index: number): DataqueryBuilder {
  return new DataqueryBuilder()
    .datasource(DATASOURCE)
    .refId(String.fromCharCode(65 + index))
    .expr(expr)
    .legendFormat(legend)
    .interval(MIN_STEP);
}

function rangeQuery(asked: Query, index: number): DataqueryBuilder {
  const built = query(asked, index).range();
  return WITH_EXEMPLARS.test(asked.expr) ? built.exemplar(true) : built;
}

/** Keeps the data source's interval out of `$__rate_interval` for a run, which is scraped more often. */
const PANEL_INTERVAL = '1s';

/** A selector that has no range. Each selector has braces, since it names the run. */
const GAUGE = /[\w:]+\{[^}]*\}(?!\[)/g;

/** Applies `overStep` to each gauge. An expression that uses the step by itself stays as it is. */
function withGaugesOverStep({ expr, legend }: Query, shown: OverStep | undefined): Query {
  if (expr.includes('$__interval')) return { expr, legend };
  return { expr: expr.replace(GAUGE, (selector) => overStep(selector, shown)), legend };
}

function noValueOf({ noValue }: PanelText, queries: readonly Query[]): string {
  if (noValue !== undefined) return noValue;
  const text = queries.map(({ expr }) => expr).join(' ');
  const [, ofNodes] = /(\w+)\{job=~"\$job/.exec(text) ?? [];
  if (ofNodes !== undefined) return `No data for ${ofNodes}`;
  return /\b(k6|gameday)_/.test(text) ? 'Not measured (needs a run)' : 'No data';
}

export function timeseries(o: TimeseriesOptions): cog.Builder<Panel> {
  const panel = new TimeseriesBuilder()
    .title(o.title)
    .description(o.description)
    .datasource(DATASOURCE)
    .unit(o.unit)
    .span(o.width ?? 12)
    .height(8)
    .interval(PANEL_INTERVAL)
    .targets(o.queries.map((each, index) => rangeQuery(withGaugesOverStep(each, o.overStep), index)))
    .noValue(noValueOf(o, o.queries))
    // Where a stacked series is 0, its line would run along the top of the series below.
    .lineWidth(o.stacked === true ? 0 : 1.5)
    .fillOpacity(o.stacked === true ? 60 : 6)
    .showPoints(VisibilityMode.Never)
    .lineInterpolation(o.steps === true ? LineInterpolation.StepAfter : LineInterpolation.Linear)
    .stacking(new StackingConfigBuilder().mode(o.stacked === true ? StackingMode.Normal : StackingMode.None))
    .colorScheme(new FieldColorBuilder().mode(FieldColorModeId.PaletteClassic))
    .tooltip(new VizTooltipOptionsBuilder().mode(TooltipDisplayMode.Multi).sort(SortOrder.Descending))
    .legend(
      new VizLegendOptionsBuilder()
        .displayMode(LegendDisplayMode.Table)
        .placement(LegendPlacement.Bottom)
        .showLegend(true)
        .calcs(['lastNotNull', 'max']),
    );
  // Limits are dashed, as in the report.
  const hasThresholds = o.queries.some(({ legend }) => legend.startsWith('threshold'));
  panel.overrideByRegexp(hasThresholds ? '/^threshold/' : '/^objective/', [
    { id: 'custom.lineStyle', value: { fill: 'dash', dash: [8, 6] } },
    { id: 'custom.fillOpacity', value: 0 },
    { id: 'color', value: { mode: 'fixed', fixedColor: 'text' } },
  ]);
  if (o.fromZero !== false) panel.min(0);
  if (o.max !== undefined) panel.max(o.max);
  return panel;
}

function thresholdsOf(red: StatOptions['red']): ThresholdsConfigBuilder {
  const steps =
    red === undefined
      ? [{ value: null, color: 'text' }]
      : 'above' in red
        ? [
            { value: null, color: 'green' },
            { value: red.above, color: 'red' },
          ]
        : [
            { value: null, color: 'red' },
            { value: red.below, color: 'green' },
          ];
  return new ThresholdsConfigBuilder().mode(ThresholdsMode.Absolute).steps(steps);
}

export function stat(o: StatOptions): cog.Builder<Panel> {
  const noValue = noValueOf(o, [o.query]);
  // Without its own colour, an empty tile would have that of the lowest threshold, and look like a result.
  const empty = { match: SpecialValueMatch.NullAndNan, result: { text: noValue, color: 'text' } };
  const panel = new StatBuilder()
    .title(o.title)
    .description(o.description)
    .datasource(DATASOURCE)
    .unit(o.unit)
    .span(o.width ?? 4)
    .height(4)
    .targets([query(o.query, 0).instant()])
    .noValue(noValue)
    .mappings([{ type: MappingType.SpecialValue, options: empty }])
    .reduceOptions(new ReduceDataOptionsBuilder().values(false).calcs(['lastNotNull']))
    .graphMode(BigValueGraphMode.None)
    .colorMode(o.red === undefined ? BigValueColorMode.None : BigValueColorMode.Value)
    .colorScheme(new FieldColorBuilder().mode(FieldColorModeId.Thresholds))
    .thresholds(thresholdsOf(o.red));
  if (o.decimals !== undefined) panel.decimals(o.decimals);
  return panel;
}

export function heatmap(o: HeatmapOptions): cog.Builder<Panel> {
  return new HeatmapBuilder()
    .title(o.title)
    .description(o.description)
    .datasource(DATASOURCE)
    .unit('short')
    .span(o.width ?? 12)
    .height(8)
    .interval(PANEL_INTERVAL)
    .withTarget(rangeQuery({ expr: o.expr, legend: '{{le}}' }, 0).format(PromQueryFormat.Heatmap))
    .calculate(false)
    .color(new HeatmapColorOptionsBuilder().mode(HeatmapColorMode.Scheme).scheme('Oranges').steps(64))
    .yAxis(new YAxisConfigBuilder().unit(o.unit))
    .scaleDistribution(new ScaleDistributionConfigBuilder().type(ScaleDistribution.Linear));
}

/** The same on every dashboard of a system. */
export function timeSinceStart(): cog.Builder<Panel> {
  return timeseries({
    title: 'Time since start',
    description: 'Uptime of each process. A drop to 0 is a restart.',
    unit: 's',
    queries: [{ expr: `time() - process_start_time_seconds{${NODES}}`, legend: 'node {{node}}' }],
  });
}
