/** Orders the spans of a trace for showing, each below its parent. */
import { mask } from '../../../basics/secrets/mask.ts';
import { type TraceSpan, tellingSpans, type Waterfall } from '../../model/traces.ts';
import type { Span } from '../../model/verdict.ts';

/** The most spans shown for a trace, so that three traces fit on two screens. */
const SPANS_MAX = 20;
const TEXT_MAX = 80;

/** Builds the waterfall of a trace. A span whose parent is missing, as after a kill, goes to the top level. */
export function buildWaterfall(spans: readonly TraceSpan[], { from, to }: Span): Waterfall {
  const byId = new Map(spans.map((span) => [span.id, span]));
  const sorted = [...byId.values()].sort((a, b) => a.from - b.from);
  const children = Map.groupBy(sorted, ({ parent }) => (parent !== undefined && byId.has(parent) ? parent : undefined));
  const depths = new Map<TraceSpan, number>();
  // Spans that are their own ancestors have no root, so all spans come last, in case they were not reached.
  const waiting = [...bySource(children.get(undefined) ?? []), ...sorted].map((span) => ({ span, depth: 0 })).reverse();
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    if (depths.has(next.span)) continue;
    depths.set(next.span, next.depth);
    const depth = Math.min(SPANS_MAX, next.depth + 1);
    for (const span of bySource(children.get(next.span.id) ?? []).reverse()) waiting.push({ span, depth });
  }
  const shown = tellingSpans([...depths.keys()], SPANS_MAX).map((span) => ({
    name: shownText(span.name),
    source: shownText(span.source),
    from: span.from,
    to: span.to,
    error: span.error && shownText(span.error),
    depth: depths.get(span)!,
  }));
  return { trace: spans[0]!.trace, from, to, spans: shown, omitted: byId.size - shown.length };
}

function shownText(text: string): string {
  return mask(text, 'message').slice(0, TEXT_MAX);
}

/** Orders the spans so that those of one node stay together. */
function bySource(spans: readonly TraceSpan[]): TraceSpan[] {
  return [...Map.groupBy(spans, ({ source }) => source).values()].flat();
}
