/** Puts the spans of one trace in the order in which they are drawn. */
import { groupBy } from '../../../basics/group_by.ts';
import type { TraceSpan, Waterfall } from '../../model/traces.ts';
import type { Span } from '../../model/verdict.ts';

/** The most spans shown for a trace, so that three traces fit on two screens. */
const SPANS_MAX = 20;

/** Builds the waterfall of a trace. A span whose parent is missing, as after a kill, goes to the top level. */
export function buildWaterfall(spans: readonly TraceSpan[], { from, to }: Span): Waterfall {
  const byId = new Map(spans.map((span) => [span.id, span]));
  const sorted = [...byId.values()].sort((a, b) => a.from - b.from);
  const children = groupBy(sorted, ({ parent }) => (parent !== undefined && byId.has(parent) ? parent : undefined));
  const below = (parent: string | undefined, depth: number): Waterfall['spans'] =>
    (depth < SPANS_MAX ? bySource(children.get(parent) ?? []) : []).flatMap(({ trace: _, parent: __, id, ...span }) => [
      { ...span, depth },
      ...below(id, depth + 1),
    ]);
  const all = below(undefined, 0);
  const longest = new Set(all.toSorted((a, b) => b.to - b.from - (a.to - a.from)).slice(0, SPANS_MAX));
  const shown = all.filter((span) => longest.has(span));
  return { trace: spans[0]!.trace, from, to, spans: shown, omitted: byId.size - shown.length };
}

/** Orders the spans so that those of one node stay together. */
function bySource(spans: readonly TraceSpan[]): TraceSpan[] {
  return [...groupBy(spans, ({ source }) => source).values()].flat();
}
