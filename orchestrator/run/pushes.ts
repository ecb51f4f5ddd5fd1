/** The intake of a live run: what the system has pushed to it, what was refused, and what is still to come. */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { RunContext } from '../context/run_context.ts';
import { GamedayError } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import { RESULTS_SEEN_MS } from '../model/scrape_times.ts';
import { type Intake, startIntake } from '../programs/otlp/intake.ts';
import type { Batch } from '../programs/otlp/metrics.ts';
import type { Report } from '../programs/otlp/receiver.ts';
import { TAKEN_FROM_PUSHES } from './prometheus/taken_names.ts';

/** An SDK that ignores its variable exports once a minute. */
const PUSH_WAIT_MS = 70_000;
const POLL_MS = 50;
const SOURCES_MAX = 1000;
const GAPS_KEPT = 20;
/** The counters of what Prometheus drops from a push that it accepts. */
const DROPPED = /^prometheus_api_(remote_write_invalid_labels_samples|otlp_translation_warnings)_total(\{.*\})? [1-9]/m;
const BOTH_WAYS =
  'let the nodes serve a page at `metrics.path` of the manifest, or push by OTLP to OTEL_EXPORTER_OTLP_ENDPOINT at the interval of OTEL_METRIC_EXPORT_INTERVAL. An exporter that ignores that variable pushes once a minute, and needs a load of 6 min';

interface Heard extends Batch {
  arrivedAt: number;
  lateMs: number;
  /** The last times between its pushes. */
  gapsMs: number[];
}

export class Pushes {
  readonly #context: RunContext;
  readonly #sources = new Map<string, Heard>();
  readonly #refused: string[] = [];
  #intake: Intake | undefined;
  /** Why the nodes are not scraped, if the run can only go on because they may push. */
  #unscraped: string | undefined;
  #intervalAtHomeMs: number | undefined;
  /** Whether the nodes are to send their spans to the run. */
  readonly isTraced: boolean;

  constructor(context: RunContext) {
    const { OTEL_EXPORTER_OTLP_ENDPOINT: all, OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: traces } = process.env;
    this.#context = context;
    // With these variables, Gameday's own systems send their spans to the user's collector.
    this.isTraced = Boolean(context.options.traceShare) && (this.#isUsers || !(all || traces));
  }

  get #isUsers(): boolean {
    return this.#context.journal.record.manifestFile !== undefined;
  }

  get url(): string | undefined {
    return this.#intake?.url;
  }

  /** @param wanted the port, if senders know one already. If it is taken, the run gets another one and says so. */
  async start(wanted?: number): Promise<void> {
    if (!this.#isUsers && !this.isTraced) return;
    const { options, journal } = this.#context;
    const spanFile = options.traceShare === 0 ? undefined : join(journal.directory.path, RUN_FILES.spans);
    const start = (port?: number) =>
      startIntake({ port, spanFile, reserved: TAKEN_FROM_PUSHES }, (report) => this.#note(report));
    this.#intake = await start(wanted).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EADDRINUSE') throw error;
      this.#warn(`port ${wanted} is taken, so what the nodes push there does not reach the run`);
      return start();
    });
  }

  /** Notes the interval at which a program would export, were it not for the run. */
  noteInterval(atHomeMs: number): void {
    this.#intervalAtHomeMs = Math.min(this.#intervalAtHomeMs ?? atHomeMs, atHomeMs);
  }

  /** Pushes wait until this names a Prometheus. After null, they are dropped. */
  forwardTo(prometheusUrl: string | null): void {
    this.#intake?.forwardTo(prometheusUrl);
  }

