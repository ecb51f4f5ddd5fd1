/** What the checkers found, and a drawing of every violation. */
import { counted } from '../../../kit/counted.ts';
import type { RunRecord } from '../../model/record.ts';
import { checkerRows } from '../checkers.ts';
import type { ReportInput } from '../input.ts';
import { html, type Markup } from '../markup.ts';
import { renderSentence } from './sentence.ts';
import { renderBadge, renderTable } from './table.ts';
import { renderViolation } from './violation.ts';

/** Drawings that are open; each takes a quarter of a screen, and they mostly tell the same. */
const DRAWN_OPEN = 3;

/** Nothing when the run had no checkers. */
export function renderCheckers({ record }: ReportInput): Markup | false {
  const { checkers } = record;
  if (checkers === undefined) return false;
  const rows = checkerRows(checkers).map(({ name, result, text }) => [name, renderBadge(result), renderSentence(text)]);
  return html`<section id="checkers"><h2>Correctness</h2><p class="lead">Computed after the load from everything that the clients did and saw. Alert rules on these results decide the verdict.</p>${renderTable(['Checker', 'Result', 'What it found'], rows)}${violations(checkers)}${impossible(checkers)}${lost(checkers)}</section>`;
}

type Checkers = NonNullable<RunRecord['checkers']>;

function violations({ linearizability }: Checkers): Markup | false {
  if (linearizability === null || linearizability.violations.length === 0) return false;
  const { violations: described, violatingKeys } = linearizability;
  const folded = described.slice(DRAWN_OPEN);
  const more = violatingKeys - described.length;
  return html`<h3>Operations that are not linearizable</h3>${described.slice(0, DRAWN_OPEN).map(renderViolation)}${
    folded.length > 0 &&
    html`<details class="met"><summary class="met-count">${counted(folded.length, 'more drawing')}</summary>${folded.map(renderViolation)}</details>`
  }${more > 0 && html`<p>… and ${counted(more, 'more entry', 'more entries')}.</p>`}`;
}

function impossible({ reads }: Checkers): Markup | false {
  if (reads == null || reads.impossible.length === 0) return false;
  const more = reads.impossibleReads - reads.impossible.length;
  return html`<h3>Impossible reads</h3><ul class="further">${reads.impossible.map(({ reason }) => html`<li>${reason}</li>`)}</ul>${more > 0 && html`<p>… and ${more} more.</p>`}`;
}

function lost({ durability }: Checkers): Markup | false {
  if (durability === null || durability.lost.length === 0) return false;
  const more = durability.lostWrites - durability.lost.length;
  return html`<h3>Lost writes</h3><ul class="further">${durability.lost.map(({ reason }) => html`<li>${reason}</li>`)}</ul>${more > 0 && html`<p>… and at least ${more} more.</p>`}`;
}
