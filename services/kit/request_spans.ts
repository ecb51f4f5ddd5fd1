/**
 * Starts a span for each sampled HTTP request. The sample is drawn before OpenTelemetry is called, so any other request costs
 * one random number. There is no active context: the code that works on a request gets its trace as an argument.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { propagation, ROOT_CONTEXT, type Span, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api';
import { clockOriginMs, SCOPE, type Trace } from './spans.ts';

/** The status that proxies log when a client disconnects before the response. */
export const STATUS_CLIENT_GONE = 499;

export interface RequestTrace extends Trace {
  /** Ends the request's span. Call it once, with the status of the response or `STATUS_CLIENT_GONE`. */
  end(status: number): void;
}

export interface RequestTracing {
  /**
   * Starts the span of a request. Returns null if the request is not sampled.
   * @param route the pattern, such as `/things/:id`; undefined if none matches
   * @param url the path, with or without its query
   */
  begin(method: string, route: string | undefined, url: string, headers: IncomingHttpHeaders): RequestTrace | null;
}

/** Propagators read these headers too, but they name no trace. */
const OTHER_HEADERS = ['tracestate', 'baggage'];

/** @param ratio the share of requests without a caller's trace that are offered to the SDK's sampler */
export function traceRequests(ratio: number): RequestTracing {
  const tracer = trace.getTracer(SCOPE);
  const traceHeaders = propagation.fields().filter((name) => !OTHER_HEADERS.includes(name));
  return {
    begin(method, route, url, headers) {
      const hasHeader = traceHeaders.some((name) => headers[name] !== undefined);
      const parent = hasHeader ? propagation.extract(ROOT_CONTEXT, headers) : ROOT_CONTEXT;
      const caller = hasHeader ? trace.getSpanContext(parent) : undefined;
      const hasCaller = caller !== undefined && trace.isSpanContextValid(caller);
      if (!hasCaller && Math.random() >= ratio) return null;

      // The query is left out, because it may hold what users store.
      const attributes = { 'http.request.method': method, 'http.route': route, 'url.path': url.split('?', 1)[0] };
      const originMs = clockOriginMs();
      const options = { kind: SpanKind.SERVER, attributes, startTime: originMs + performance.now() };
      const span = tracer.startSpan(route === undefined ? method : `${method} ${route}`, options, parent);
      return span.isRecording() ? wrapSpan(span, originMs) : null;
    },
  };
}

function wrapSpan(span: Span, originMs: number): RequestTrace {
  const { traceId, spanId, traceState } = span.spanContext();
  return {
    traceId,
    spanId,
    traceparent: `00-${traceId}-${spanId}-01`,
    tracestate: traceState?.serialize(),
    end(status) {
      if (status === STATUS_CLIENT_GONE) span.setStatus({ code: SpanStatusCode.ERROR, message: 'the client gave up' });
      else span.setAttribute('http.response.status_code', status);
      if (status >= 500) span.setStatus({ code: SpanStatusCode.ERROR, message: `status ${status}` });
      span.end(originMs + performance.now());
    },
  };
}
