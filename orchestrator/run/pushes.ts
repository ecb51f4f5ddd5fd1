/** The receiver of a live run: what the system has pushed to it, what was refused, and what is still to come. */

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { RunEvent } from '../context/events.ts';
import type { RunContext } from '../context/run_context.ts';
import { commonStore, storeRecord } from '../inputs/telemetry/stores.ts';
import {
  EXPORT_INTERVAL_MS,
  metricsExporters,
  sendsOnlyTraces,
  type Variables,
} from '../inputs/telemetry/variables.ts';
import type { ClusterOptions } from '../members/types.ts';
import { GamedayError } from '../model/error.ts';
import { redirectsExporters } from '../model/exporters.ts';
import { NO_QUERIES } from '../model/pushes.ts';
import { RUN_FILES } from '../model/record.ts';
import { RESULTS_SEEN_MS } from '../model/scrape_times.ts';
import type { Batch } from '../programs/otlp/metrics.ts';
import type { Report } from '../programs/otlp/receiver.ts';
import { type ReceiverThread, startReceiverThread } from '../programs/otlp/receiver_thread.ts';
import type { Prometheus } from '../programs/prometheus/server.ts';
import { teamSettings } from './prometheus/receivers.ts';
import { renamedMetrics, TAKEN_FROM_PUSHES } from './prometheus/taken_names.ts';

