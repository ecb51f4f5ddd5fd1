/**
 * Spans of the work for a request, which may be batched or done at another node. The work carries the W3C `traceparent` of its
 * request, and its span is recorded when it is over. Without a receiver these functions do nothing.
 */
import {
  type Attributes,
  createTraceState,
  isSpanContextValid,
  ROOT_CONTEXT,
  type SpanKind,
  trace,
} from '@opentelemetry/api';

/** Characters of a `traceparent`. */
export const TRACEPARENT_LENGTH = 55;
/** Beyond this difference the wall clock has been set since the process started. */
const CLOCK_STEP_MS = 5;

/** The span of a traced request, as the parent of the work that is done for it. */
export interface Trace {
  readonly traceId: string;
  readonly spanId: string;
  /** The W3C headers of that name. */
  readonly traceparent: string;
  readonly tracestate: string | undefined;
}

export interface SpanDetails {
  /** The name of the instrumentation scope; `gameday` unless given. */
  readonly scope?: string;
  readonly kind?: SpanKind;
  readonly attributes?: Attributes;
  readonly tracestate?: string;
}

/** Records a span from `startMs`, a value of `performance.now()`, until now. A `traceparent` that is absent or malformed records none. */
export function recordSpan(
  name: string,
  traceparent: string | undefined,
  startMs: number,
  details: SpanDetails = {},
): void {
  if (traceparent === undefined) return;
  const endMs = performance.now();
  // Nodes use this format between them, whichever propagators `OTEL_PROPAGATORS` names.
  const [, traceId = '', spanId = '', flags = ''] = traceparent.split('-');
  const { scope = 'gameday', kind, attributes, tracestate } = details;
  const traceState = tracestate ? createTraceState(tracestate) : undefined;
  const spanContext = { traceId, spanId, traceFlags: Number.parseInt(flags, 16), traceState, isRemote: true };
  if (!isSpanContextValid(spanContext)) return;
  const parent = trace.setSpanContext(ROOT_CONTEXT, spanContext);
  // OpenTelemetry would convert by the wall clock's whole milliseconds, and so change the order of spans.
  const stepMs = Date.now() - performance.timeOrigin - endMs;
  const origin = performance.timeOrigin + (Math.abs(stepMs) > CLOCK_STEP_MS ? stepMs : 0);
  trace
    .getTracer(scope)
    .startSpan(name, { kind, attributes, startTime: origin + startMs }, parent)
    .end(origin + endMs);
}
