/**
 * The charts of rate, errors and latency. The first row of `grafana/requests.ts` defines them and their lines. The values come
 * from the same samples as the tables.
 */

import { formatValue } from '../../model/format.ts';
import { selectionText } from '../../model/k6_thresholds.ts';
import { shown } from '../../model/requests/names.ts';
import type { ChartSeries } from '../../print/page/data.ts';
import { isLimit } from '../../print/series_colors.ts';
import type { DashboardModel, PanelModel } from '../dashboards.ts';
import type { Limit } from './limits.ts';
import type { Step, Steps } from './steps.ts';
import type { RequestChart } from './types.ts';

interface Measured {
  readonly steps: Steps;
  readonly limits: readonly Limit[];
  /** Whether the script speaks several protocols. A threshold selects only one of them. */
  readonly isMixed: boolean;
}

const HEIGHT = 120;
/** The colours of the lines that thresholds add to a chart. It draws as many thresholds as there are colours. */
const LIMIT_COLORS = ['series-2', 'series-4', 'series-6'];
const FAILURE_COLORS = ['bad-2', 'bad-3', 'bad-4'];
const COLORS: Readonly<Record<string, string>> = { failed: 'bad', p50: 'series-5', p99: 'series-3' };
const PROTOCOL_NAMES = { http: 'HTTP', grpc: 'gRPC', ws: 'WebSocket' };

export function requestCharts(dashboard: DashboardModel, measured: Measured): RequestChart[] {
  const times = measured.steps.all.map(({ from, to }) => (from + to) / 2000);
  return dashboard.rows[0]!.panels.map((panel, place) => {
    const { title, description, unit, min, stacked, steps } = panel;
    const limits = measured.limits.filter((limit) => limit.unit === unit);
    const drawn = limits.slice(0, LIMIT_COLORS.length);
    const series = linesOf(panel, { ...measured, limits: drawn });
    return {
      id: `requests.${place}`,
      title,
      description,
      data: { kind: 'timeseries', unit, min, stacked, steps, height: HEIGHT, times, series },
      crossed: limits.filter(({ isCrossed }) => isCrossed).length,
      leftOut: limits.length - drawn.length,
    };
  });
}

/** A threshold has the colour of the line that it limits. That line is added if the panel lacks it. */
function linesOf({ targets, unit }: PanelModel, { steps, limits, isMixed }: Measured): ChartSeries[] {
  const valuesOf = (line: string, of: Steps) => of.all.map((step) => measure(step, unit, line));
  const lines = targets
    .filter(({ legend }) => !isLimit(legend))
    .map(({ legend }) => ({ name: legend, color: COLORS[legend] ?? 'series-1', values: valuesOf(legend, steps) }));
  const colors = unit === 'percentunit' ? FAILURE_COLORS : LIMIT_COLORS;
  for (const [place, limit] of limits.entries()) {
    const line = { ops: 'all', percentunit: 'failed', s: limit.statistic }[limit.unit];
    const selection = shown(selectionText(limit)) || (isMixed ? PROTOCOL_NAMES[limit.protocol] : '');
    const name = selection === '' ? line : `${line} {${selection}}`;
    if (!lines.some((each) => each.name === name))
      lines.push({ name, color: colors[place]!, values: valuesOf(line, limit.steps) });
    const limited = lines.findIndex((each) => each.name === name);
    lines.splice(limited + 1, 0, {
      name: `threshold ${limit.operator} ${formatValue(limit.limit, unit)} ${limit.isCrossed ? '✘' : '✔'}`,
      color: lines[limited]!.color,
      values: steps.all.map(() => limit.limit),
    });
  }
  return lines;
}

function measure({ from, to, tally }: Step, unit: string, line: string): number | null {
  if (unit === 'ops') return ((line === 'failed' ? tally.failed : tally.count) * 1000) / (to - from);
  if (tally.count === 0) return null;
  return unit === 'percentunit' ? tally.failed / tally.count : tally.statistic(line);
}
