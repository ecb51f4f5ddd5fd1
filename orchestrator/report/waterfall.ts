/** Slow traces in words and as text, for the terminal and for Markdown. The page draws the same rows. */
import type { SlowTraces, Waterfall } from '../model/traces.ts';
import { formatOffset, formatSeconds } from './format.ts';

const BAR = { min: 10, max: 40 };
const NAME_MAX = 32;

export function slowTitle({ alerts }: SlowTraces): string {
  return `Slowest traces of ${alerts.join(', ')}`;
}

export function activeFaultsText({ faults }: SlowTraces): string {
  return faults.length === 0
    ? 'No fault was active.'
    : `Active fault${faults.length === 1 ? '' : 's'}: ${faults.join('; ')}`;
}

/** `1.2 s at +0:25, trace 0af7…` @param origin the start of the load */
export function traceTitle({ trace, from, to, omitted }: Waterfall, origin: number): string {
  const more = omitted === 0 ? '' : ` (without ${omitted} shorter spans)`;
  return `${formatSeconds((to - from) / 1000)} at ${formatOffset(from - origin)}, trace ${trace}${more}`;
}

/** Each span with its length in words, and its place in the trace from 0 to 1. */
export function rowsOf({ spans, from, to }: Waterfall) {
  const place = (time: number) => Math.min(1, Math.max(0, (time - from) / (to - from || 1)));
  return spans.map((span) => ({
    ...span,
    left: place(span.from),
    right: place(span.to),
    took: formatSeconds((span.to - span.from) / 1000),
  }));
}

export function waterfallLines(waterfall: Waterfall, width: number): string[] {
  const rows = rowsOf(waterfall).map((row) => ({
    ...row,
    name: (' '.repeat(row.depth) + row.name).slice(0, NAME_MAX),
  }));
  const widest = (key: 'source' | 'name' | 'took' | 'error') => Math.max(...rows.map((row) => row[key]?.length ?? 0));
  const taken = widest('source') + widest('name') + widest('took') + widest('error') + 8;
  const cells = Math.max(BAR.min, Math.min(BAR.max, width - taken));
  return rows.map(({ source, name, took, left, right, error = '' }) => {
    const start = Math.min(cells - 1, Math.round(left * cells));
    const length = Math.min(cells - start, Math.round((right - left) * cells));
    const bar = (' '.repeat(start) + ('█'.repeat(length) || '▏')).padEnd(cells);
    const texts = [source.padEnd(widest('source')), name.padEnd(widest('name')), took.padStart(widest('took'))];
    return [...texts, bar, error].join('  ').trimEnd();
  });
}
