/**
 * Prometheus' HTTP API, as far as the orchestrator uses it. https://prometheus.io/docs/prometheus/latest/querying/api/
 */

import type { Agent, request } from 'undici';
import { parseJson } from '../../../basics/or_undefined.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import type { Grid } from '../../model/verdict.ts';
import { tlsMistake } from '../trust.ts';
import { withoutInnerSeries } from './matrix_stream.ts';
import { joined, piecesOf } from './pieces.ts';

/**
 * A bucket of a native histogram: which ends are included (0 `(]`, 1 `[)`, 2 `()`, 3 `[]`), its edges and its count.
 */
export type HistogramBucket = readonly [inclusion: number, left: string, right: string, count: string];

export interface NativeHistogram {
  readonly count: string;
  readonly sum: string;
  readonly buckets?: readonly HistogramBucket[];
}

/** One series of a range query. Times are epoch milliseconds. */
export interface MatrixSeries {
  readonly labels: Readonly<Record<string, string>>;
  readonly points: readonly (readonly [timeMs: number, value: number])[];
  readonly histograms: readonly (readonly [timeMs: number, histogram: NativeHistogram])[];
}

export interface VectorElement {
  readonly labels: Readonly<Record<string, string>>;
  readonly timeMs: number;
  /** The value is NaN if the element is a native histogram. */
  readonly value: number;
}

/** One rule of `/api/v1/rules`. */
export interface RuleStatus {
  readonly name: string;
  readonly type: 'alerting' | 'recording';
  readonly health: string;
  readonly lastError?: string;
  readonly state?: 'inactive' | 'pending' | 'firing';
}

export interface ActiveAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly state: 'pending' | 'firing';
  readonly activeAt: string;
  readonly value: string;
}

interface RawSeries {
  readonly metric: Record<string, string>;
  readonly values?: [number, string][];
  readonly histograms?: [number, NativeHistogram][];
  readonly value?: [number, string];
  readonly histogram?: [number, NativeHistogram];
}

type Convert<T> = (series: MatrixSeries) => T;
/** Reads the body of a response. */
type Read = (body: AsyncIterable<Uint8Array>) => Promise<string>;

/** What Prometheus may spend on a query that nobody has checked. */
export interface QueryLimits {
  /** Further series are left out of the result. */
  readonly series: number;
  readonly timeoutMs: number;
}

/** Prometheus' error for a query that would hold more than `--query.max-samples`, 50 million by default. */
const TOO_MANY_SAMPLES = /would load too many samples/;

const FORM_HEADERS = { 'content-type': 'application/x-www-form-urlencoded' };

export const WRITE_HEADERS = {
  'content-type': 'application/x-protobuf',
  'content-encoding': 'snappy',
  'x-prometheus-remote-write-version': '0.1.0',
};

/** A target of `/api/v1/targets`. */
export interface ScrapeTarget {
  readonly labels: Readonly<Record<string, string>>;
  readonly scrapeUrl: string;
  readonly health: 'up' | 'down' | 'unknown';
  /** The error of the last scrape, or an empty string if it succeeded. */
  readonly lastError: string;
}

/**
 * A client for one Prometheus. Its methods throw QUERY_FAILED, QUERY_TIMEOUT, PROMETHEUS_UNREACHABLE or TSDB_CORRUPT.
 * For an external server they may also throw PROMETHEUS_FOREIGN (something else answers), PROMETHEUS_REFUSED (401,
 * 403), PROMETHEUS_TLS or QUERY_PARTIAL. No message includes the request headers.
 */
export class PromApi {
  readonly #url: string;
  /** The query of the URL, which every request carries. It may hold a key, so no message shows it. */
  readonly #query: string;
  readonly #timeoutMs: number;
  readonly #headers: Readonly<Record<string, string>>;
  readonly #whole: boolean;
  // The client has its own agent, so that requests on loopback never go through a proxy from the environment.
  // The first request creates it, because undici takes long to load.
  #client: Promise<{ request: typeof request; dispatcher: Agent }> | undefined;

