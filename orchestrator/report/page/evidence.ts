/** The section that says what the run has tested, and which evidence it lacks. */

import { html, type Markup } from '../../../basics/markup.ts';
import { EVIDENCE_TITLES } from '../../model/evidence.ts';
import { OUTCOMES, type ReportInput } from '../input.ts';
import { whatWasTested } from '../tested.ts';
import { renderSentence } from './sentence.ts';
import { renderBadge, renderTable } from './table.ts';

/** Renders nothing for a run that was not judged, or was judged by a version that recorded no evidence. */
export function renderEvidence({ record }: ReportInput): Markup | false {
  const evidence = whatWasTested(record);
  if (evidence.length === 0) return false;
  const rows = evidence.map(({ kind, result, findings }) => [
    EVIDENCE_TITLES[kind],
    renderBadge(result),
    findings.map((finding) => html`<div>${OUTCOMES[finding.result].symbol} ${renderSentence(finding.text)}</div>`),
  ]);
  return html`<section id="evidence"><h2>What was tested</h2>${renderTable(['Part', 'Result', 'Evidence'], rows)}</section>`;
}
