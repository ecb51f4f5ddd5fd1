/** Finds the lines of all logs around a moment. The page's script includes this file, so it imports only types. */
import type { LogFile, LogRow, Pack } from './data.ts';

/** Lines are ordered by their time, then by their log, and then as in that log. */
export interface LogPosition {
  readonly at: number;
  readonly source: number;
  readonly line: number;
}

export interface FoundLine extends LogPosition {
  readonly text: string;
  /** `gap`: it stands for lines that the page had no room for. */
  readonly kind: 'line' | 'new' | 'gap' | 'moment';
}

export interface LogQuery {
  /** Words that a line must have. One that begins with `-` must be absent, unless it is in quotes. */
  readonly filter: string;
  /** The name of a source, or empty for all. */
  readonly source: string;
  readonly isOnlyNew: boolean;
}

export function comparePositions(a: LogPosition, b: LogPosition): number {
  return a.at - b.at || a.source - b.source || a.line - b.line;
}

function filterTest(filter: string): (text: string) => boolean {
  const terms = [...filter.toLowerCase().matchAll(/(-?)(?:"([^"]+)"|(\S+))/g)];
  return (text) => {
    const lower = text.toLowerCase();
    return terms.every(([, minus, quoted, word]) => lower.includes(quoted ?? word ?? '') === (minus === ''));
  };
}

export interface LogSearch {
  readonly sources: readonly LogFile[];
  readonly query: LogQuery;
  /** Resolves to null if the page lacks the pack. */
  unpack(pack: Pack): Promise<readonly LogRow[] | null>;
}

/**
 * Returns up to `count` matching lines, the nearest first.
 * @param direction 1 for those from `start` on, -1 for those before it
 */
export async function findLines(
  search: LogSearch,
  start: LogPosition,
  direction: 1 | -1,
  count: number,
): Promise<FoundLine[]> {
  const { sources, query } = search;
  const matches = filterTest(query.filter);
  const found = sources.map(async ({ name, file, packs, newPatterns }, source) => {
    const lines: FoundLine[] = [];
    const news = new Set(newPatterns);
    if ((query.source !== '' && query.source !== name) || (query.isOnlyNew && news.size === 0)) return lines;
    const ahead =
      direction === 1
        ? packs.filter(({ to }) => to >= start.at)
        : packs.filter(({ from }) => from <= start.at).reverse();
    for (const pack of ahead) {
      if (lines.length >= count) break;
      const rows = await search.unpack(pack);
      if (rows === null && lines.at(-1)?.kind !== 'gap') {
        const at = direction === 1 ? Math.max(start.at, pack.from) : Math.min(start.at, pack.to);
        const text = `This part of the log does not fit in the report: see ${file}`;
        lines.push({ at, source, line: (lines.at(-1)?.line ?? 0) + direction, kind: 'gap', text });
      }
      for (const [at, line, pattern, text] of (direction === 1 ? rows : rows?.toReversed()) ?? []) {
        const isBefore = comparePositions({ at, source, line }, start) < 0;
        if (isBefore === (direction === 1) || (query.isOnlyNew && !news.has(pattern)) || !matches(text)) continue;
        lines.push({ at, source, line, text, kind: news.has(pattern) ? 'new' : 'line' });
      }
    }
    return lines.slice(0, count);
  });
  const merged = (await Promise.all(found)).flat().sort((a, b) => direction * comparePositions(a, b));
  return merged.slice(0, count);
}