  /**
   * @param o `headers` are sent with every request, for example for authorization. `whole` refuses a response with a
   * warning, since missing series would be mistaken for silence.
   */
  constructor(
    url: string,
    o: {
      readonly timeoutMs?: number;
      readonly headers?: Readonly<Record<string, string>>;
      readonly whole?: boolean;
    } = {},
  ) {
    const [base = '', query = ''] = url.split(/\?(.*)/s);
    this.#url = base;
    this.#query = query;
    this.#timeoutMs = o.timeoutMs ?? 60_000;
    this.#headers = o.headers ?? {};
    this.#whole = o.whole ?? false;
  }

  /** Closes the connections. */
  async close(): Promise<void> {
    await (await this.#ownClient()).dispatcher.destroy();
  }

  #ownClient() {
    this.#client ??= import('undici').then(({ Agent, request }) => ({
      request,
      dispatcher: new Agent({ connections: 8 }),
    }));
    return this.#client;
  }

  /** Runs an instant query. `timeMs` defaults to now. */
  async query(expr: string, timeMs?: number): Promise<VectorElement[]> {
    const data = await this.#post<{ resultType: string; result: unknown }>('query', { query: expr, ...time(timeMs) });
    if (data.resultType === 'scalar') {
      const [seconds, value] = data.result as [number, string];
      return [{ labels: {}, timeMs: Math.round(seconds * 1000), value: parseValue(value) }];
    }
    return (data.result as RawSeries[]).map((series) => {
      const [seconds] = series.value ?? series.histogram ?? [0];
      return {
        labels: series.metric,
        timeMs: Math.round(seconds * 1000),
        value: parseValue(series.value?.[1] ?? 'NaN'),
      };
    });
  }

  /** Returns the stored samples of a selector in (timeMs − rangeMs, timeMs], with their own times. */
  async samples(selector: string, timeMs: number, rangeMs: number): Promise<MatrixSeries[]> {
    const query = `${selector}[${Math.max(1, Math.ceil(rangeMs))}ms]`;
    const data = await this.#post<{ result: RawSeries[] }>('query', { query, ...time(timeMs) });
    return data.result.map(matrixSeries);
  }

  /** Runs a range query at the times of the grid. A grid that is too long for one request is queried in pieces. */
  queryRange(expr: string, grid: Grid, limits?: QueryLimits): Promise<MatrixSeries[]> {
    return this.#inPieces(expr, piecesOf(grid), (series) => series, limits);
  }

  /** Like `queryRange`, but converts each series as it arrives, so that a large result is not held twice. */
  mapRange<T>(expr: string, grid: Grid, convert: Convert<T>): Promise<T[]> {
    return this.#inPieces(expr, piecesOf(grid), convert);
  }

  async #inPieces<T>(expr: string, pieces: readonly Grid[], convert: Convert<T>, limits?: QueryLimits): Promise<T[]> {
    if (pieces.length === 1) return this.#range(expr, pieces[0]!, convert, limits);
    const results: MatrixSeries[][] = [];
    for (const piece of pieces) results.push(await this.#range(expr, piece, (series) => series, limits));
    return joined(results).map((series) => convert(series));
  }

  /**
   * Queries the grid in one request. If Prometheus refuses to load that many samples at once, each half is queried
   * separately.
   */
  async #range<T>(expr: string, grid: Grid, convert: Convert<T>, limits?: QueryLimits): Promise<T[]> {
    const { fromMs, toMs, stepMs } = grid;
    const times = { start: String(fromMs / 1000), end: String(toMs / 1000), step: String(stepMs / 1000) };
    const bounds = limits && { limit: String(limits.series), timeout: `${Math.ceil(limits.timeoutMs)}ms` };
    const inner: T[] = [];
    const read: Read = (body) =>
      withoutInnerSeries(body, (text) => inner.push(convert(matrixSeries(JSON.parse(text)))));
    try {
      const form = { query: expr, ...times, ...bounds };
      const { result } = await this.#post<{ result: RawSeries[] }>('query_range', form, read);
      const outer = result.map((raw) => convert(matrixSeries(raw)));
      return outer.slice(0, 1).concat(inner, outer.slice(1));
    } catch (error) {
      const halves = piecesOf(grid, Math.ceil(((toMs - fromMs) / stepMs + 1) / 2));
      const isTooLarge = hasCode(error, 'QUERY_FAILED') && TOO_MANY_SAMPLES.test(error.message);
      if (!isTooLarge || limits || halves.length < 2 || readsWholeRange(expr)) throw error;
      return this.#inPieces(expr, halves, convert);
    }
  }

  /**
   * Returns the label sets of the series that match any of the selectors in the window.
   * @param limit so many are enough; an older server returns all
   */
  async series(selectors: readonly string[], fromMs: number, toMs: number, limit?: number) {
    const body = new URLSearchParams(selectors.map((selector): [string, string] => ['match[]', selector]));
    body.set('start', String(fromMs / 1000));
    body.set('end', String(toMs / 1000));
    // A result that is cut off comes with a warning, which could not be told from one about missing series.
    if (limit !== undefined && !this.#whole) body.set('limit', String(limit));
    return this.#call<Record<string, string>[]>('series', body);
  }

  async labels(): Promise<string[]> {
    return this.#call('labels', new URLSearchParams());
  }

  async metricNames(): Promise<string[]> {
    return this.#call('label/__name__/values');
  }

  /** Returns the `# TYPE` of each metric that the active targets export. Targets may give it different ones. */
  async metricTypes(): Promise<Map<string, string[]>> {
    const metadata = await this.#call<Record<string, { type: string }[]>>('metadata');
    return new Map(Object.entries(metadata).map(([name, entries]) => [name, entries.map(({ type }) => type)]));
  }

  /** Returns the rules that this Prometheus evaluates, over all groups. */
  async rules(): Promise<RuleStatus[]> {
    const data = await this.#call<{ groups: { rules: RuleStatus[] }[] }>('rules');
    return data.groups.flatMap((group) => group.rules);
  }

  async alerts(): Promise<ActiveAlert[]> {
    return (await this.#call<{ alerts: ActiveAlert[] }>('alerts')).alerts;
  }

  /** Returns the active targets, with the result of their last scrape. */
  async targets(): Promise<ScrapeTarget[]> {
    return (await this.#call<{ activeTargets: ScrapeTarget[] }>('targets?state=active')).activeTargets;
  }

  /** Sends one remote-write request: snappy-compressed protobuf. */
  async write(body: Uint8Array): Promise<void> {
    const { status, text } = await this.#send('write', 'POST', WRITE_HEADERS, body);
    if (status >= 300)
      throw new GamedayError('QUERY_FAILED', `Prometheus refused recomputed samples (${status}): ${text.trim()}`);
  }

  #post<T>(path: string, body: Record<string, string>, read?: Read): Promise<T> {
    // Bypass VictoriaMetrics' cache, which shifts query times to get more hits and leaves out the last 30 s.
    return this.#call(path, new URLSearchParams({ ...body, ...(this.#whole ? { nocache: '1' } : {}) }), read);
  }

  /** Calls the API with POST if there is a form, and otherwise with GET. */
  async #call<T>(path: string, form?: URLSearchParams, read?: Read): Promise<T> {
    const { status, text } =
      form === undefined
        ? await this.#send(path, 'GET', {})
        : await this.#send(path, 'POST', FORM_HEADERS, form.toString(), read);
    if (status === 401 || status === 403) throw this.#refused(status);
    const answer = parsedAnswer<T>(text);
    if (answer === null) {
      // A query timeout is also a 503, but it has a JSON body.
      if (status === 503) throw this.#unavailable(status);
      throw this.#foreign(path, status, text);
    }
    if (answer.status === 'success') {
      // Warnings about the PromQL expression do not mean that data is missing.
      const warnings = (answer.warnings ?? []).filter((warning) => !warning.startsWith('PromQL '));
      if (answer.isPartial === true) warnings.push('isPartial');
      if (this.#whole && warnings.length > 0) throw this.#partial(warnings);
      return answer.data;
    }
    const error = answer.error ?? '';
    if (/cannot populate chunk|checksum mismatch|corrupt/.test(error))
      throw new GamedayError('TSDB_CORRUPT', `the stored series are damaged: ${error} (run the scenario again)`);
    const code = answer.errorType === 'timeout' ? 'QUERY_TIMEOUT' : 'QUERY_FAILED';
    throw new GamedayError(code, `${form?.get('query') ?? path}: ${error || `status ${status}`}`);
  }

  #partial(warnings: readonly string[]): GamedayError {
    return new GamedayError(
      'QUERY_PARTIAL',
      `Prometheus at ${this.#url} answers with a warning, so series may be missing from the result: ${warnings.join('; ').slice(0, 300)}`,
    );
  }

  #refused(status: number): GamedayError {
    const why = status === 401 ? 'it requires credentials' : 'these credentials have no permission';
    return new GamedayError('PROMETHEUS_REFUSED', `Prometheus at ${this.#url} refuses (status ${status}): ${why}`);
  }

  #foreign(path: string, status: number, text: string): GamedayError {
    const beginning = text.replaceAll(/\s+/g, ' ').trim().slice(0, 80);
    const what = beginning === '' ? 'nothing more' : `\`${beginning}\``;
    return new GamedayError(
      'PROMETHEUS_FOREIGN',
      `${this.#url} does not look like a Prometheus: /api/v1/${path} answered with status ${status} and ${what} instead of JSON. If it has a path prefix, add it to the URL`,
    );
  }

  #unavailable(status: number): GamedayError {
    return new GamedayError(
      'PROMETHEUS_UNREACHABLE',
      `Prometheus at ${this.#url} is starting or stopping (status ${status}): see its log`,
    );
  }

  async #send(
    path: string,
    method: 'GET' | 'POST',
    headers: Record<string, string>,
    body?: string | Uint8Array,
    read?: Read,
  ): Promise<{ status: number; text: string }> {
    const query = this.#query === '' ? '' : `${path.includes('?') ? '&' : '?'}${this.#query}`;
    try {
      const { request, dispatcher } = await this.#ownClient();
      const response = await request(`${this.#url}/api/v1/${path}${query}`, {
        method,
        headers: { ...headers, ...this.#headers },
        body: body ?? null,
        dispatcher,
        headersTimeout: this.#timeoutMs,
        bodyTimeout: this.#timeoutMs,
      });
      return { status: response.statusCode, text: await (read?.(response.body) ?? response.body.text()) };
    } catch (cause) {
      const { code = '', message = String(cause) } = cause as NodeJS.ErrnoException;
      const mistake = tlsMistake(cause);
      if (mistake !== undefined)
        throw new GamedayError('PROMETHEUS_TLS', `cannot connect to ${this.#url} with TLS: ${mistake}`, { cause });
      if (/TIMEOUT|TIMEDOUT/.test(code))
        throw new GamedayError(
          'QUERY_TIMEOUT',
          `Prometheus at ${this.#url} did not answer ${path} in ${this.#timeoutMs} ms`,
          { cause },
        );
      throw new GamedayError('PROMETHEUS_UNREACHABLE', `no answer from Prometheus at ${this.#url}: ${message}`, {
        cause,
      });
    }
  }
}

