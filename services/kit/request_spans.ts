/**
 * A span for each sampled HTTP request. It decides before OpenTelemetry is asked, so the other requests cost one random number. No
 * context is current: whoever works on a request is handed its trace.
 */
import type { IncomingHttpHeaders } from 'node:http';
import {
  type Attributes,
  isSpanContextValid,
  propagation,
  ROOT_CONTEXT,
  type SpanContext,
  SpanKind,
  trace,
} from '@opentelemetry/api';
import type { SpanSink } from './span_sink.ts';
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
export function traceRequests(sink: SpanSink, ratio: number): RequestTracing {
  const headerNames = propagation.fields();
  const traceHeaders = headerNames.filter((name) => !OTHER_HEADERS.includes(name));
  const parentIn = (headers: IncomingHttpHeaders): SpanContext | undefined => {
    for (const name of traceHeaders) if (headers[name] !== undefined) return extractParent(headers);
    return undefined;
  };
  const begin: RequestTracing['begin'] = (method, route, url, headers) => {
    const parent = parentIn(headers);
    if (parent === undefined && Math.random() >= ratio) return null;
    return RequestSpan.begin(sink, parent, { method, route, url });
  };
  return { headerNames, begin };
}

function extractParent(headers: IncomingHttpHeaders): SpanContext | undefined {
  const parent = trace.getSpanContext(propagation.extract(ROOT_CONTEXT, headers));
  return parent !== undefined && isSpanContextValid(parent) ? parent : undefined;
}

interface RequestLine {
  readonly method: string;
  readonly route: string | undefined;
  readonly url: string;
}

class RequestSpan implements RequestTrace {
  readonly traceId: string;
  readonly spanId: string;
  readonly traceparent: string;
  readonly tracestate: string | undefined;
  readonly #sink: SpanSink;
  readonly #parentId: string | undefined;
  readonly #line: RequestLine;
  readonly #startMs = performance.now();

  static begin(sink: SpanSink, parent: SpanContext | undefined, line: RequestLine): RequestSpan | null {
    const traceId = parent?.traceId ?? sink.newId(32);
    return sink.samples(traceId, parent) ? new RequestSpan(sink, traceId, parent, line) : null;
  }

  private constructor(sink: SpanSink, traceId: string, parent: SpanContext | undefined, line: RequestLine) {
    this.traceId = traceId;
    this.spanId = sink.newId(16);
    this.traceparent = `00-${traceId}-${this.spanId}-01`;
    this.tracestate = parent?.traceState?.serialize();
    this.#sink = sink;
    this.#parentId = parent?.spanId;
    this.#line = line;
  }

  end(status: number): void {
    const { traceId, spanId, tracestate } = this;
    const { method, route, url } = this.#line;
    const attributes: Attributes = { 'http.request.method': method };
    if (route !== undefined) attributes['http.route'] = route;
    // Without the query, which may hold what users store.
    const queryAt = url.indexOf('?');
    attributes['url.path'] = queryAt < 0 ? url : url.slice(0, queryAt);
    if (status !== STATUS_CLIENT_GONE) attributes['http.response.status_code'] = status;
    const name = route === undefined ? method : `${method} ${route}`;
    const details = { kind: SpanKind.SERVER, attributes, tracestate, error: errorOf(status) };
    this.#sink.record(name, { traceId, spanId, parentId: this.#parentId }, this.#startMs, details);
  }
}

function errorOf(status: number): string | undefined {
  if (status === STATUS_CLIENT_GONE) return 'the client gave up';
  return status >= 500 ? `status ${status}` : undefined;
}
