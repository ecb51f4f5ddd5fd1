/** The section with k6's own summary. */

import { counted } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import { formatSeconds, formatValue } from '../../model/format.ts';
import type { LoadMetric } from '../../programs/k6/summary.ts';
import type { ReportInput } from '../input.ts';
import { loadName } from '../setup_facts.ts';
import { renderSection } from './section.ts';

/** The statistics of a trend, in the order of the table's columns. */
const TREND_COLUMNS = ['min', 'avg', 'med', 'p(90)', 'p(95)', 'p(99)', 'p(99.9)', 'max', 'count'] as const;

function cell(metric: LoadMetric, column: string): string {
  const value = metric.values[column];
  if (value === undefined) return '–';
  return metric.contains === 'time' && column !== 'count' ? formatSeconds(value / 1000) : formatValue(value, 'short');
}

function trends(metrics: readonly LoadMetric[]): Markup | false {
  const columns = TREND_COLUMNS.filter((column) => metrics.some((metric) => column in metric.values));
  return (
    metrics.length > 0 &&
    html`<div class="scroll"><table><caption>Durations and other distributions</caption><thead><tr><th scope="col">Metric</th>${columns.map(
      (column) => html`<th scope="col" class="number">${column}</th>`,
    )}</tr></thead><tbody>${metrics.map(
      (metric) =>
        html`<tr><th scope="row">${metric.name}</th>${columns.map((column) => html`<td class="number">${cell(metric, column)}</td>`)}</tr>`,
    )}</tbody></table></div>`
  );
}

function others(metrics: readonly LoadMetric[]): Markup | false {
  const text = (metric: LoadMetric) =>
    Object.entries(metric.values).map(([name, value]) => {
      if (name === 'rate')
        return metric.type === 'rate' ? `rate ${formatValue(value, 'percentunit')}` : formatValue(value, 'ops');
      return `${name} ${formatValue(value, 'short')}`;
    });
  return (
    metrics.length > 0 &&
    html`<div class="scroll"><table><caption>Counters, rates and gauges</caption><thead><tr><th scope="col">Metric</th><th scope="col">Value</th></tr></thead><tbody>${metrics.map(
      (metric) => html`<tr><th scope="row">${metric.name}</th><td>${text(metric).join(', ')}</td></tr>`,
    )}</tbody></table></div>`
  );
}

function chain({ load }: ReportInput['record']): string {
  const earlier = load?.earlierSummaryPaths?.length ?? 0;
  return earlier === 0
    ? ''
    : ` The load had ${earlier + 1} k6 processes in a row: counts are totals, while times and rates come from the worst process.`;
}

export function renderLoad({ record, load }: ReportInput): Markup {
  const started =
    record.load === null
      ? 'The load was not started.'
      : `${loadName(record.scenario.load)}, profile ${record.scenario.load.profile}, exit code ${record.load.exitCode ?? 'none'}.${chain(record)}`;
  const section = (title: string, gist: string, body: Markup, isOpen = false) =>
    renderSection({ id: 'load', title, gist, isOpen }, body);
  if (record.observed !== undefined)
    return section('Load', 'none', html`<p>No load was started: an existing system was judged.</p>`);
  if (record.simulated !== undefined)
    return section(
      'Load',
      'simulated',
      html`<p>Simulated clients took the place of k6 and ${record.scenario.load.script}.</p>${others(load?.metrics ?? [])}`,
    );
  if (load === null) return section('Load (k6)', '', html`<p>${started} k6 wrote no summary.</p>`, true);
  const thresholds =
    load.thresholds.length > 0 &&
    html`<div class="scroll"><table><caption>k6 thresholds</caption><thead><tr><th scope="col">Result</th><th scope="col">Metric</th><th scope="col">Threshold</th></tr></thead><tbody>${load.thresholds.map(
      ({ metric, expression, ok }) =>
        html`<tr data-outcome="${ok ? 'pass' : 'fail'}"><td><span class="badge">${ok ? '✔ met' : '✘ crossed'}</span></td><th scope="row">${metric}</th><td><code>${expression}</code></td></tr>`,
    )}</tbody></table></div>`;
  const crossed = load.thresholds.filter(({ ok }) => !ok).length;
  const gist = `${counted(load.thresholds.length, 'threshold')}, ${crossed} crossed; all k6 metrics`;
  return section(
    'Load (k6)',
    gist,
    html`<p>${started}</p>${thresholds}<details class="met"><summary class="met-count">All k6 metrics</summary>${trends(load.metrics.filter((metric) => metric.type === 'trend'))}${others(
      load.metrics.filter((metric) => metric.type !== 'trend'),
    )}</details>`,
  );
}
