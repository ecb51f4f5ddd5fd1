/** The traces that a run stores. Times are epoch milliseconds, with fractions. */

export interface TraceSpan {
  readonly trace: string;
  readonly id: string;
  readonly parent?: string;
  readonly name: string;
  /** The process that recorded the span: `k6`, `node 1`. */
  readonly source: string;
  readonly from: number;
  readonly to: number;
  readonly error?: string;
}

/** One trace, ready to be drawn. */
export interface Waterfall {
  readonly trace: string;
  readonly from: number;
  /** The end of what the criterion measures. Spans may end later. */
  readonly to: number;
  /** Each span is followed by its children. */
  readonly spans: readonly (Omit<TraceSpan, 'trace' | 'id' | 'parent'> & { readonly depth: number })[];
  /** The number of spans that are left out. */
  readonly omitted: number;
}

/** The slowest traces behind failed criteria about latency or errors. */
export interface SlowTraces {
  readonly alerts: readonly string[];
  /** The faults that were active during these traces, in words. */
  readonly faults: readonly string[];
  readonly traces: readonly Waterfall[];
}
