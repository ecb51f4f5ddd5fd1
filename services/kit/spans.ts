/**
 * Spans of the work for a request, which may be batched or done at another node. The work carries the W3C `traceparent` of its
 * request, and its span is recorded when it is over. Without a receiver nothing is recorded.
 */
import type { SpanDetails, SpanSink } from './span_sink.ts';

/** Characters of a `traceparent`. */
export const TRACEPARENT_LENGTH = 55;
const NO_DETAILS: SpanDetails = {};

/** The span of a traced request, as the parent of the work that is done for it. */
export interface Trace {
  readonly traceId: string;
  readonly spanId: string;
  /** The W3C headers of that name. */
  readonly traceparent: string;
  readonly tracestate: string | undefined;
}

/** One for the process, as OpenTelemetry's SDK is. */
let sink: SpanSink | null = null;

export function recordSpansIn(wanted: SpanSink): void {
  sink = wanted;
}

/** Records a span from `startMs`, a value of `performance.now()`, until now. A `traceparent` that is absent or malformed records none. */
export function recordSpan(name: string, traceparent: string | undefined, startMs: number, details = NO_DETAILS): void {
  if (traceparent !== undefined) sink?.record(name, traceparent, startMs, details);
}
