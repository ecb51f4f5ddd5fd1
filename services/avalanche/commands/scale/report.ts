/** Writes a report on many runs as HTML and as Markdown, and its pictures as files. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { asWritten } from '../../../../basics/markdown_text.ts';
import { html, type Markup } from '../../../../basics/markup.ts';
import {
  loadAssets,
  OUTCOMES,
  type Result,
  RUN_FILES,
  renderFrame,
  renderTable,
} from '../../../../orchestrator/index.ts';

/** Cells of up to this many characters stay on one line. */
const UNBROKEN_MAX = 14;

export interface Headline {
  readonly result: Result;
  readonly sentence: string;
  readonly reasons: readonly string[];
}

export type Cell = string | { readonly text: string; readonly href: string };

export interface Picture {
  /** The name of its file, without `.svg`. */
  readonly name: string;
  readonly title: string;
  readonly svg: Markup;
}

/** A paragraph, a picture or a table. */
export type Block =
  string | Picture | { readonly head: readonly string[]; readonly rows: readonly (readonly Cell[])[] };

export interface Section {
  readonly title: string;
  readonly blocks: readonly Block[];
}

export interface SummaryReport extends Headline {
  readonly title: string;
  /** What the reader should know about all figures. */
  readonly remark: string;
  readonly sections: readonly Section[];
}

export async function writeSummaryReport(directory: string, report: SummaryReport): Promise<void> {
  const { title, sections } = report;
  for (const block of sections.flatMap(({ blocks }) => blocks))
    if (typeof block === 'object' && 'svg' in block)
      writeFileSync(join(directory, `${block.name}.svg`), block.svg.text);
  writeFileSync(join(directory, RUN_FILES.reportMarkdown), renderMarkdown(report));
  writeFileSync(join(directory, RUN_FILES.reportHtml), renderFrame(title, renderPage(report), await loadAssets()));
}

function renderPage({ title, remark, result, sentence, reasons, sections }: SummaryReport): Markup {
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
<div class="about"><h1>${title}</h1><p class="sentence">${sentence}</p>
<ul class="further">${reasons.map((reason) => html`<li>${reason}</li>`)}</ul><p class="facts">${remark}</p></div>
</header>
<main>${sections.map(({ title, blocks }) => html`<section><h2>${title}</h2>${blocks.map(block)}</section>`)}</main>`;
}

function renderMarkdown({ title, remark, result, sentence, reasons, sections }: SummaryReport): string {
  const cell = (each: Cell) => (typeof each === 'string' ? asWritten(each) : `[${each.text}](${each.href})`);
  const block = (each: Block) => {
    if (typeof each === 'string') return asWritten(each);
    if ('svg' in each) return `![${each.title}](${each.name}.svg)`;
    const rows = [each.head, each.head.map(() => '---'), ...each.rows.map((row) => row.map(cell))];
    return rows.map((row) => `| ${row.join(' | ')} |`).join('\n');
  };
  const parts = [
    `# ${title}`,
    `**${OUTCOMES[result].word}.** ${sentence} ${remark}`,
    reasons.map((reason) => `- ${asWritten(reason)}`).join('\n'),
    ...sections.flatMap(({ title, blocks }) => [`## ${title}`, ...blocks.map(block)]),
  ];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}
