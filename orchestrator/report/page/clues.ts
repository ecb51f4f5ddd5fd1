/** Renders the first clues to a failure: the last log lines of the affected nodes, and the failed requests. */

import { html, type Markup } from '../../../basics/markup.ts';
import type { NodeLog, ReportInput } from '../input.ts';
import { renderAttempts } from './attempts.ts';

/** Renders nothing if there are neither log lines nor failed requests. */
export function renderClues(input: ReportInput): Markup | false {
  const { logs = [], attempts = [] } = input;
  if (logs.length === 0 && attempts.length === 0) return false;
  return html`<section id="clues"><h2>${cluesTitle(logs)}</h2>${logs.map(nodeLog)}${renderAttempts(input)}</section>`;
}

/** The section's title. There are logs only if a criterion failed. */
export function cluesTitle(logs: ReportInput['logs'] = []): string {
  return logs.length > 0 ? 'First clues' : 'Failed requests';
}

function nodeLog({ node, file, lines }: NodeLog): Markup {
  return html`<figure class="log"><figcaption>Node ${node} logged last, before the run stopped it (<code>${file}</code>)</figcaption><pre>${lines.join('\n')}</pre></figure>`;
}