interface Answer<T> {
  readonly status: 'success' | 'error';
  readonly data: T;
  readonly errorType?: string;
  readonly error?: string;
  /** Problems with a successful response, such as a store behind the server that did not answer. */
  readonly warnings?: readonly string[];
  /** VictoriaMetrics' flag for an incomplete response. */
  readonly isPartial?: boolean;
}

/** Parses a response; null if it does not have the form of Prometheus' API. */
function parsedAnswer<T>(text: string): Answer<T> | null {
  const answer = parseJson<Answer<T>>(text);
  return answer?.status === 'success' || answer?.status === 'error' ? answer : null;
}

function time(timeMs: number | undefined): Record<string, string> {
  return timeMs === undefined ? {} : { time: String(timeMs / 1000) };
}

function matrixSeries(raw: RawSeries): MatrixSeries {
  return {
    labels: raw.metric,
    points: (raw.values ?? []).map(([seconds, value]) => [Math.round(seconds * 1000), parseValue(value)]),
    histograms: (raw.histograms ?? []).map(([seconds, histogram]) => [Math.round(seconds * 1000), histogram]),
  };
}

/**
 * Returns whether the expression has `@ start()` or `@ end()`, with which each point of a range query depends on the
 * whole range.
 */
export function readsWholeRange(expr: string): boolean {
  return /@\s*(start|end)\b/.test(expr);
}

/** Parses a sample's value. Prometheus writes the infinities as `+Inf` and `-Inf`. */
export function parseValue(text: string): number {
  if (text === '+Inf') return Number.POSITIVE_INFINITY;
  if (text === '-Inf') return Number.NEGATIVE_INFINITY;
  return Number(text);
}

/** Returns the times of all samples of a series, in order. */
export function timesOf({ points, histograms }: Pick<MatrixSeries, 'points' | 'histograms'>): number[] {
  return [...points, ...histograms].map(([time]) => time).sort((a, b) => a - b);
}
