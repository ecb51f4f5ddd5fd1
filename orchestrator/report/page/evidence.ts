/** The section that says what the run has tested, and which evidence it lacks. */

import { counted } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import { EVIDENCE_TITLES, type Statement } from '../../model/evidence.ts';
import { sentenceOf } from '../../model/reasons.ts';
import { OUTCOMES, outcomeOf, type ReportInput } from '../input.ts';
import { whatWasTested } from '../tested.ts';
import { renderSection } from './section.ts';
import { renderSentence } from './sentence.ts';
import { renderBadge, renderTable } from './table.ts';

/** Renders nothing for a run that was not judged, or was judged by a version that recorded no evidence. */
export function renderEvidence({ record }: ReportInput): Markup | false {
  const evidence = whatWasTested(record);
  if (evidence.length === 0) return false;
  // The section of the criteria has these sentences.
  const ofCriteria = new Set(record.verdict?.criteria.map(sentenceOf));
  const isOwn = ({ result, text }: Statement) => result === 'pass' || !ofCriteria.has(text);
  const rows = evidence.map(({ kind, result, findings }) => {
    const own = findings.filter(isOwn);
    const others = findings.length - own.length;
    const lines = own.map(({ result, text }) => html`<div>${OUTCOMES[result].symbol} ${renderSentence(text)}</div>`);
    const link = others > 0 && html`<div>? <a href="#criteria">${counted(others, 'criterion', 'criteria')}</a></div>`;
    return [EVIDENCE_TITLES[kind], renderBadge(result), [link, lines]];
  });
  const gist = evidence.map(({ kind, result }) => `${OUTCOMES[result].symbol} ${EVIDENCE_TITLES[kind]}`).join(' · ');
  const isLacking = evidence.some(({ findings }) => findings.some((each) => each.result !== 'pass' && isOwn(each)));
  const isOpen = outcomeOf(record) === 'pass' || (outcomeOf(record) === 'inconclusive' && isLacking);
  return renderSection(
    { id: 'evidence', title: 'What was tested', gist, isOpen },
    renderTable(['Part', 'Result', 'Evidence'], rows),
  );
}