  /**
   * Lets the run go on without the nodes' pages, since an SDK may push nothing before the load. Throws the error if the
   * system cannot push.
   */
  takePlaceOfScrapes(error: GamedayError): void {
    if (!this.#isUsers) throw error;
    this.#unscraped = error.message;
    const text = 'the nodes serve no page of metrics, so the run relies on what they push';
    this.#context.options.emit({ type: 'backend', label: 'metrics', text });
  }

  /** @throws TELEMETRY_MISSING if the nodes have no pages, and have had time enough to push */
  assertMetrics(waitedMs = PUSH_WAIT_MS): void {
    if (this.#unscraped === undefined || this.#sources.size > 0 || waitedMs < PUSH_WAIT_MS) return;
    throw new GamedayError('TELEMETRY_MISSING', `nothing was pushed, and ${this.#unscraped}`, { hint: BOTH_WAYS });
  }

  /** Waits until each sender that still pushes has delivered a sample from after `at`, and until the rules have seen it. */
  async untilPushedAfter(at: number): Promise<void> {
    const { signal, cutShort } = this.#context.options;
    const isDue = (source: Heard) =>
      source.to < at && Date.now() < Math.min(source.arrivedAt + 2 * (intervalOf(source) ?? 0), at + PUSH_WAIT_MS);
    let seenAt = 0;
    while (!cutShort?.aborted) {
      if ([...this.#sources.values()].some(isDue)) seenAt = Date.now() + RESULTS_SEEN_MS;
      if (Date.now() >= seenAt) return;
      await delay(POLL_MS, undefined, { signal });
    }
  }

  /** Call this before Prometheus stops. An exporter that flushes at its end still gets its answer. */
  async finish(prometheusUrl: string | undefined): Promise<void> {
    this.forwardTo(null);
    if (this.#sources.size > 0 && DROPPED.test(await ownMetrics(prometheusUrl)))
      this.#note({ lost: 'metrics', reason: 'Prometheus drops some as invalid: logs/prometheus.log names them' });
    const { journal } = this.#context;
    const sources = [...this.#sources.values()].map(({ job, instance, lateMs }) => ({ job, instance, lateMs }));
    if (sources.length > 0) journal.update({ pushed: { sources, intervalAtHomeMs: this.#intervalAtHomeMs } });
    if (this.#refused.length > 0)
      journal.update({ changes: [...(journal.record.changes ?? []), ...this.#refused.map((text) => ({ text }))] });
  }

  async stop(): Promise<void> {
    await this.#intake?.stop();
  }

  #note(report: Report): void {
    if ('batches' in report) {
      for (const batch of report.batches) this.#hear(batch, report.arrivedAt);
      return;
    }
    const { lost, reason, isLasting } = report;
    if (lost === 'logs') return;
    const message = `${lost === 'spans' ? 'spans' : `pushed ${lost ?? 'data'}`} are not stored: ${reason}`;
    this.#warn(message);
    const { journal } = this.#context;
    if (isLasting) journal.update({ inconclusive: [...journal.record.inconclusive, message] });
    else if (lost === 'metrics') this.#refused.push(message);
  }

  #hear(batch: Batch, arrivedAt: number): void {
    const key = `${batch.job}\n${batch.instance}`;
    const known = this.#sources.get(key);
    const lateMs = Math.max(0, arrivedAt - batch.from);
    if (known === undefined) {
      if (this.#sources.size < SOURCES_MAX) this.#sources.set(key, { ...batch, arrivedAt, lateMs, gapsMs: [] });
    } else if (batch.to > known.to) {
      const gapsMs = [...known.gapsMs.slice(-GAPS_KEPT), arrivedAt - known.arrivedAt];
      Object.assign(known, { to: batch.to, arrivedAt, lateMs: Math.max(known.lateMs, lateMs), gapsMs });
    }
  }

  #warn(message: string): void {
    this.#context.options.emit({ type: 'warning', message });
  }
}

function intervalOf({ gapsMs }: Heard): number | undefined {
  return gapsMs.toSorted((a, b) => a - b)[gapsMs.length >> 1];
}

/** They only add a warning, so they are empty if Prometheus does not answer. */
function ownMetrics(prometheusUrl: string | undefined): Promise<string> {
  return fetch(`${prometheusUrl}/metrics`, { signal: AbortSignal.timeout(1000) })
    .then((response) => response.text())
    .catch(() => '');
}
