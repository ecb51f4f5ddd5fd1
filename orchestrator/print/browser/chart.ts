/** Draws one panel as a uPlot chart, with its legend and the marks of the run. */
import type uPlotType from 'uplot';
import { formatValue } from '../../model/format.ts';
import type { ChartData, PageData } from '../page/data.ts';
import { isLimit, seriesColors } from '../series_colors.ts';
import { bucketLabel, drawCells, largestCell } from './heatmap.ts';
import { createLegend, type Legend, timeText } from './legend.ts';
import { drawFaults, drawPhasesAndAlerts } from './marks.ts';
import { color } from './theme.ts';

/** The page loads uPlot's script before this one. */
declare const uPlot: typeof uPlotType;

export interface Chart {
  /** Sets the width in CSS pixels. The first call creates the chart. */
  fit(width: number): void;
  /** Redraws the chart in the current theme. */
  repaint(): void;
  zoom(from: number, to: number): void;
  /** Shows newer data. The zoom stays, and so do the series that the reader has hidden. */
  update(panel: ChartData, data: PageData): void;
  destroy(): void;
}

const HEIGHT = 190;
const SYNC = 'gameday';
const POWERS_OF_TWO = Array.from({ length: 52 }, (_, power) => 2 ** power);
const WHOLE_NUMBERS = Array.from({ length: 15 }, (_, power) => [1, 2, 5].map((digit) => digit * 10 ** power)).flat();

/** Stacked series hold their own value plus those below them; a gap counts as nothing. */
function stackedValues(panel: ChartData, hidden: ReadonlySet<number>): (number | null)[][] {
  const sums: number[] = [];
  return panel.series.map(({ values }, row) =>
    values.map((value, index) => {
      if (hidden.has(row)) return null;
      sums[index] = (sums[index] ?? 0) + (value ?? 0);
      return value === null ? null : (sums[index] ?? null);
    }),
  );
}

function alignedData(panel: ChartData, data: PageData, hidden: ReadonlySet<number>): uPlotType.AlignedData {
  if (panel.kind === 'heatmap') return [[...data.times], data.times.map(() => null)];
  const rows = panel.stacked ? stackedValues(panel, hidden) : panel.series.map(({ values }) => [...values]);
  return [[...data.times], ...rows];
}

/** Fills the area between each stacked series and the one below. Otherwise each fill would reach down to zero and cover the others. */
function stackBands(panel: ChartData): uPlotType.Band[] {
  return panel.series.slice(1).map((_, index) => ({ series: [index + 2, index + 1] }));
}

/** The range of the y axis: the panel's limits, or else those of the data with a margin. It is never empty. */
function yRange(panel: ChartData): uPlotType.Scale.Range {
  if (panel.kind === 'heatmap') return [0, panel.series.length];
  return (_, low, high) => {
    const bottom = panel.min ?? low ?? 0;
    const top = panel.max ?? high ?? 1;
    if (panel.max === 1 && panel.min === undefined) return [Math.min(bottom, 0.98) - 0.002, 1.002];
    const room = (top - bottom || Math.abs(top) || 1) * 0.08;
    return [panel.min === undefined ? bottom - room : bottom, top + room];
  };
}

function seriesOptions(panel: ChartData, colors: readonly string[]): uPlotType.Series[] {
  if (panel.kind === 'heatmap') return [{}, { show: true, points: { show: false } }];
  const stepped = uPlot.paths.stepped?.({ align: 1 });
  const lines = panel.series.map(({ name }, index): uPlotType.Series => {
    const dashed = isLimit(name);
    return {
      label: name,
      stroke: () => color(colors[index] ?? 'muted'),
      // A stacked series is only an area. Where it is 0, its line would run along the top of the series below.
      width: panel.stacked ? 0 : 1.5,
      ...(dashed ? { dash: [6, 4] } : {}),
      ...(panel.stacked
        ? {
            fill: () =>
              color(colors[index] ?? 'muted')
                .replace('rgb(', 'rgba(')
                .replace(')', ', 0.6)'),
          }
        : {}),
      ...(panel.steps && stepped !== undefined ? { paths: stepped } : {}),
      // Draw a point for a sample between two gaps, since no line shows it.
      points: {
        show: (plot, series, first, last) =>
          !dashed && !panel.stacked && hasIsolatedSample(plot.data[series] ?? [], first, last),
        size: 4,
      },
      spanGaps: false,
    };
  });
  return [{}, ...lines];
}

function hasIsolatedSample(values: ArrayLike<number | null | undefined>, first: number, last: number): boolean {
  for (let index = first; index <= last; index += 1) {
    if (values[index] != null && values[index - 1] == null && values[index + 1] == null) return true;
  }
  return false;
}

/** The tick increments: whole numbers for counts, and powers of two for bytes. */
function tickIncrements(panel: ChartData): { incrs?: number[] } {
  if (panel.steps) return { incrs: WHOLE_NUMBERS };
  return panel.unit === 'bytes' || panel.unit === 'Bps' ? { incrs: POWERS_OF_TWO } : {};
}

function axisOptions(panel: ChartData, data: PageData): uPlotType.Axis[] {
  const line = { stroke: () => color('muted'), font: '11px system-ui, sans-serif' };
  const grid = { stroke: () => color('grid'), width: 1 };
  const ticks = { show: false };
  const x = (_: uPlotType, splits: number[]) => splits.map((time) => timeText(time, data.origin));
  const increments = tickIncrements(panel);
  const y =
    panel.kind === 'heatmap'
      ? {
          values: (_: uPlotType, splits: number[]) => splits.map((middle) => bucketLabel(panel, Math.floor(middle))),
          splits: () => bucketSplits(panel),
        }
      : {
          values: (_: uPlotType, splits: number[]) => splits.map((value) => formatValue(value, panel.unit)),
          ...increments,
        };
  return [
    // Ticks are at round offsets from the start of the load, not from the hour.
    {
      ...line,
      grid,
      ticks,
      values: x,
      splits: (plot, _, from, to) => timeSplits(from, to, data.origin, plot.width),
      size: 24,
    },
    { ...line, grid, ticks, ...y, size: widthOfLabels, gap: 4, space: 24 },
  ];
}

