/**
 * A span for each sampled HTTP request. It decides before OpenTelemetry is asked, so the other requests cost one random number. No
 * context is current: whoever works on a request is handed its trace.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { propagation, ROOT_CONTEXT, SpanKind, SpanStatusCode, trace } from '@opentelemetry/api';
import type { Trace } from './spans.ts';

/** The status that proxies log when a client disconnects before the response. */
export const STATUS_CLIENT_GONE = 499;

export interface RequestTrace extends Trace {
  /** Ends the request's span; call it once. @param status of the response, or `STATUS_CLIENT_GONE` */
  end(status: number): void;
}

export interface RequestTracing {
  /** The only headers that `begin` reads, in lower case. */
  readonly headerNames: readonly string[];
  /**
   * Null if the request is not traced.
   * @param route the pattern, such as `/things/:id`; undefined if none matches
   * @param url the path, with or without its query
   */
  begin(method: string, route: string | undefined, url: string, headers: IncomingHttpHeaders): RequestTrace | null;
}

/** The headers of propagators that name no trace. */
const OTHER_HEADERS = ['tracestate', 'baggage'];

/** @param ratio share of the requests without a caller's trace that start a trace */
export function traceRequests(ratio: number): RequestTracing {
  const tracer = trace.getTracer('gameday');
  const headerNames = propagation.fields();
  const traceHeaders = headerNames.filter((name) => !OTHER_HEADERS.includes(name));
  const begin: RequestTracing['begin'] = (method, route, url, headers) => {
    const hasParent = traceHeaders.some((name) => headers[name] !== undefined);
    if (!hasParent && Math.random() >= ratio) return null;
    // Without the query, which may hold what users store.
    const attributes = { 'http.request.method': method, 'http.route': route, 'url.path': url.split('?', 1)[0] };
    const parent = propagation.extract(ROOT_CONTEXT, headers);
    const name = route === undefined ? method : `${method} ${route}`;
    const span = tracer.startSpan(name, { kind: SpanKind.SERVER, attributes }, parent);
    if (!span.isRecording()) return null;
    const { traceId, spanId, traceState } = span.spanContext();
    const end = (status: number) => {
      const isAnswered = status !== STATUS_CLIENT_GONE;
      if (isAnswered) span.setAttribute('http.response.status_code', status);
      const message = isAnswered ? `status ${status}` : 'the client gave up';
      if (!isAnswered || status >= 500) span.setStatus({ code: SpanStatusCode.ERROR, message });
      span.end();
    };
    return { traceId, spanId, traceparent: `00-${traceId}-${spanId}-01`, tracestate: traceState?.serialize(), end };
  };
  return { headerNames, begin };
}
