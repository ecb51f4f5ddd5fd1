/** Renders the first clues to a failure: the last log lines of the affected nodes, and the failed requests. */

import { html, type Markup } from '../../../basics/markup.ts';
import { type FailedAttempts, OUTCOME_TEXTS } from '../attempts.ts';
import { loadStart, type NodeLog, type ReportInput, spanText } from '../input.ts';
import { renderTable } from './table.ts';

/** Renders nothing if there are neither log lines nor failed requests. */
export function renderClues({ record, logs = [], attempts = [] }: ReportInput): Markup | false {
  if (logs.length === 0 && attempts.length === 0) return false;
  const origin = loadStart(record);
  return html`<section id="clues"><h2>${cluesTitle(logs)}</h2>${logs.map(nodeLog)}${attempts.length > 0 && failedAttempts(attempts, origin)}</section>`;
}

/** The section's title. There are logs only if a criterion failed. */
export function cluesTitle(logs: ReportInput['logs'] = []): string {
  return logs.length > 0 ? 'First clues' : 'Failed requests';
}

function nodeLog({ node, file, lines }: NodeLog): Markup {
  return html`<figure class="log"><figcaption>Node ${node} logged last, before the run stopped it (<code>${file}</code>)</figcaption><pre>${lines.join('\n')}</pre></figure>`;
}

function failedAttempts(attempts: readonly FailedAttempts[], origin: number): Markup {
  const rows = attempts.map(({ outcome, count, nodes, from, to }) => [
    html`${outcome}<p class="summary">${OUTCOME_TEXTS[outcome]}</p>`,
    count,
    spanText({ from, to }, origin),
    nodesText(nodes),
  ]);
  return renderTable(['Outcome', 'Requests', 'When', 'At'], rows, 'Requests that failed, retries included');
}

/** Formats counts by node as in `node 1 (120), node 0 (3)`, or as `–` if the nodes are not known. */
export function nodesText(nodes: FailedAttempts['nodes']): string {
  const named = nodes.filter(({ node }) => node !== '');
  return named.map(({ node, count }) => `node ${node} (${count})`).join(', ') || '–';
}
