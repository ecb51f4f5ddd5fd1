/** Describes slow traces as text, for the terminal and for Markdown. The page draws the same rows. */

import { formatOffset, formatSeconds } from '../model/format.ts';
import type { RunRecord } from '../model/record.ts';
import type { SlowTraces, Waterfall } from '../model/traces.ts';
import { loadStart } from './input.ts';
import { findSlowSpan } from './slow_span.ts';

const BAR = { min: 10, max: 40 };
const NAME_MAX = 32;
const SOURCE_MAX = 20;
/** A longer error stands below the waterfall. */
const ERROR_MAX = 20;
const SLOW_MARK = '◀ slow';

/** Returns the slowest traces of a run as text that is at most `width` columns wide, for the terminal and for Markdown. */
export function describeSlowTraces(record: RunRecord, width: number) {
  return (record.verdict?.slowTraces ?? []).map((slow) => ({
    title: slowTitle(slow),
    faults: activeFaultsText(slow),
    waterfalls: slow.traces.map((trace) => ({
      heading: traceTitle(trace, loadStart(record)),
      lines: waterfallLines(trace, width),
    })),
  }));
}

export function slowTitle({ alerts, haveFailed }: SlowTraces): string {
  return `${haveFailed ? 'Failed' : 'Slowest'} traces of ${alerts.join(', ')}`;
}

export function activeFaultsText({ faults }: SlowTraces): string {
  return faults.length === 0
    ? 'No fault was active.'
    : `Active fault${faults.length === 1 ? '' : 's'}: ${faults.join('; ')}`;
}

/**
 * Returns a title such as `1.2 s at +0:25, trace 0af7…`
 * @param origin the start of the load
 */
export function traceTitle({ trace, from, to, omitted }: Waterfall, origin: number): string {
  const more = omitted === 0 ? '' : ` (without ${omitted} shorter spans)`;
  return `${formatSeconds((to - from) / 1000)} at ${formatOffset(from - origin)}, trace ${trace}${more}`;
}

/** Names the span that took most time; undefined for a trace without a length. */
export function slowSpanText(waterfall: Waterfall): string | undefined {
  const slow = findSlowSpan(waterfall);
  if (slow === undefined) return undefined;
  const { name, source, depth } = waterfall.spans[slow.place]!;
  const hasChildren = (waterfall.spans[slow.place + 1]?.depth ?? 0) > depth;
  const whole = formatSeconds((waterfall.to - waterfall.from) / 1000);
  return `${formatSeconds(slow.ownMs / 1000)} of the ${whole} were spent in "${name}" at ${source}${hasChildren ? ', outside the spans below it' : ''}.`;
}

function longErrors({ spans }: Waterfall): string[] {
  return [...new Set(spans.flatMap(({ error = '' }) => (error.length > ERROR_MAX ? error : [])))];
}

/** Returns a line for each error that its row only numbers. */
export function errorNotes(waterfall: Waterfall): string[] {
  return longErrors(waterfall).map((error, place) => `error ${place + 1}: ${error}`);
}

/** Returns each span with its formatted duration, and its position in the trace from 0 to 1. */
export function waterfallRows(waterfall: Waterfall) {
  const { spans, from, to } = waterfall;
  const place = (time: number) => Math.min(1, Math.max(0, (time - from) / (to - from || 1)));
  const slow = findSlowSpan(waterfall);
  const long = longErrors(waterfall);
  return spans.map((span, index) => ({
    ...span,
    source: span.source.slice(0, SOURCE_MAX),
    error: long.includes(span.error!) ? `error ${long.indexOf(span.error!) + 1}` : span.error,
    left: place(span.from),
    right: place(span.to),
    took: formatSeconds((span.to - span.from) / 1000),
    isSlow: index === slow?.place,
  }));
}

/** Returns a line for each span, one for the axis, and one for each long error. */
function waterfallLines(waterfall: Waterfall, width: number): string[] {
  const rows = waterfallRows(waterfall).map((row) => ({
    ...row,
    name: (' '.repeat(row.depth) + row.name).slice(0, NAME_MAX),
    note: [row.isSlow && SLOW_MARK, row.error].filter(Boolean).join(', '),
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
  const end = ` ${formatSeconds((waterfall.to - waterfall.from) / 1000)}`;
  const axis = `${' '.repeat(indent)}${'0 '.padEnd(cells - end.length, '─')}${end}`;
  return [...lines, axis, ...errorNotes(waterfall)];
}
