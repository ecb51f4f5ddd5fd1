/** Measures and traces every request, and refuses those that a node must not work on. */
import type { IncomingHttpHeaders } from 'node:http';
import type { HttpMetrics } from '../../basics/metrics.ts';
import { ServiceError } from './errors.ts';
import type { RequestTrace, RequestTracing } from './request_spans.ts';

/** The `route` label of a request that matches no route. */
export const UNMATCHED = 'unmatched';

export interface Arrival {
  readonly method: string;
  readonly url: string;
  readonly headers: IncomingHttpHeaders;
}

/** A request from its arrival to the end of its response. */
export interface InFlightRequest {
  readonly method: string;
  readonly route: string;
  /** A value of `performance.now()`. */
  readonly startMs: number;
  /** Null unless the request is traced. */
  readonly trace: RequestTrace | null;
  /** The error to send if the request is not admitted. */
  readonly refusal: ServiceError | null;
  /** Whether the request counts towards the limit of concurrent requests. */
  readonly isCounted: boolean;
}

export class Admission {
  /** Once this is set, only vital requests are admitted. */
  closing = false;
  readonly #metrics: HttpMetrics;
  readonly #tracing: RequestTracing | null;
  readonly #requestsMax: number;
  #admitted = 0;

  constructor(metrics: HttpMetrics, tracing: RequestTracing | null, requestsMax: number) {
    this.#metrics = metrics;
    this.#tracing = tracing;
    this.#requestsMax = requestsMax;
  }

  /**
   * @param route the pattern, never the path: a label's values must be bounded
   * @param isVital whether the request must be neither refused nor traced
   */
  begin({ method, url, headers }: Arrival, route: string | undefined, isVital: boolean): InFlightRequest {
    const startMs = performance.now();
    const trace = isVital || this.#tracing === null ? null : this.#tracing.begin(method, route, url, headers);
    const refusal = isVital ? null : this.#refusal();
    const isCounted = !isVital && refusal === null;
    if (isCounted) this.#admitted++;
    this.#metrics.begun();
    return { method, route: route ?? UNMATCHED, startMs, trace, refusal, isCounted };
  }

  /** Call this once for each request, with the status of its response or `STATUS_CLIENT_GONE`. */
  end({ method, route, startMs, trace, isCounted }: InFlightRequest, status: number): void {
    if (isCounted) this.#admitted--;
    this.#metrics.ended(method, route, status, (performance.now() - startMs) / 1000, trace?.traceId);
    trace?.end(status);
  }

  #refusal(): ServiceError | null {
    if (this.closing) return new ServiceError('SHUTTING_DOWN', 'this node is shutting down: try another node');
    if (this.#admitted < this.#requestsMax) return null;
    const message = `this node is already handling ${this.#admitted} requests, and the limit is ${this.#requestsMax}`;
    return new ServiceError('OVERLOADED', message);
  }
}
