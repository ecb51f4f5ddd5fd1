/** The slowest traces behind failed criteria, as waterfalls. */
import type { Waterfall } from '../../model/traces.ts';
import { originOf, type ReportInput } from '../input.ts';
import { html, type Markup } from '../markup.ts';
import { activeFaultsText, rowsOf, slowTitle, traceTitle } from '../waterfall.ts';

/** The narrowest bar in percent of the width, so that the shortest span is visible. */
const BAR_MIN = 0.3;

export function renderTraces({ record }: ReportInput): Markup | false {
  const groups = record.verdict?.slowTraces?.map(
    (slow) =>
      html`<h3>${slowTitle(slow)}</h3><p class="lead">${activeFaultsText(slow)}</p>${slow.traces.map((trace, place) => waterfall(trace, originOf(record), place === 0))}`,
  );
  return groups !== undefined && html`<section id="traces"><h2>Traces</h2>${groups}</section>`;
}

function waterfall(trace: Waterfall, origin: number, isOpen: boolean): Markup {
  const rows = rowsOf(trace).map(({ source, name, depth, took, left, right, error }) => {
    const x = Math.min(100 - BAR_MIN, left * 100);
    const width = Math.max(BAR_MIN, (right - left) * 100);
    return html`<tr${error !== undefined && html` class="failed"`}><td>${source}</td><th scope="row">${'\u2003'.repeat(depth)}${name}${error !== undefined && `: ${error}`}</th><td>${took}</td><td><svg aria-hidden="true"><rect x="${x.toFixed(1)}%" width="${width.toFixed(1)}%" height="100%" rx="2"/></svg></td></tr>`;
  });
  return html`<details class="waterfall"${isOpen && html` open`}><summary>${traceTitle(trace, origin)}</summary><table>${rows}</table></details>`;
}
