/** Draws with characters, for a terminal and for the code blocks of Markdown and JUnit. */
import { printableLine } from '../../basics/printable.ts';
import { formatSeconds } from '../model/format.ts';
import { type LogLine, piecesOf, type Text, type Trace } from './document.ts';

const BAR = { min: 10, max: 40 };
const NAME_MAX = 32;
const SLOW_MARK = '◀ slow';

/** Returns the lines of a piece of code, with carets under its marked part. */
export function codeLines(code: Text, width = Number.POSITIVE_INFINITY): string[] {
  const pieces = piecesOf(code).map(({ text, look }) => ({
    text: text.split(/\r?\n/).map(printableLine).join('\n'),
    under: look === 'marked' ? '^' : ' ',
  }));
  const carets = pieces
    .map(({ text, under }) => text.replaceAll(/[^\n]/g, under))
    .join('')
    .split('\n');
  const lines = pieces
    .map(({ text }) => text)
    .join('')
    .split('\n');
  if (!carets.some((line) => line.includes('^'))) return lines;
  return lines.flatMap((line, place) => {
    const under = cut(carets[place]!, width);
    return cut(line, width).flatMap((part, i) => (under[i]!.includes('^') ? [part, under[i]!.trimEnd()] : [part]));
  });
}

function cut(line: string, width: number): string[] {
  if (line.length <= width) return [line];
  return Array.from({ length: Math.ceil(line.length / width) }, (_, i) => line.slice(i * width, (i + 1) * width));
}

/** Returns lines such as `+0:07.2  node 1  became leader`. */
export function logLines(lines: readonly LogLine[]): string[] {
  const width = Math.max(...lines.map(({ source }) => source.length));
  return lines.map(({ time, source, text, similar }) => `${time}  ${source.padEnd(width)}  ${text}${similar}`);
}

/** Returns a line for each span, one for the axis, and one for each note. */
export function traceLines({ spans, lengthMs, notes }: Trace, width: number): string[] {
  const rows = spans.map((span) => ({
    ...span,
    name: (' '.repeat(span.depth) + span.name).slice(0, NAME_MAX),
    note: [span.isSlow && SLOW_MARK, span.error].filter(Boolean).join(', '),
  }));
  const widest = (key: 'source' | 'name' | 'took' | 'note') => Math.max(0, ...rows.map((row) => row[key].length));
  const indent = widest('source') + widest('name') + widest('took') + 6;
  const cells = Math.max(BAR.min, Math.min(BAR.max, width - indent - widest('note') - 2));
  const lines = rows.map(({ source, name, took, left, right, note }) => {
    const start = Math.min(cells - 1, Math.round(left * cells));
    const length = Math.min(cells - start, Math.round((right - left) * cells));
    const bar = (' '.repeat(start) + ('█'.repeat(length) || '▏')).padEnd(cells);
    const texts = [source.padEnd(widest('source')), name.padEnd(widest('name')), took.padStart(widest('took'))];
    return [...texts, bar, note].join('  ').trimEnd();
  });
  const end = ` ${formatSeconds(lengthMs / 1000)}`;
  const axis = `${' '.repeat(indent)}${'0 '.padEnd(cells - end.length, '─')}${end}`;
  return [...lines, axis, ...notes];
}
