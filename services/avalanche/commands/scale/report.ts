/** Writes the report as HTML and as Markdown, and its pictures as files. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { html, type Markup } from '../../../../basics/markup.ts';
import { RUN_FILES } from '../../../../orchestrator/model/record.ts';
import type { Result } from '../../../../orchestrator/model/verdict.ts';
import { asWritten } from '../../../../orchestrator/report/as_written.ts';
import { OUTCOMES } from '../../../../orchestrator/report/input.ts';
import { loadAssets } from '../../../../orchestrator/report/page/assets.ts';
import { renderFrame } from '../../../../orchestrator/report/page/frame.ts';
import { renderTable } from '../../../../orchestrator/report/page/table.ts';
import type { Block, Cell, Section } from './sections.ts';

const TITLE = 'QR-Avalanche at scale';
/** Cells of up to this many characters stay on one line. */
const UNBROKEN_MAX = 14;
const FOOT =
  'All figures are simulated, with a machine for each process. Memory is an estimate, so no run here can show a leak. docs/guides/simulation.md has the model and its error.';

export interface Headline {
  readonly result: Result;
  readonly sentence: string;
  readonly reasons: readonly string[];
}

export async function writeScaleReport(
  directory: string,
  headline: Headline,
  sections: readonly Section[],
): Promise<void> {
  for (const block of sections.flatMap(({ blocks }) => blocks))
    if (typeof block === 'object' && 'svg' in block)
      writeFileSync(join(directory, `${block.name}.svg`), block.svg.text);
  writeFileSync(join(directory, RUN_FILES.reportMarkdown), markdownOf(headline, sections));
  writeFileSync(
    join(directory, RUN_FILES.reportHtml),
    renderFrame(TITLE, pageOf(headline, sections), await loadAssets()),
  );
}

function pageOf({ result, sentence, reasons }: Headline, sections: readonly Section[]): Markup {
  const { word, symbol } = OUTCOMES[result];
  // Beside a column of long notes, figures would be broken into several lines.
  const whole = (text: string) => (text.length > UNBROKEN_MAX ? text : text.replaceAll(' ', '\u00a0'));
  const cell = (each: Cell) =>
    typeof each === 'string' ? whole(each) : html`<a href="${each.href}">${whole(each.text)}</a>`;
  const block = (each: Block) => {
    if (typeof each === 'string') return html`<p class="lead">${each}</p>`;
    return 'svg' in each
      ? html`<figure class="picture">${each.svg}</figure>`
      : renderTable(
          each.head,
          each.rows.map((row) => row.map(cell)),
        );
  };
  return html`<header class="top" data-outcome="${result}">
<p class="verdict"><span class="symbol" aria-hidden="true">${symbol}</span> <span class="word">${word}</span></p>
<div class="about"><h1>${TITLE}</h1><p class="sentence">${sentence}</p>
<ul class="further">${reasons.map((reason) => html`<li>${reason}</li>`)}</ul><p class="facts">${FOOT}</p></div>
</header>
<main>${sections.map(({ title, blocks }) => html`<section><h2>${title}</h2>${blocks.map(block)}</section>`)}</main>`;
}

function markdownOf({ result, sentence, reasons }: Headline, sections: readonly Section[]): string {
  const cell = (each: Cell) => (typeof each === 'string' ? asWritten(each) : `[${each.text}](${each.href})`);
  const block = (each: Block) => {
    if (typeof each === 'string') return asWritten(each);
    if ('svg' in each) return `![${each.title}](${each.name}.svg)`;
    const rows = [each.head, each.head.map(() => '---'), ...each.rows.map((row) => row.map(cell))];
    return rows.map((row) => `| ${row.join(' | ')} |`).join('\n');
  };
  const parts = [
    `# ${TITLE}`,
    `**${OUTCOMES[result].word}.** ${sentence} ${FOOT}`,
    reasons.map((reason) => `- ${asWritten(reason)}`).join('\n'),
    ...sections.flatMap(({ title, blocks }) => [`## ${title}`, ...blocks.map(block)]),
  ];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}
