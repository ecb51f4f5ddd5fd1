/** Reads k6's summary of a load. */
import { readFileSync } from 'node:fs';
import { type LoadSummary, parseLoadSummary } from '../../programs/k6/summary.ts';

/** Matches the metrics that say how much load there was. The gate sets the load itself. */
const SIZE_METRICS =
  /^(?:vus|vus_max|iterations|iteration_duration|dropped_iterations|data_sent|data_received)(?:\{|$)|^http_reqs$/;
const RESPONSE_METRICS = ['http_reqs', 'grpc_req_duration', 'grpc_streams_msgs_received', 'ws_msgs_received'];
const MINIMUM_EXPRESSION = /^\s*\w+\s*(?:>|!=\s*0\s*$|={2,3}\s*[1-9])/;

/** The statistics of a trend, in seconds. */
export interface Times {
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly mean: number;
}

/**
 * A threshold of the script, of one of four kinds:
 * - `answers` is about correctness, and must hold under any load.
 * - `times` is on a trend, and holds only below saturation.
 * - `amount` asks a counter for a minimum, which depends on the size of the load.
 * - `size` is about the load itself.
 */
export interface Threshold {
  readonly kind: 'answers' | 'times' | 'amount' | 'size';
  /** The metric and the expression, such as `errors: rate<0.01`. */
  readonly text: string;
  readonly isCrossed: boolean;
  /** The metric's count if it is a counter, otherwise 0. */
  readonly count: number;
}

export class Summary {
  readonly raw: LoadSummary;

  constructor(summary: LoadSummary) {
    this.raw = summary;
  }

  static read(file: string): Summary {
    return new Summary(parseLoadSummary(readFileSync(file, 'utf8')) ?? { metrics: [], thresholds: [] });
  }

  count(metric: string): number {
    return this.#values(metric)?.count ?? 0;
  }

  /** Returns undefined for a metric without samples. */
  times(metric: string): Times | undefined {
    const { med = 0, 'p(95)': p95 = 0, 'p(99)': p99 = 0, avg = 0 } = this.#values(metric) ?? {};
    return avg > 0 ? { p50: med / 1000, p95: p95 / 1000, p99: p99 / 1000, mean: avg / 1000 } : undefined;
  }

  /** Whether the script counts its operations with Gameday's library. Then a failed request that was retried is no failure. */
  get usesLibrary(): boolean {
    return this.#values('iterations_begun') !== undefined;
  }

  /** The number of iterations that called the script and ended. */
  get iterations(): number {
    return this.count('iterations') - this.count('gate_skipped');
  }

  /** The number of responses and received messages. */
  get responses(): number {
    return RESPONSE_METRICS.reduce((sum, metric) => sum + this.count(metric), 0);
  }

  get droppedShare(): number {
    return this.count('dropped_iterations') / Math.max(1, this.count('iterations'));
  }

  /** The largest share of operations, requests, checks or iterations that failed. */
  get failedShare(): number {
    const refused = this.usesLibrary
      ? 1 - this.count('operations_succeeded') / Math.max(1, this.count('operations'))
      : (this.#values('http_req_failed')?.value ?? (this.count('data_received') > 0 ? 0 : 1));
    const { passes = 0, fails = 0 } = this.#values('checks') ?? {};
    const thrown = this.count('gate_exceptions') / Math.max(1, this.iterations);
    return Math.max(refused, fails / Math.max(1, passes + fails), thrown);
  }

  get thresholds(): Threshold[] {
    return this.raw.thresholds.map(({ metric, expression, ok }) => ({
      kind: this.#classify(metric, expression),
      text: `${metric}: ${expression}`,
      isCrossed: !ok,
      count: this.count(metric),
    }));
  }

  /** Returns the texts of the crossed thresholds of one kind. */
  crossed(kind: Threshold['kind']): string[] {
    return this.thresholds.filter((each) => each.kind === kind && each.isCrossed).map(({ text }) => text);
  }

  #classify(metric: string, expression: string): Threshold['kind'] {
    if (SIZE_METRICS.test(metric)) return 'size';
    const type = this.raw.metrics.find(({ name }) => name === metric)?.type;
    if (type === 'trend') return 'times';
    return type === 'counter' && MINIMUM_EXPRESSION.test(expression) ? 'amount' : 'answers';
  }

  #values(metric: string): Readonly<Record<string, number>> | undefined {
    return this.raw.metrics.find(({ name }) => name === metric)?.values;
  }
}
