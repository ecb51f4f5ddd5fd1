/** Prints a result as Markdown, for the summary of a CI job and the comment on a pull request. */
import { asCode, asCodeBlock, asWritten } from '../../basics/markdown_text.ts';
import { escapeMarkup } from '../../basics/markup.ts';
import { describeExample } from './anomaly.ts';
import {
  type Block,
  type Figure,
  type Group,
  OUTCOMES,
  type Piece,
  piecesOf,
  plainText,
  type ResultDocument,
  type Row,
  shownIn,
  type Table,
  type Text,
  textOfCell,
} from './document.ts';
import { codeLines, logLines, traceLines } from './monospace.ts';

/** The number of columns of a code block that a comment shows without scrolling. */
const CODE_WIDTH = 100;

export function printMarkdown(result: ResultDocument): string {
  const { outcome, word, title, headline, story = [], findings = [], figures = [], remarks = [], facts = [] } = result;
  const verdict = outcome === undefined ? '' : `${OUTCOMES[outcome].emoji} ${word ?? OUTCOMES[outcome].word}: `;
  const paragraphs = [
    `### ${verdict}${asWritten(title)}`,
    `**${asWritten(headline)}**`,
    [...rowLines(story), ...findings.map((finding) => `- ${asWritten(finding)}`)].join('\n'),
    figureLine(figures),
    rowLines(remarks).join('\n'),
    ...paragraphsOf(result.top),
    codeBlock(shownIn('markdown', result.steps).map(({ command }) => command)),
    ...shownIn('markdown', result.sections).flatMap(({ title, blocks }) => group({ look: 'plain', title, blocks })),
    `<sub>${[...facts.map(asWritten), asCode(result.id)].join(' · ')}</sub>`,
  ];
  return `${paragraphs.filter((text) => text !== '').join('\n\n')}\n`;
}

function paragraphsOf(blocks: readonly Block[] | undefined): string[] {
  return shownIn('markdown', blocks)
    .flatMap(print)
    .filter((text) => text !== '');
}

function print(block: Block): string | string[] {
  switch (block.kind) {
    case 'text':
      return inline(block.text);
    case 'list':
      return block.items
        .flatMap((item) =>
          typeof item === 'object' && 'items' in item
            ? [`- ${inline(item.text)}`, ...item.items.map((each) => `  - ${inline(each)}`)]
            : `- ${inline(item)}`,
        )
        .join('\n');
    case 'rows':
      return rowLines(block.rows).join('\n');
    case 'names':
      return asWritten(block.before + block.names.join(', ') + block.after);
    case 'code':
      return codeBlock(codeLines(block.text, CODE_WIDTH));
    case 'figures':
      return figureLine(block.figures);
    case 'table':
      return table(block);
    case 'group':
      return group(block);
    case 'log':
      return codeBlock(logLines(block.lines));
    case 'example':
      return codeBlock([describeExample(block.example)]);
    case 'trace':
      return codeBlock([block.title, ...traceLines(block, CODE_WIDTH)]);
    case 'picture':
      return `![${asWritten(block.title)}](${block.file})`;
    case 'mermaid':
      return ['```mermaid', ...block.lines, '```'].join('\n');
    default:
      return [];
  }
}

/** Each piece is escaped by itself, and keeps the spaces at its ends. */
function inline(text: Text): string {
  return piecesOf(text)
    .map((piece) => piece.text.replace(/\S(.*\S)?/s, (core) => styled({ ...piece, text: core })).replace(/\s/g, ' '))
    .join('');
}

function styled({ text, look, mark, href }: Piece): string {
  if (look === 'link') return `[${asWritten(text)}](${href})`;
  if (look === 'badge') return asWritten(text).replace(OUTCOMES[mark!].symbol, OUTCOMES[mark!].emoji);
  if (look === 'strong') return `**${asWritten(text)}**`;
  // Plain PromQL can be copied from the file, too.
  if (look === 'code') return /^[\w $:.,=~!"*/+()[\]{}^%-]+$/.test(text) ? `\`${text}\`` : asCode(text);
  return asWritten(text);
}

function codeBlock(lines: readonly string[]): string {
  return lines.length === 0 ? '' : asCodeBlock(lines.join('\n'));
}

function rowLines(rows: readonly Row[]): string[] {
  return rows.map(({ label, text }) => `${label === '' ? '  -' : `- **${asWritten(label)}:**`} ${inline(text)}`);
}

function figureLine(figures: readonly Figure[]): string {
  const texts = figures.map(({ name, value, note, flag }) => {
    const text = [asWritten(name), `**${asWritten(value)}**`, note && asWritten(note)].filter(Boolean).join(' ');
    return flag === undefined ? text : `${text}, ${asWritten(flag)}`;
  });
  return texts.join(' · ');
}

function table({ caption, columns, rows, look }: Table): string[] {
  if (rows.length === 0) return [];
  const lines = [columns, ...rows].map((cells) => `| ${cells.map((cell) => inline(textOfCell(cell))).join(' | ')} |`);
  const rule = `|---|${(look === 'numbers' ? '--:|' : '---|').repeat(columns.length - 1)}`;
  return [caption === undefined ? '' : `*${asWritten(caption)}*`, lines.toSpliced(1, 0, rule).join('\n')];
}

function group({ look, title = '', blocks }: Omit<Group, 'kind'>): string[] {
  const paragraphs = paragraphsOf(blocks);
  if (paragraphs.length === 0 || title === '') return paragraphs;
  if (look !== 'fold') return [`**${asWritten(plainText(title))}**`, ...paragraphs];
  return [`<details><summary>${escapeMarkup(plainText(title))}</summary>`, ...paragraphs, '</details>'];
}