/** An SDK that ignores its variable exports once a minute. */
const PUSH_WAIT_MS = 70_000;
const POLL_MS = 50;
const ANSWER_MS = 5000;
const SOURCES_MAX = 1000;
const GAPS_KEPT = 20;
/** The counters of what Prometheus drops from a push that it accepts. */
const DROPPED = /^prometheus_api_(remote_write_invalid_labels_samples|otlp_translation_warnings)_total(\{.*\})? [1-9]/m;
const BOTH_WAYS =
  'make the nodes serve metrics at `metrics.path` of the manifest, or push by OTLP to OTEL_EXPORTER_OTLP_ENDPOINT at the interval of OTEL_METRIC_EXPORT_INTERVAL. An exporter that ignores that variable pushes once a minute, and needs a load of 6 min';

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
  /** What to say if metrics are pushed. */
  readonly #doubts = new Set<string>();
  readonly #said = new Set<string>();
  #receiver: ReceiverThread | undefined;
  /** Whether it is the user who has to tell the nodes where to push. */
  #isAddressUntold = false;
  /** Why the nodes are not scraped, if the run can only go on because they may push. */
  #unscraped: string | undefined;
  #intervalAtHomeMs: number | undefined;
  /** Whether the nodes are to send their spans to the run. */
  readonly #isTraced: boolean;
  /** Whether a `prometheus.yml` of the manifest says how pushes are stored. */
  readonly #isStoreDescribed: boolean;
  /** Whether its `otlp` takes the place of what Gameday knows of the store. */
  readonly #isStoreOverridden: boolean;

  constructor(context: RunContext) {
    const { OTEL_EXPORTER_OTLP_ENDPOINT: all, OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: traces } = process.env;
    const { manifest, home } = context.options.loaded;
    this.#context = context;
    this.#isStoreOverridden = 'otlp' in teamSettings(manifest, home);
    this.#isStoreDescribed = this.#isStoreOverridden || manifest.files.prometheus !== undefined;
    this.#intervalAtHomeMs = context.journal.record.pushed?.intervalAtHomeMs;
    // With these variables, nodes that keep their exporters send their spans to the user's collector.
    this.#isTraced = Boolean(context.options.traceShare) && (this.#isRedirected || !(all || traces));
  }

  get #isRedirected(): boolean {
    return redirectsExporters(this.#context.options.loaded.manifest);
  }

  get #shortenedFromMs(): number | undefined {
    return this.#intervalAtHomeMs! > EXPORT_INTERVAL_MS ? this.#intervalAtHomeMs : undefined;
  }

  get url(): string | undefined {
    return this.#receiver?.url;
  }

  /** @param usualPort see `ClusterDriver.receiverPort`. If it is taken, the run gets another one. */
  async start(usualPort: number | undefined): Promise<void> {
    if (!this.#isRedirected && !this.#isTraced) return;
    const { options, journal } = this.#context;
    const { killedRun, traceShare, loaded } = options;
    const earlier = killedRun?.state.intakeUrl ?? killedRun?.state.plan?.otlpEndpoint;
    const spanFile = traceShare === 0 ? undefined : join(journal.directory.path, RUN_FILES.spans);
    const start = (port?: number) =>
      startReceiverThread({ port, spanFile, reserved: TAKEN_FROM_PUSHES }, (report) => this.#note(report));
    const wanted = earlier === undefined ? usualPort : Number(new URL(earlier).port);
    this.#receiver = await start(wanted).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'EADDRINUSE') throw error;
      if (earlier !== undefined)
        this.#warn(`${earlier} is already in use, so the telemetry that the nodes push does not reach the run`);
      return start();
    });
    this.#isAddressUntold = usualPort !== undefined && this.#isRedirected;
    if (loaded.manifest.metrics === undefined && loaded.manifest.files.rules.length > 0) this.#tellAddress();
  }

  clusterOptions(): Partial<ClusterOptions> {
    return {
      otlpEndpoint: this.url,
      isUntraced: !this.#isTraced,
      // k6 chooses what is traced.
      traceRatio: this.#isTraced ? 0 : undefined,
      onShortened: (atHomeMs) => {
        this.#intervalAtHomeMs = Math.min(this.#intervalAtHomeMs ?? atHomeMs, atHomeMs);
      },
      onRedirected: (name, { notes, warnings, environment }) => {
        if (environment !== undefined) this.#noteStore(name, environment);
        for (const note of notes) this.#say(`${name} ${note}`);
        for (const warning of warnings) this.#warn(`${name} ${warning}`);
      },
    };
  }

  /** Pushes wait until this names a Prometheus. After null, they are dropped. */
  forwardTo(prometheusUrl: string | null): void {
    this.#receiver?.forwardTo(prometheusUrl);
  }

  /**
   * Lets the run go on without the nodes' pages, since an SDK may push nothing before the load. Throws the error if the
   * system cannot push.
   */
  takePlaceOfScrapes(error: GamedayError): void {
    if (!this.#isRedirected) throw error;
    this.#unscraped = error.message;
    this.#say('no metrics endpoint answers, so the run relies on pushed metrics');
    this.#tellAddress();
  }

  /** @throws TELEMETRY_MISSING if the nodes have no pages, and have had time enough to push */
  assertMetrics(waitedMs = PUSH_WAIT_MS): void {
    if (this.#unscraped === undefined || this.#sources.size > 0 || waitedMs < PUSH_WAIT_MS) return;
    const lack = this.#refused.length > 0 ? 'all pushes were refused' : 'nothing was pushed';
    throw new GamedayError('TELEMETRY_MISSING', `${lack}, and ${this.#unscraped}`, { hint: BOTH_WAYS });
  }

  /** Waits until each sender that still pushes has delivered a sample from after `at`, and until the rules have seen it. */
  async untilPushedAfter(at: number): Promise<void> {
    const { signal, cutShort } = this.#context.options;
    let seenAt = 0;
    while (!cutShort?.aborted) {
      if ([...this.#sources.values()].some((source) => isDue(source, at, Date.now())))
        seenAt = Date.now() + RESULTS_SEEN_MS;
      if (Date.now() >= seenAt) return;
      await delay(POLL_MS, undefined, { signal });
    }
  }

  /** Names the metrics, scraped or pushed, that are stored under another name. */
  async warnOfRenamed(api: Prometheus['api']): Promise<void> {
    const renamed = await renamedMetrics(api);
    if (renamed !== undefined) this.#warn(renamed);
  }

  /** Call this before Prometheus stops. An exporter that flushes at its end still gets its answer. */
  async finish(prometheus: Prometheus | undefined): Promise<void> {
    this.forwardTo(null);
    const { journal, options } = this.#context;
    // The look only adds warnings, so its errors are ignored.
    if (this.#sources.size > 0 && !options.signal.aborted)
      await this.#lookForLosses(prometheus!).catch(() => undefined);
    this.#record();
    const texts = [...this.#refused, ...(this.#sources.size > 0 ? this.#doubts : [])];
    if (texts.length > 0)
      journal.update({ changes: [...(journal.record.changes ?? []), ...texts.map((text) => ({ text }))] });
  }

  async stop(): Promise<void> {
    await this.#receiver?.stop();
  }

  #record(): void {
    const { journal } = this.#context;
    const { store } = journal.record;
    if (this.#isStoreOverridden && store?.lacks) journal.update({ store: { ...store, lacks: undefined } });
    const sources = [...this.#sources.values()].map(({ job, instance, lateMs }) => ({ job, instance, lateMs }));
    if (sources.length === 0) return;
    const unknownStore = this.#isStoreDescribed || store?.otlp ? undefined : (store?.name ?? 'your store');
    journal.update({ pushed: { sources, intervalAtHomeMs: this.#shortenedFromMs, unknownStore } });
  }

  /** Records the stores to which a process would send its metrics outside a run. */
  #noteStore(name: string, environment: Variables): void {
    const { journal } = this.#context;
    const stores = metricsExporters(environment).map(({ address: { host }, protocol }) =>
      protocol === 'write' ? { name: host, otlp: {} } : storeRecord(host),
    );
    const { store } = journal.record;
    if (stores.length > 0) journal.update({ store: commonStore([...stores, ...(store ? [store] : [])]) });
    if (sendsOnlyTraces(environment))
      this.#doubts.add(
        `${name} has an address only for traces: the run takes its metrics, which in your own stack go to localhost`,
      );
  }

  async #lookForLosses({ url, api }: Prometheus): Promise<void> {
    const own = await fetch(`${url}/metrics`, { signal: AbortSignal.timeout(ANSWER_MS) });
    if (DROPPED.test(await own.text()))
      this.#note({ lost: 'metrics', reason: 'Prometheus drops some as invalid: logs/prometheus.log names them' });
    await this.warnOfRenamed(api);
  }

  #note(report: Report): void {
    if ('batches' in report) {
      for (const batch of report.batches) this.#hear(batch, report.arrivedAt);
      // A run that is killed is judged by what its record has.
      if (this.#context.journal.record.pushed === undefined) this.#record();
      for (const doubt of this.#doubts) this.#warn(doubt);
      const fromMs = this.#shortenedFromMs;
      if (fromMs !== undefined)
        this.#say(
          `metrics are pushed: OTEL_METRIC_EXPORT_INTERVAL asks for them every second, not every ${fromMs / 1000} s`,
        );
      return;
    }
    const { lost, reason, isLasting } = report;
    if (lost === 'logs') return;
    const message = `some ${lost === 'spans' ? 'spans' : `pushed ${lost ?? 'data'}`} are not stored: ${reason}`;
    this.#warn(reason === NO_QUERIES ? reason : message);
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

  #tellAddress(): void {
    if (!this.#isAddressUntold) return;
    const variables = `OTEL_EXPORTER_OTLP_ENDPOINT=${this.url} OTEL_METRIC_EXPORT_INTERVAL=${EXPORT_INTERVAL_MS}`;
    this.#say(`the run does not start the nodes, and gets only what they push to it: set ${variables}`);
  }

  #say(text: string): void {
    this.#once(text, { type: 'backend', label: 'telemetry', text });
  }

  #warn(message: string): void {
    this.#once(message, { type: 'warning', message });
  }

  #once(text: string, event: RunEvent): void {
    if (!this.#said.has(text)) this.#context.options.emit(event);
    this.#said.add(text);
  }
}

/** Whether a sender still owes a sample from after `at`. One that has missed two pushes may be dead, and is not awaited. */
export function isDue(
  { to, arrivedAt, gapsMs }: Pick<Heard, 'to' | 'arrivedAt' | 'gapsMs'>,
  at: number,
  now: number,
): boolean {
  const intervalMs = gapsMs.toSorted((a, b) => a - b)[gapsMs.length >> 1] ?? 0;
  return to < at && now < Math.min(arrivedAt + 2 * intervalMs, at + PUSH_WAIT_MS);
}
