/** Draws a trace as a waterfall. */
import { html, type Markup } from '../../../basics/markup.ts';
import { formatSeconds } from '../../model/format.ts';
import type { Trace } from '../document.ts';

/** The narrowest bar in percent of the width, so that the shortest span is visible. */
const BAR_MIN = 0.3;
const TICKS_MAX = 6;
/** A longer name would push the bars out of sight. */
const NAME_MAX = 48;

/** Returns round times since the start of the trace, with their positions in percent of the width. */
function traceTicks(lengthMs: number): { readonly x: number; readonly text: string }[] {
  if (lengthMs <= 0) return [];
  const power = 10 ** Math.floor(Math.log10(lengthMs / TICKS_MAX));
  const stepMs = [1, 2, 5, 10].map((digit) => digit * power).find((step) => lengthMs / step <= TICKS_MAX)!;
  return Array.from({ length: Math.floor(lengthMs / stepMs) + 1 }, (_, place) => ({
    x: Number(((place * stepMs * 100) / lengthMs).toFixed(1)),
    text: place === 0 ? '0' : formatSeconds((place * stepMs) / 1000),
  }));
}

export function renderTrace({ title, isOpen, lengthMs, summary, spans, notes }: Trace): Markup {
  const ticks = traceTicks(lengthMs);
  const lines = ticks.map(({ x }) => html`<line x1="${x}%" x2="${x}%" y2="100%"/>`);
  const labels = ticks.map(({ x, text }, place) => {
    const anchor = place === 0 ? 'start' : x > 95 ? 'end' : 'middle';
    return html`<text${place % 2 === 1 && html` class="tight"`} x="${x}%" y="14" text-anchor="${anchor}">${text}</text>`;
  });
  const rows = spans.map(({ source, name, depth, took, left, right, error, isSlow }) => {
    const x = Math.min(100 - BAR_MIN, left * 100);
    const width = Math.max(BAR_MIN, (right - left) * 100);
    const kinds = [error !== undefined && 'failed', isSlow && 'slow'].filter(Boolean).join(' ');
    return html`<tr${kinds !== '' && html` class="${kinds}"`}><td>${source}</td><th scope="row">${'\u2002'.repeat(depth)}${name.slice(0, NAME_MAX)}${error !== undefined && `: ${error}`}${isSlow && html` <span class="badge slowest">slow</span>`}</th><td>${took}</td><td><svg aria-hidden="true">${lines}<rect x="${x.toFixed(1)}%" width="${width.toFixed(1)}%" y="22%" height="56%" rx="2"/></svg></td></tr>`;
  });
  return html`<details class="waterfall"${isOpen && html` open`}><summary>${title}</summary><p class="note">${summary}</p><table><thead><tr><th scope="col">Where</th><th scope="col">Span</th><th scope="col">Took</th><td><svg aria-hidden="true">${labels}</svg></td></tr></thead><tbody>${rows}</tbody></table>${notes.map((text) => html`<p class="note">${text}</p>`)}</details>`;
}
