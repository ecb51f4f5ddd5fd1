/** The four kinds of evidence that a pass needs, and what the run has of each. */

import { html, type Markup } from '../../../basics/markup.ts';
import { EVIDENCE_TITLES } from '../../model/index.ts';
import { OUTCOMES, type ReportInput } from '../input.ts';
import { renderSentence } from './sentence.ts';
import { renderBadge, renderTable } from './table.ts';

/** Renders nothing for a run that was not judged, or was judged by a version that recorded no evidence. */
export function renderEvidence({ record }: ReportInput): Markup | false {
  const evidence = record.verdict?.evidence;
  if (evidence === undefined) return false;
  const rows = evidence.map(({ kind, result, findings }) => [
    EVIDENCE_TITLES[kind],
    renderBadge(result),
    findings.map((finding) => html`<div>${OUTCOMES[finding.result].symbol} ${renderSentence(finding.text)}</div>`),
  ]);
  return html`<section id="evidence"><h2>Evidence</h2><p class="lead">A run passes only if it can show all of this.</p>${renderTable(['Kind', 'Result', 'What was seen'], rows)}</section>`;
}
