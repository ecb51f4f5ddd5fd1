/** The section with the checkers' results and their examples. */

import { counted } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import type { Examples, Violation } from '../../../checkers/index.ts';
import { isAnomaly } from '../anomaly.ts';
import { checkerExamples, checkerRows, lateWritesNote } from '../checkers.ts';
import { OUTCOMES, type ReportInput } from '../input.ts';
import { renderAnomaly } from './anomaly.ts';
import { renderSection } from './section.ts';
import { renderSentence } from './sentence.ts';
import { renderBadge, renderTable } from './table.ts';
import { renderViolation } from './violation.ts';

/** The number of drawings that are not folded away. Each takes a quarter of a screen, and most look alike. */
const DRAWN_OPEN = 3;

/** Renders nothing if the run had no checkers. */
export function renderCheckers({ record, figures }: ReportInput): Markup | false {
  const { checkers } = record;
  if (checkers === undefined) return false;
  const checked = checkerRows(checkers);
  const rows = checked.map(({ name, result, text }) => [name, renderBadge(result), renderSentence(text)]);
  const note = lateWritesNote(record, figures);
  const gist = checked.map(({ name, result }) => `${OUTCOMES[result].symbol} ${name}`).join(' · ');
  const isOpen = checked.some(({ result }) => result !== 'pass');
  return renderSection(
    { id: 'checkers', title: 'Correctness', gist, isOpen },
    html`<p class="lead">Computed after the load from everything that the clients did and saw. Alert rules on these results decide the verdict.</p>${renderTable(['Checker', 'Result', 'What it found'], rows)}${note !== undefined && html`<p class="note">${note}</p>`}${checkerExamples(checkers).map(renderExamples)}`,
  );
}

function renderExamples({ title, items, total, more = (count) => `${count} more` }: Examples): Markup {
  const sentences = items.filter((item) => typeof item === 'string');
  const violations = items.filter((item): item is Violation => typeof item !== 'string' && !isAnomaly(item));
  const anomalies = items.filter(isAnomaly).map(renderAnomaly);
  const list =
    sentences.length > 0 && html`<ul class="further">${sentences.map((text) => html`<li>${text}</li>`)}</ul>`;
  const rest = total > items.length && html`<p>… and ${more(total - items.length)}.</p>`;
  return html`<h3>${title}</h3>${list}${renderDrawings(violations)}${anomalies}${rest}`;
}

function renderDrawings(violations: readonly Violation[]): Markup {
  const folded = violations.slice(DRAWN_OPEN);
  return html`${violations.slice(0, DRAWN_OPEN).map(renderViolation)}${
    folded.length > 0 &&
    html`<details class="met"><summary class="met-count">${counted(folded.length, 'more drawing')}</summary>${folded.map(renderViolation)}</details>`
  }`;
}
