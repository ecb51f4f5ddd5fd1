/** The table of the load's failed requests. */

import { grouped } from '../../../basics/counted.ts';
import { html, type Markup } from '../../../basics/markup.ts';
import { errorsText, nodesText, outcomeText } from '../attempts.ts';
import { loadStart, outcomeOf, type ReportInput, spanText } from '../input.ts';
import { renderSection } from './section.ts';
import { renderTable } from './table.ts';

/** Renders nothing if no request failed. */
export function renderAttempts({ record, attempts = [] }: ReportInput): Markup | false {
  if (attempts.length === 0) return false;
  const rows = attempts.map((failed) => {
    const notes = [outcomeText(failed.outcome, record) ?? [], errorsText(failed)].flat();
    return [
      html`${failed.outcome}${notes.map((note) => html`<p class="summary">${note}</p>`)}`,
      grouped(failed.count),
      spanText(failed, loadStart(record)),
      nodesText(failed.nodes),
    ];
  });
  const table = renderTable(['Outcome', 'Requests', 'When', 'At'], rows, 'Requests that failed, retries included');
  const gist = attempts.map(({ outcome, count }) => `${outcome}: ${grouped(count)}`).join(' · ');
  return renderSection({ id: 'attempts', title: 'Failed requests', gist, isOpen: outcomeOf(record) !== 'pass' }, table);
}
