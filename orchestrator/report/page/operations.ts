/** The chart under the timeline: a dot for each operation at its start and its latency, coloured by its outcome. */
import { counted } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import type { RunRecord } from '../../model/index.ts';
import { formatSeconds, formatValue } from '../../model/index.ts';
import { type Dot, LATENCY_MS_MIN, type OperationDots, type OutcomeDots } from '../operation_dots.ts';
import type { PageInput } from './input.ts';
import { position, renderTickLines, type TimeAxis } from './time_axis.ts';

/** The height of the chart in CSS pixels. */
const HEIGHT = 170;
const MARGIN = 7;
/** The room at the top for operations without a latency. */
const UNANSWERED_HEIGHT = 16;
/** The dots have whole coordinates in a box of this size, which is stretched to the chart's. */
const BOX = { width: 4000, height: HEIGHT * 2 };

const OUTCOME_NAMES: Readonly<Record<OutcomeDots['outcome'], string>> = {
  ok: 'ok',
  unknown: 'outcome unknown',
  failed: 'failed',
};

/** A logarithmic axis from one power of ten to another. */
interface LatencyAxis {
  readonly ticks: readonly { readonly y: number; readonly text: string }[];
  /** Returns the distance from the top in CSS pixels. */
  y(ms: number | null): number;
}

function latencyAxis(dots: readonly Dot[]): LatencyAxis {
  const latencies = dots.flatMap(({ ms }) => (ms ? [Math.max(LATENCY_MS_MIN, ms)] : []));
  const lowest = Math.floor(Math.log10(latencies.reduce((a, b) => Math.min(a, b), latencies[0] ?? 1)));
  const highest = Math.max(lowest + 1, Math.ceil(Math.log10(latencies.reduce((a, b) => Math.max(a, b), 1))));
  const hasUnanswered = dots.some(({ ms }) => ms === null);
  const top = MARGIN + (hasUnanswered ? UNANSWERED_HEIGHT : 0);
  const y = (ms: number | null) => {
    if (ms === null) return MARGIN;
    const share = (Math.max(lowest, Math.log10(ms)) - lowest) / (highest - lowest);
    return HEIGHT - MARGIN - share * (HEIGHT - MARGIN - top);
  };
  const powers = Array.from({ length: highest - lowest + 1 }, (_, place) => 10 ** (lowest + place));
  const ticks = powers.map((ms) => ({ y: y(ms), text: formatSeconds(ms / 1000) }));
  return { y, ticks: hasUnanswered ? [...ticks, { y: y(null), text: 'no answer' }] : ticks };
}

/**
 * Returns an SVG path that draws each dot as a line of length zero with round caps. That takes a fifth of the bytes of
 * circles.
 */
function dotsPath(dots: readonly Dot[], time: TimeAxis, latency: LatencyAxis): string {
  const points = dots.map(({ start, ms }) => {
    const x = Math.round((position(start, time) / 100) * BOX.width);
    const y = Math.round((latency.y(ms) / HEIGHT) * BOX.height);
    return `M${x} ${y}h0`;
  });
  return points.join('');
}

function faultShades({ faults }: RunRecord, time: TimeAxis): Markup[] {
  return faults.flatMap(({ injectedAt, healedAt = time.to }) => {
    if (injectedAt === undefined) return [];
    const x = position(injectedAt, time);
    const width = Math.max(0.2, position(healedAt, time) - x).toFixed(3);
    return [html`<rect class="shade" x="${x}%" width="${width}%" height="100%"/>`];
  });
}

const countText = ({ count, outcome }: OutcomeDots) => `${formatValue(count, 'none')} ${OUTCOME_NAMES[outcome]}`;

function chartNotes({ outcomes, isComplete, later }: OperationDots): string[] {
  const thinned = outcomes
    .filter(({ count, dots }) => dots.length < count)
    .map((each) => `${formatValue(each.dots.length, 'none')} dots stand for ${countText(each)}`);
  return [
    ...(thinned.length === 0 ? [] : [`Thinned where dots overlap: ${thinned.join(', ')}. No lone dot is left out.`]),
    ...(later ? [`Not drawn: ${counted(later, 'operation')} after the last moment that the run recorded.`] : []),
    ...(isComplete ? [] : ['This history has no refused operations and no unanswered reads, so they are not drawn.']),
  ];
}

export function renderOperations({ record, operations }: PageInput, time: TimeAxis): Markup | false {
  if (record.load === null) return false;
  if (operations === undefined)
    return html`<p class="note">No chart of single operations: the history was not read. <code>gameday report</code> tries again.</p>`;
  if (operations === null)
    return html`<p class="note">No chart of single operations: this run has no history of them. Rates and latencies are among the charts below.</p>`;
  const { outcomes } = operations;
  const latency = latencyAxis(outcomes.flatMap(({ dots }) => dots));
  const legend = outcomes.map((each) => html`<li><i class="${each.outcome}"></i>${countText(each)}</li>`);
  const grid = latency.ticks.map(({ y }) => html`<line class="tick" x1="0" x2="100%" y1="${y}" y2="${y}"/>`);
  const labels = latency.ticks.map(({ y, text }) => html`<text class="latency" y="${y + 4}">${text}</text>`);
  const paths = outcomes.map(
    ({ outcome, dots }) => html`<path class="${outcome}" d="${dotsPath(dots, time, latency)}"/>`,
  );
  const spoken = `Latency of each operation over time: ${outcomes.map(countText).join(', ')}`;
  return html`<figure class="lane operations"><figcaption class="lane-name"><b>Latency of each operation</b><ul>${legend}</ul></figcaption>
<svg role="img" aria-label="${spoken}" height="${HEIGHT}">${faultShades(record, time)}${renderTickLines(time)}${grid}<svg class="dots" viewBox="0 0 ${BOX.width} ${BOX.height}" preserveAspectRatio="none">${paths}</svg>${labels}</svg></figure>${chartNotes(operations).map((note) => html`<p class="note">${note}</p>`)}`;
}
