/** Tables and badges that the page's sections share. */

import { type Content, html, type Markup } from '../../../basics/markup.ts';
import { OUTCOMES, type Outcome } from '../input.ts';

/** Renders a table whose first column names the rows. On a narrow screen each row becomes a block of labelled cells. */
export function renderTable(
  columns: readonly string[],
  rows: readonly (readonly Content[])[],
  caption?: string,
): Markup {
  const body = rows.map(
    ([name, ...cells]) =>
      html`<tr><th scope="row">${name}</th>${cells.map((cell, index) => html`<td data-label="${columns[index + 1]}">${cell}</td>`)}</tr>`,
  );
  return html`<div class="scroll"><table class="stacked">${caption !== undefined && html`<caption>${caption}</caption>`}<thead><tr>${columns.map((name) => html`<th scope="col">${name}</th>`)}</tr></thead><tbody>${body}</tbody></table></div>`;
}

export function renderBadge(outcome: Outcome): Markup {
  const { word, symbol } = OUTCOMES[outcome];
  return html`<span class="badge" data-outcome="${outcome}"><span aria-hidden="true">${symbol}</span> ${word.toLowerCase()}</span>`;
}