/** The axis is wider only for long labels, such as `166 h 40 min`, so that most charts line up. */
function widthOfLabels(_: uPlotType, labels: readonly (string | null)[] | null): number {
  const longest = Math.max(0, ...(labels ?? []).map((label) => label?.length ?? 0));
  return Math.max(66, 7 * longest + 6);
}

function timeSplits(from: number, to: number, origin: number, width: number): number[] {
  // A narrow screen has no room for seven labels with the time of day.
  const most = origin === 0 && width < 560 ? 4 : 7;
  const steps = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 21_600];
  const step = steps.find((candidate) => (to - from) / candidate <= most) ?? 43_200;
  const splits: number[] = [];
  for (let time = origin + Math.ceil((from - origin) / step) * step; time <= to; time += step) splits.push(time);
  return splits;
}

/** The positions of at most eight bucket labels, each in the middle of its row. */
function bucketSplits(panel: ChartData): number[] {
  const every = Math.ceil(panel.series.length / 8);
  return panel.series.map((_, row) => row + 0.5).filter((_, row) => row % every === 0);
}

export function createChart(
  host: HTMLElement,
  legendHost: HTMLElement | null,
  firstPanel: ChartData,
  firstData: PageData,
  zoomed: (from: number, to: number) => void,
): Chart {
  let panel = firstPanel;
  let data = firstData;
  let hidden = new Set<number>();
  let plot: uPlotType | null = null;
  let legend: Legend | null = null;

  const resetZoom = () => {
    zoomed(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY);
    return null;
  };

  const zoomLegend = ({ scales }: uPlotType) => {
    const { min = Number.NEGATIVE_INFINITY, max = Number.POSITIVE_INFINITY } = scales.x ?? {};
    legend?.zoom(
      data.times.findLastIndex((time) => time < min) + 1,
      data.times.findLastIndex((time) => time <= max) + 1,
    );
  };

  const make = (width: number): uPlotType =>
    new uPlot(
      {
        width,
        height: panel.height ?? HEIGHT,
        legend: { show: false },
        padding: [8, 18, 0, 0],
        cursor: {
          sync: { key: SYNC, scales: ['x', null] },
          drag: { x: true, y: false, setScale: false },
          points: { show: panel.kind !== 'heatmap', size: 5 },
          y: false,
          bind: { dblclick: () => resetZoom },
        },
        scales: { x: { time: false }, y: { range: yRange(panel) } },
        series: seriesOptions(panel, seriesColors(panel.series)).map((each, index) => ({
          ...each,
          show: !hidden.has(index - 1),
        })),
        axes: axisOptions(panel, data),
        ...(panel.stacked ? { bands: stackBands(panel) } : {}),
        hooks: {
          drawClear: [(chart) => drawFaults(chart, data)],
          drawSeries: panel.kind === 'heatmap' ? [(chart) => drawCells(chart, panel, data)] : [],
          draw: [(chart) => drawPhasesAndAlerts(chart, data), zoomLegend],
          setCursor: [
            (chart) =>
              legend?.at(
                chart.cursor.idx ?? null,
                chart.cursor.idx == null ? null : (data.times[chart.cursor.idx] ?? null),
              ),
          ],
          setSelect: [
            (chart) => {
              if (chart.select.width > 4)
                zoomed(
                  chart.posToVal(chart.select.left, 'x'),
                  chart.posToVal(chart.select.left + chart.select.width, 'x'),
                );
              chart.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
            },
          ],
        },
      },
      alignedData(panel, data, hidden),
      host,
    );

  const toggle = (index: number, shown: boolean) => {
    if (shown) hidden.delete(index);
    else hidden.add(index);
    plot?.setSeries(index + 1, { show: shown });
    if (panel.stacked) plot?.setData(alignedData(panel, data, hidden), false);
    plot?.redraw();
  };

  const makeLegend = () => {
    if (legendHost === null) return;
    if (panel.kind === 'heatmap') legendHost.textContent = `Darkest cell: ${formatValue(largestCell(panel), 'ops')}`;
    else legend = createLegend(legendHost, panel, data.origin, seriesColors(panel.series), toggle, hidden);
  };

  return {
    fit(width) {
      if (plot !== null) return plot.setSize({ width, height: panel.height ?? HEIGHT });
      plot = make(width);
      makeLegend();
    },
    update(nextPanel, nextData) {
      const names = panel.series.map(({ name }) => name);
      const nextNames = nextPanel.series.map(({ name }) => name);
      const hasSameLines = nextData.origin === data.origin && nextNames.join('\n') === names.join('\n');
      panel = nextPanel;
      data = nextData;
      if (plot === null) return;
      const { min = 0, max = 1 } = plot.scales.x ?? {};
      if (hasSameLines) {
        plot.setData(alignedData(panel, data, hidden), false);
      } else {
        hidden = new Set([...hidden].map((index) => nextNames.indexOf(names[index] ?? '')).filter((at) => at >= 0));
        plot.destroy();
        plot = make(plot.width);
      }
      if (hasSameLines && legend !== null) legend.update(panel);
      else makeLegend();
      plot.setScale('x', { min, max });
    },
    destroy() {
      plot?.destroy();
    },
    repaint() {
      plot?.redraw(false, true);
    },
    zoom(from, to) {
      plot?.setScale('x', { min: from, max: to });
    },
  };
}
