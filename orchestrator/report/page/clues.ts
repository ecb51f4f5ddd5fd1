/** The clues, under the verdict. A click on one shows it in the logs. */
import { html, type Markup } from '../../../basics/markup.ts';
import type { Clue } from '../../model/clues.ts';
import { formatOffset } from '../../model/format.ts';
import { loadStart, type ReportInput } from '../input.ts';
import { BEST_CLUES, CLUES_TITLE, inTimeOrder, similarText } from '../logs/clue_text.ts';

export function renderClues({ record }: ReportInput): Markup | false {
  const { clues } = record;
  if (clues === undefined) return false;
  if (clues.length === 0)
    return html`<section id="clues"><p class="note">The logs have nothing new around the failure.</p></section>`;
  const origin = loadStart(record);
  const row = (clue: Clue) =>
    html`<button type="button" class="clue log-line" data-at="${clue.at - origin}" data-file="${clue.file}" data-line="${clue.line}" title="${clue.file}:${clue.line}"><time>${formatOffset(clue.at - origin, 1)}</time><span class="source">${clue.source}</span><span>${clue.text}<span class="labels">${similarText(clue)}</span></span></button>`;
  const more = inTimeOrder(clues.slice(BEST_CLUES));
  return html`<section id="clues"><div class="clues"><h2>${CLUES_TITLE}</h2>${inTimeOrder(clues.slice(0, BEST_CLUES)).map(row)}
${more.length > 0 && html`<details><summary>${more.length} more</summary>${more.map(row)}</details>`}</div></section>`;
}
