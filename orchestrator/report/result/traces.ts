/** The slowest or failed traces behind a run's findings. */
import { formatOffset, formatSeconds } from '../../model/format.ts';
import type { RunRecord } from '../../model/record.ts';
import type { SlowTraces, Waterfall } from '../../model/traces.ts';
import type { Block, Section, Trace } from '../../print/document.ts';
import { loadStart } from '../input.ts';
import { findSlowSpan } from '../slow_span.ts';

const SOURCE_MAX = 20;
/** A longer error stands below the waterfall. */
const ERROR_MAX = 20;

export function tracesSection(record: RunRecord): Section | undefined {
  const blocks = record.verdict?.slowTraces?.map((slow) => groupOf(slow, loadStart(record)));
  return blocks && { id: 'traces', title: 'Traces', link: 'Traces', isOpen: true, blocks };
}

function groupOf({ alerts, haveFailed, faults, traces }: SlowTraces, origin: number): Block {
  const active = `Active fault${faults.length === 1 ? '' : 's'}: ${faults.join('; ')}`;
  return {
    kind: 'group',
    look: 'plain',
    title: `${haveFailed ? 'Failed' : 'Slowest'} traces of ${alerts.join(', ')}`,
    blocks: [
      { kind: 'text', look: 'lead', text: faults.length === 0 ? 'No fault was active.' : active },
      ...traces.map((trace, place) => traceOf(trace, origin, place === 0)),
    ],
  };
}

function traceOf(waterfall: Waterfall, origin: number, isOpen: boolean): Trace {
  const { trace, spans, from, to, omitted } = waterfall;
  const place = (time: number) => Math.min(1, Math.max(0, (time - from) / (to - from || 1)));
  const slow = findSlowSpan(waterfall);
  const long = [...new Set(spans.flatMap(({ error = '' }) => (error.length > ERROR_MAX ? error : [])))];
  const more = omitted === 0 ? '' : ` (without ${omitted} shorter spans)`;
  return {
    kind: 'trace',
    title: `${formatSeconds((to - from) / 1000)} at ${formatOffset(from - origin)}, trace ${trace}${more}`,
    isOpen,
    lengthMs: to - from,
    summary: slow && slowSpanText(waterfall, slow.place, slow.ownMs),
    notes: long.map((error, index) => `error ${index + 1}: ${error}`),
    spans: spans.map((span, index) => ({
      source: span.source.slice(0, SOURCE_MAX),
      name: span.name,
      depth: span.depth,
      error: long.includes(span.error!) ? `error ${long.indexOf(span.error!) + 1}` : span.error,
      left: place(span.from),
      right: place(span.to),
      took: formatSeconds((span.to - span.from) / 1000),
      isSlow: index === slow?.place,
    })),
  };
}

function slowSpanText({ spans, from, to }: Waterfall, place: number, ownMs: number): string {
  const { name, source, depth } = spans[place]!;
  const hasChildren = (spans[place + 1]?.depth ?? 0) > depth;
  const whole = formatSeconds((to - from) / 1000);
  return `${formatSeconds(ownMs / 1000)} of the ${whole} were spent in "${name}" at ${source}${hasChildren ? ', outside the spans below it' : ''}.`;
}
