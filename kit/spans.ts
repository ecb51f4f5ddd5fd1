/**
 * Spans of the work for a request, which may be batched or done at another node. The work carries the W3C `traceparent` of its
 * request, and its span is recorded when it is over. Without a receiver nothing is recorded.
 */
import { TraceFlags } from '@opentelemetry/api';
import type { SpanDetails, SpanSink } from './span_sink.ts';

/** Characters of a `traceparent`. */
export const TRACEPARENT_LENGTH = 55;
/** Of a sampled trace. Nodes use this format between them, whichever propagators `OTEL_PROPAGATORS` names. */
const TRACEPARENT = /^00-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f][13579bdf]$/;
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
  if (sink === null || traceparent === undefined || !TRACEPARENT.test(traceparent)) return;
  const traceId = traceparent.slice(3, 35);
  const parentId = traceparent.slice(36, 52);
  if (!sink.samples(traceId, { traceId, spanId: parentId, traceFlags: TraceFlags.SAMPLED, isRemote: true })) return;
  sink.record(name, { traceId, spanId: sink.newId(16), parentId }, startMs, details);
}
