/**
 * Records spans with OpenTelemetry's global tracer, which does nothing unless `startTelemetry` has started the SDK. The work
 * for a request may be batched or done at another node, so it carries the W3C `traceparent` of its request.
 */
import { type Attributes, createTraceState, ROOT_CONTEXT, type SpanKind, TraceFlags, trace } from '@opentelemetry/api';

export const TRACEPARENT_LENGTH = 55;
/** The default name of the instrumentation scope. */
export const SCOPE = 'gameday';

/** Matches the header of a sampled trace. Nodes use this format between them, whatever `OTEL_PROPAGATORS` says. */
const TRACEPARENT = /^00-(?!0{32})([0-9a-f]{32})-(?!0{16})([0-9a-f]{16})-[0-9a-f][13579bdf]$/;
/** A larger difference between the two clocks means that the wall clock has been set since the process started. */
const CLOCK_STEP_MS = 5;

/** Identifies the span of a traced request, which is the parent of the work that is done for it. */
export interface Trace {
  readonly traceId: string;
  readonly spanId: string;
  /** This and `tracestate` are the values of the W3C headers. */
  readonly traceparent: string;
  readonly tracestate: string | undefined;
}

export interface SpanDetails {
  /** The name of the instrumentation scope; `gameday` by default. */
  readonly scope?: string;
  readonly kind?: SpanKind;
  readonly attributes?: Attributes;
  readonly tracestate?: string;
}

/**
 * Records a span that ends now. Does nothing if `traceparent` is absent, malformed or not sampled.
 * @param startMs a value of `performance.now()`
 */
export function recordSpan(
  name: string,
  traceparent: string | undefined,
  startMs: number,
  details: SpanDetails = {},
): void {
  const ids = traceparent === undefined ? null : TRACEPARENT.exec(traceparent);
  if (ids === null) return;
  const { scope = SCOPE, kind, attributes, tracestate } = details;
  const parent = trace.setSpanContext(ROOT_CONTEXT, {
    traceId: ids[1]!,
    spanId: ids[2]!,
    traceFlags: TraceFlags.SAMPLED,
    traceState: tracestate ? createTraceState(tracestate) : undefined,
    isRemote: true,
  });
  const originMs = clockOriginMs();
  const span = trace.getTracer(scope).startSpan(name, { kind, attributes, startTime: originMs + startMs }, parent);
  span.end(originMs + performance.now());
}

/**
 * Returns the epoch time at which `performance.now()` was 0. The SDK would time each span by `Date.now()`, whose whole
 * milliseconds change the order of short spans.
 */
export function clockOriginMs(): number {
  const stepMs = Date.now() - performance.timeOrigin - performance.now();
  return performance.timeOrigin + (Math.abs(stepMs) > CLOCK_STEP_MS ? stepMs : 0);
}
