/** Hands pushed metrics to the run's Prometheus, in the order of their arrival. Those that come before it has started wait. */
import { compress } from 'snappyjs';
import { messageOf } from '../../../basics/message_of.ts';
import type { MetricsFormat, Push } from './metrics.ts';
import { MEBIBYTE, Refusal } from './transport.ts';

const WAITING_BYTES_MAX = 64 * MEBIBYTE;
const COUNT_EVERY_MS = 1000;
const PROTOBUF = 'application/x-protobuf';

const RECEIVERS = {
  json: ['otlp/v1/metrics', 'application/json'],
  protobuf: ['otlp/v1/metrics', PROTOBUF],
  write1: ['write', PROTOBUF],
  write2: ['write', `${PROTOBUF};proto=io.prometheus.write.v2.Request`],
} as const;

/** The next step for what Prometheus refuses. */
const ADVICE = [
  [/temporality/, 'export cumulative values, or give your Prometheus `--enable-feature=otlp-deltatocumulative`'],
  [/duplicate sample/, 'give each sender a `service.instance.id` or an `instance` of its own'],
  [/out of (order|bounds)|too old/, "check the sender's clock, or raise `out_of_order_time_window` in prometheus.yml"],
  [/./, 'see logs/prometheus.log'],
] as const;

export interface ForwarderEvents {
  stored(push: Push, arrivedAt: number): void;
  /** @param isLasting whether all later pushes are lost, too */
  lost(reason: string, isLasting?: boolean): void;
}

export class Forwarder {
  readonly #events: ForwarderEvents;
  readonly #seriesMax: number;
  #open!: (prometheusUrl: string) => void;
  /** Resolves with the URL of Prometheus when the last push is through. */
  #queue = new Promise<string>((resolve) => {
    this.#open = resolve;
  });
  #waitingBytes = 0;
  #countedAt = Number.NEGATIVE_INFINITY;
  #flood: string | undefined;

  constructor(events: ForwarderEvents, seriesMax: number) {
    this.#events = events;
    this.#seriesMax = seriesMax;
  }

  start(prometheusUrl: string): void {
    this.#open(prometheusUrl);
  }

  /** The sender does not wait for Prometheus. Throws a `Refusal` past a limit. */
  add(push: Push, format: MetricsFormat): void {
    if (this.#flood !== undefined) throw new Refusal(413, this.#flood);
    if (push.samples > this.#seriesMax)
      throw new Refusal(413, `a request has more than ${this.#seriesMax} samples: limit the values of their labels`);
    if (this.#waitingBytes + push.body.length > WAITING_BYTES_MAX)
      throw new Refusal(
        413,
        `more than ${WAITING_BYTES_MAX / MEBIBYTE} MiB are queued for Prometheus: push less often`,
      );
    const arrivedAt = Date.now();
    this.#waitingBytes += push.body.length;
    this.#queue = this.#queue.then(async (url) => {
      try {
        if (this.#flood !== undefined) return url;
        await send(url, push, format);
        this.#events.stored(push, arrivedAt);
        await this.#countSeries(url);
      } catch (error) {
        this.#events.lost(messageOf(error));
      } finally {
        this.#waitingBytes -= push.body.length;
      }
      return url;
    });
  }

  /** Prometheus has no limit of its own for pushed series. */
  async #countSeries(url: string): Promise<void> {
    if (performance.now() < this.#countedAt + COUNT_EVERY_MS) return;
    this.#countedAt = performance.now();
    const status = await (await fetch(`${url}/api/v1/status/tsdb?limit=1`)).json();
    if ((status as { data: { headStats: { numSeries: number } } }).data.headStats.numSeries <= this.#seriesMax) return;
    this.#flood = `the run has more than ${this.#seriesMax} series: look for a label with unbounded cardinality`;
    this.#events.lost(this.#flood, true);
  }
}

async function send(url: string, { body }: Push, format: MetricsFormat): Promise<void> {
  const [path, type] = RECEIVERS[format];
  const response = await fetch(`${url}/api/v1/${path}`, {
    method: 'POST',
    headers: { 'content-type': type, ...(path === 'write' && { 'content-encoding': 'snappy' }) },
    body: new Uint8Array(path === 'write' ? compress(body) : body),
  }).catch(() => {
    throw new Error('Prometheus does not answer: see logs/prometheus.log');
  });
  // Prometheus names every metric that it has refused.
  const [first = ''] = (await response.text()).trim().split(/\n|; /);
  if (response.ok) return;
  const [, advice] = ADVICE.find(([pattern]) => pattern.test(first || '?'))!;
  throw new Error(`Prometheus rejected a push (${first.slice(0, 200)}): ${advice}`);
}
