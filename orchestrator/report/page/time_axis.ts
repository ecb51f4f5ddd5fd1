/** The time axis that the timeline and the chart of operations share. */

import { html, type Markup } from '../../../basics/markup.ts';
import type { RunRecord, Span } from '../../model/index.ts';
import { formatClock, formatOffset } from '../../model/index.ts';
import { loadStart, reportWindow } from '../input.ts';

/** The round steps between two ticks, in seconds. */
const TICK_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14_400, 21_600];
const TICKS_MAX = 8;

/** Times are epoch milliseconds. */
export interface TimeAxis extends Span {
  /** The start of the load. */
  readonly origin: number;
  readonly originName: string;
  readonly ticks: readonly number[];
}

export function timeAxis(record: RunRecord): TimeAxis {
  const { from, to } = reportWindow(record);
  const origin = loadStart(record);
  const seconds = (to - from) / 1000;
  const step =
    TICK_STEPS.find((candidate) => seconds / candidate <= TICKS_MAX) ?? Math.ceil(seconds / TICKS_MAX / 3600) * 3600;
  const first = Math.ceil((from - origin) / 1000 / step) * step;
  const ticks: number[] = [];
  for (let offset = first; origin + offset * 1000 <= to; offset += step) ticks.push(origin + offset * 1000);
  return { from, to, origin, originName: record.observed === undefined ? 'load start' : 'start', ticks };
}

/** The position of a time in percent of the width, so that an SVG needs no fixed size. */
export function position(time: number, { from, to }: Span): number {
  return Number(Math.min(100, Math.max(0, ((time - from) / (to - from)) * 100)).toFixed(3));
}

/** The vertical lines at the ticks, for an SVG of any height. */
export function renderTickLines(axis: TimeAxis): Markup {
  const places = axis.ticks.map((tick) => position(tick, axis));
  return html`${places.map((x) => html`<line class="tick" x1="${x}%" x2="${x}%" y1="0" y2="100%"/>`)}`;
}

/**
 * Renders two lines of labels: offsets from the start of the load, as in the scenario, and the time of day, as in logs.
 */
export function renderTimeAxis(axis: TimeAxis): Markup {
  const line = (name: string, textOf: (tick: number) => string) =>
    html`<div class="lane axis" aria-hidden="true"><span class="lane-name">${name}</span><svg height="15">${axis.ticks.map(
      (tick, index) => {
        const x = position(tick, axis);
        const anchor = x < 3 ? 'start' : x > 97 ? 'end' : 'middle';
        return html`<text${index % 2 === 1 && html` class="tight"`} x="${x}%" y="12" text-anchor="${anchor}">${textOf(tick)}</text>`;
      },
    )}</svg></div>`;
  return html`${line(`since ${axis.originName}`, (tick) => formatOffset(tick - axis.origin))}${line('UTC', formatClock)}`;
}
