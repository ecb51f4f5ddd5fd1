/** Draws a figure over many runs. A dot tells its run when the pointer is on it, and links to the report. */
import { html, type Markup } from '../../../basics/markup.ts';
import type { Trend } from '../trend.ts';
import { OWN_LINK } from './text.ts';

export function renderTrend({ title, last, top, points, commits, ends }: Trend): Markup {
  const line = points.map(({ x, y }) => `${x.toFixed(1)},${(100 - y).toFixed(1)}`).join(' ');
  const rules = commits.map((x) => `M${x.toFixed(1)} 0V100`).join('');
  const dots = points.map(({ x, y, mark, label, href = '' }) => {
    const dot = html`<circle cx="${x.toFixed(1)}%" cy="${(100 - y).toFixed(1)}%" r="${points.length > 40 ? 2 : 3}" data-outcome="${mark}"><title>${label}</title></circle>`;
    // The table has the same links for the keyboard.
    return OWN_LINK.test(href) ? html`<a href="${href}" tabindex="-1">${dot}</a>` : dot;
  });
  return html`<figure class="panel trend"><figcaption><h4>${title}</h4> <b>${last}</b></figcaption><span class="scale">${top && `0 to ${top}`}</span><svg role="img" aria-label="${title} by run"><svg viewBox="0 0 100 100" preserveAspectRatio="none"><path d="${rules}"/><polyline points="${line}"/></svg>${dots}</svg><div class="ends">${ends.map(([time, commit]) => html`<span>${time}<br>${commit}</span>`)}</div></figure>`;
}
