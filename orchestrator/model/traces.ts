/** The traces that a run stores. Times are epoch milliseconds, with fractions. */

export interface TraceSpan {
  readonly trace: string;
  readonly id: string;
  readonly parent?: string;
  readonly name: string;
  /** The process that recorded the span: `k6`, `node 1`, or the name of a service. */
  readonly source: string;
  readonly from: number;
  readonly to: number;
  readonly error?: string;
  /** Set if the span serves a `request`, or is a `probe`: a health check or a scrape. */
  readonly kind?: 'request' | 'probe';
}

/** What decides whether a trace is kept and shown. */
export interface TraceOutline {
  /** From the start of the first span to the end of the last. */
  readonly whole: { readonly from: number; readonly to: number };
  /** The root or, if that was not recorded, the longest request. */
  readonly top: TraceSpan;
  /** False for background work, such as a poll of a queue. */
  readonly isRequest: boolean;
  /** 2 if the top span has failed, 1 if another one has, and otherwise 0. */
  readonly failure: number;
}

/** Adds a span to the outline of its trace. */
export function outline(known: TraceOutline | undefined, span: TraceSpan): TraceOutline {
  const { whole = span, top: before = span, isRequest = false, failure = 0 } = known ?? {};
  const rank = ({ parent, kind }: TraceSpan) => (parent === undefined ? 2 : Number(kind !== undefined));
  const top = (rank(span) - rank(before) || lengthOf(span) - lengthOf(before)) > 0 ? span : before;
  return {
    whole: { from: Math.min(whole.from, span.from), to: Math.max(whole.to, span.to) },
    top,
    isRequest: isRequest || span.kind === 'request' || span.source === 'k6',
    failure: top.error === undefined ? Number(failure > 0 || span.error !== undefined) : 2,
  };
}

/** Returns at most `count` of the spans, in their order: the failed ones for up to half, and then the longest. */
export function tellingSpans<Given extends Pick<TraceSpan, 'from' | 'to' | 'error'>>(
  spans: readonly Given[],
  count: number,
): Given[] {
  const longest = spans.toSorted((a, b) => lengthOf(b) - lengthOf(a));
  const failed = longest.filter(({ error }) => error !== undefined).slice(0, count / 2);
  const kept = new Set([...new Set([...failed, ...longest.slice(0, count)])].slice(0, count));
  return spans.filter((span) => kept.has(span));
}

function lengthOf({ from, to }: TraceOutline['whole']): number {
  return to - from;
}

/** One trace, ready to be drawn. */
export interface Waterfall {
  readonly trace: string;
  readonly from: number;
  /** The end of what the criterion measures. Spans may end later. */
  readonly to: number;
  /** Each span is followed by its children. */
  readonly spans: readonly (Omit<TraceSpan, 'trace' | 'id' | 'parent' | 'kind'> & { readonly depth: number })[];
  /** The number of spans that are left out. */
  readonly omitted: number;
}

/** The slowest or failed traces behind findings on latency or errors. */
export interface SlowTraces {
  /** The alerts, and the metrics of thresholds and the objectives that were missed. */
  readonly alerts: readonly string[];
  /** Set if the traces were chosen because they failed. */
  readonly haveFailed?: true;
  /** The faults that were active during these traces, in words. */
  readonly faults: readonly string[];
  readonly traces: readonly Waterfall[];
}
