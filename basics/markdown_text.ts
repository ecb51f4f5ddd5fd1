/**
 * Escapes text from users and nodes for Markdown. It then appears as it was written, and on GitHub it mentions no
 * person or issue.
 */
import { printable, withoutColors } from './printable.ts';

/**
 * Patterns that GitHub turns into links or markup: people (`@name`), issues (`#12`, `GH-12`, `org/repo#1`), commits, URLs (that of an issue
 * mentions it), emoji and formulas. It leaves them alone inside `code`.
 */
const REFERENCE = /@|#\d|\bgh-\d|\b[0-9a-f]{7,40}\b|:\/\/|\bwww\.|:[\w+-]+:|\$/i;

/** Words that start a list, a heading or a rule at the beginning of a line. */
const BLOCK = /^(?:[-+=]+|\d+[.)])$/;

/** Escapes text as one line that has no markup, no HTML and no end of a table cell. */
export function asWritten(text: string): string {
  const [first = '', ...rest] = visible(text).trim().split(/\s+/);
  return [BLOCK.test(first) ? entities(first) : word(first), ...rest.map(word)].join(' ');
}

/** Escapes text as inline code. Characters without a meaning in Markdown stay readable in the file. */
export function asCode(text: string): string {
  return `<code>${visible(text)
    .trim()
    .replace(/\s+/g, ' ')
    .replace(/[^\p{L}\p{N}\p{M}\s,()=/-]/gu, entity)}</code>`;
}

/** Returns a fenced code block, which also ends a list before it. No text can end it, since the fence is longer. */
export function asCodeBlock(text: string): string {
  const lines = text.split(/[\r\n]+/).map((line) => printable(withoutColors(line)));
  const longest = (lines.join('\n').match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2);
  const fence = '`'.repeat(longest + 1);
  return [fence, ...lines, fence].join('\n');
}

function word(text: string): string {
  const [, before = '', core = '', after = ''] = /^(\(*)(.*?)([),.;]*)$/s.exec(text) ?? [];
  if (REFERENCE.test(text)) return `${before}${asCode(core)}${after}`;
  return text.replace(/[\\|&<>`*_[\]~#]/g, (it) => (/[\\|&<>]/.test(it) ? entity(it) : `\\${it}`));
}

function entities(text: string): string {
  return text.replace(/[^\p{L}\p{N}\p{M}\s]/gu, entity);
}

function entity(character: string): string {
  return `&#${character.codePointAt(0)};`;
}

/** Removes colours, and writes control characters as text. Tabs and line breaks become spaces. */
function visible(text: string): string {
  return printable(withoutColors(text).replace(/\s/g, ' ')).replace(/\p{Cs}/gu, '\ufffd');
}
