/** Prints a result for a terminal, which is read from its end: details first, and the answer on the last screen. */
import { printableLine } from '../../basics/printable.ts';
import type { Colors } from '../../basics/text_stream.ts';
import { wrap } from '../../basics/wrap.ts';
import { describeExample } from './anomaly.ts';
import { headedColumns, resultPaints, shorten } from './columns.ts';
import {
  type Answer,
  type Block,
  type Figure,
  type Mark,
  OUTCOMES,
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

export interface Screen {
  /** It is infinite for a file, where nothing is cut or wrapped. */
  readonly width: number;
  readonly colors: Colors;
}

/** A column of prose that would be narrower than this is left out. */
const PROSE_WIDTH_MIN = 12;
const INDENT = '  ';

export function printTerminal(result: ResultDocument, screen: Screen): string {
  const { figures = [], remarks = [], tally } = result;
  const steps = shownIn('terminal', result.steps).map(({ label, command }) => ({ label, text: command }));
  const paragraphs = [
    ...shownIn('terminal', result.sections).map(({ title, blocks }) => titled(title, blocks, screen)),
    rowLines([...figureRows(figures), ...remarks.map((row) => ({ ...row, label: row.label.toLowerCase() }))], screen),
    ...shownIn('terminal', result.top).map((block) => blockLines(block, screen)),
    [...answerLines(result, screen), ...(tally === undefined ? [] : [screen.colors.dim(sentence(tally, screen))])],
    blockLines({ kind: 'rows', rows: steps, isUnbroken: true }, screen),
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

/** Prints one block by itself, for a line of progress. */
export function printBlock(block: Block, screen: Screen): string {
  return blockLines(block, screen).join('\n');
}

function answerLines({ outcome, word, headline, story = [], findings = [] }: Answer, screen: Screen): string[] {
  const { colors, width } = screen;
  const verdict = outcome && `${OUTCOMES[outcome].symbol} ${word ?? OUTCOMES[outcome].word}`;
  const start = verdict === undefined ? '' : `${paintOf(outcome, colors)(colors.bold(verdict))}  `;
  const indent = verdict === undefined ? 0 : verdict.length + 2;
  const first = wrap(printableLine(headline), width - indent, 0).replaceAll('\n', `\n${' '.repeat(indent)}`);
  return [
    start + first,
    ...indented(rowLines(story, { ...screen, width: width - INDENT.length })),
    ...findings.map((finding) => sentence(finding, screen)),
  ];
}

function figureRows(figures: readonly Figure[]): Row[] {
  return [...Map.groupBy(figures, ({ group, name }) => group ?? name)].map(([label, alike]) => {
    const texts = alike.map(({ group, name, value, note }) => [group && name, value, note].filter(Boolean).join(' '));
    return { label: label.toLowerCase(), text: texts.join('   ') };
  });
}

function titled(title: string, blocks: readonly Block[], screen: Screen): string[] {
  const lines = shownIn('terminal', blocks).flatMap((block, place, all) => {
    const isApart = place > 0 && (block.kind === 'table' || block.kind === 'trace' || all[place - 1]!.kind === 'trace');
    return [...(isApart ? [''] : []), ...blockLines(block, screen)];
  });
  const heading = printableLine(title).replace(/^\p{Lu}(?=\p{Ll}+\b)/u, (letter) => letter.toLowerCase());
  return lines.length === 0 || title === '' ? lines : [screen.colors.dim(heading), ...lines];
}

function blockLines(block: Block, screen: Screen): string[] {
  const { width, colors } = screen;
  const narrower = width - INDENT.length;
  switch (block.kind) {
    case 'text':
      return [wrap(printableLine(plainText(block.text)), width, 2)].map(block.look === 'note' ? colors.dim : String);
    case 'list':
      return block.items.flatMap((item) =>
        typeof item === 'object' && 'items' in item
          ? [sentence(item.text, screen), ...indented(item.items.map((each) => sentence(each, screen)))]
          : sentence(item, screen),
      );
    case 'rows':
      return rowLines(block.rows, block.isUnbroken ? { colors, width: Number.POSITIVE_INFINITY } : screen);
    case 'names':
      return [colors.dim(namesLine(block, width))];
    case 'code':
      return indented(codeLines(block.text, narrower));
    case 'figures':
      return rowLines(figureRows(block.figures), screen);
    case 'table':
      return block.rows.length === 0 ? [] : tableLines(block, screen);
    case 'group':
      return titled(plainText(block.title ?? ''), block.blocks, screen);
    case 'log':
      return indented(logLines(block.lines).map((line) => shorten(line, narrower)));
    case 'example':
      return indented(describeExample(block.example).split('\n'));
    case 'trace':
      return [colors.dim(block.title), ...indented(traceLines(block, narrower))];
    default:
      return [];
  }
}

function paintOf(mark: Mark | undefined, colors: Colors): (text: string) => string {
  return mark === undefined ? String : { ...resultPaints(colors), none: colors.red, warning: colors.yellow }[mark];
}

function indented(lines: readonly string[]): string[] {
  return lines.map((line) => INDENT + line.replaceAll('\n', `\n${INDENT}`));
}

/** Indents and wraps a sentence. A line break in a label's value does not start a new line. */
function sentence(text: Text, { width }: Screen): string {
  return INDENT + wrap(printableLine(plainText(text)), width - INDENT.length, 4);
}

function rowLines(rows: readonly Row[], { width, colors }: Screen): string[] {
  const labelWidth = Math.max(0, ...rows.map(({ label }) => label.length)) + 2;
  return rows.map(({ label, text, mark }) => {
    const paint = mark === undefined ? colors.dim : paintOf(mark, colors);
    const lines = wrap(printableLine(plainText(text)), width - labelWidth, 0);
    return paint(printableLine(label).padEnd(labelWidth)) + lines.replaceAll('\n', `\n${' '.repeat(labelWidth)}`);
  });
}

function namesLine({ before, names, after }: Block & { kind: 'names' }, width: number): string {
  const line = (count: number) => {
    const more = count === names.length ? '' : ` and ${names.length - count} more`;
    return printableLine(`${before}${count === 0 ? names.length : names.slice(0, count).join(', ') + more}${after}`);
  };
  let count = names.length;
  while (count > 0 && line(count).length > width) count -= 1;
  return line(count);
}

function tableLines({ caption, columns, rows, look }: Table, { width, colors }: Screen): string[] {
  const texts = [columns, ...rows.map((row) => row.map((cell) => plainText(textOfCell(cell))))];
  const markAt = (row: number, column: number) => piecesOf(textOfCell(rows[row - 1]![column]!))[0]?.mark;
  const table = headedColumns(look === 'criteria' ? withFittingEnd(texts, width) : texts, colors, (cell, column, row) =>
    paintOf(markAt(row, column), colors)(cell),
  );
  return caption === undefined ? [table] : [colors.dim(printableLine(caption)), table];
}

/** Shortens the last column to fit, or drops it if the terminal is too narrow. */
function withFittingEnd(rows: readonly (readonly string[])[], width: number): string[][] {
  const taken = rows[0]!.slice(0, -1).map((_, column) => Math.max(...rows.map((row) => row[column]!.length)) + 2);
  const left = width - taken.reduce((sum, each) => sum + each, 0);
  return rows.map((row) => [...row.slice(0, -1), ...(left < PROSE_WIDTH_MIN ? [] : [shorten(row.at(-1)!, left)])]);
}
