/**
 * `--remote-write`: streams every sample of the run's Prometheus to another receiver, with the run's id on every
 * series. They pass through a forwarder, which masks secrets in labels and adds the credentials. The run waits for the
 * queue to drain, and then ends each series. The receiver never affects the verdict.
 */

import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import type { Document } from 'yaml';
import { jsonOrUndefined } from '../../../basics/or_undefined.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { withTimeLimit } from '../../../basics/time_limit.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { type RemoteWriteRecord, RUN_FILES } from '../../model/record.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import type { Endpoint } from '../../programs/prometheus/endpoint.ts';
import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { sendSeries } from '../../programs/prometheus/send.ts';
import { samplesOf, sumOf } from '../../programs/prometheus/text_format.ts';
import { createForwarder } from './forwarder.ts';

/**
 * The batch size. If a run ends before the queue has drained, it is unknown whether the last batch of each shard
 * arrived.
 */
const SAMPLES_PER_SEND = 2000;
const POLL_MS = 50;
/** The file has the credentials, so its folder is one of the temporary ones that are deleted after a kill, too. */
const RECEIVER_FILE = '.remote-write-receiver/endpoint.json';

type RunPlace = { readonly id: string; readonly path: string };
type Saved = { readonly endpoint: Endpoint; readonly port: number; readonly path: string };

export class RemoteCopy {
  readonly #endpoint: Endpoint;
  readonly #runId: string;
  readonly #runDirectory: string;
  /** The same labels recur in every request, so each is masked only once. */
  readonly #masks = new Map<string, string>();
  /** A label is masked as part of a selector, where `api_key` names a secret, and `token="ETH"` does not. */
  readonly #mask = (name: string, value: string) =>
    this.#masks.getOrInsertComputed(`any_metric{${name}="${value}"}`, (selector) =>
      mask(selector, 'label').slice(-2 - value.length, -2),
    );
  #path = `/${crypto.randomUUID()}`;
  #forwarder: Server | undefined;
  #isEmpty = false;

  constructor(endpoint: Endpoint, run: RunPlace) {
    this.#endpoint = endpoint;
    this.#runId = run.id;
    this.#runDirectory = run.path;
  }

  /** Starts the forwarder. A resumed run finds its receiver, and the address to which its Prometheus sends, in `RECEIVER_FILE`. */
  static async start(given: Endpoint | undefined, run: RunPlace, warn?: (message: string) => void) {
    const file = join(run.path, RECEIVER_FILE);
    const { endpoint = given, port = 0, path } = jsonOrUndefined<Saved>(file) ?? {};
    if (endpoint === undefined) return undefined;
    // Like Prometheus, the forwarder trusts the system's certificate authorities.
    if (endpoint.url.startsWith('https:'))
      setDefaultCACertificates([...getCACertificates(), ...getCACertificates('system')]);
    const { withMaskedLabels } = await import('../../programs/prometheus/remote_write.ts');
    const copy = new RemoteCopy(endpoint, run);
    copy.#path = path ?? copy.#path;
    const server = createForwarder(endpoint, copy.#path, (body) => withMaskedLabels(body, copy.#mask)).unref();
    const listen = (wanted: number) => once(server.listen(wanted, '127.0.0.1'), 'listening');
    await listen(port).catch(() => listen(0));
    copy.#forwarder = server;
    if (port !== 0 && port !== copy.#port)
      warn?.(
        `port ${port} is taken, so the rest of the run does not reach ${endpoint.shown}; the verdict is not affected`,
      );
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify({ endpoint, port: copy.#port, path: copy.#path }), { mode: 0o600 });
    return copy;
  }

  /** Adds the receiver to a Prometheus configuration. */
  configure(document: Document): void {
    const receiver = {
      url: `http://127.0.0.1:${this.#port}${this.#path}`,
      send_native_histograms: true,
      queue_config: {
        batch_send_deadline: '1s',
        max_samples_per_send: SAMPLES_PER_SEND,
        max_backoff: '1s',
        // Retry when the receiver is briefly overloaded, instead of dropping samples.
        retry_on_http_429: true,
      },
      write_relabel_configs: [
        // A system may have a label of that name, as Redis does.
        { source_labels: ['run_id'], regex: '(.+)', target_label: 'exported_run_id' },
        {
          source_labels: ['exported_run_id'],
          regex: `\\Q${this.#runId}\\E`,
          target_label: 'exported_run_id',
          replacement: '',
        },
        { target_label: 'run_id', replacement: this.#runId },
        // These external labels only serve the links in alerts.
        { action: 'labeldrop', regex: 'dashboard_base|runbook_base' },
      ],
    };
    document.set('remote_write', document.createNode([receiver]));
  }

  get #port(): number {
    return (this.#forwarder!.address() as AddressInfo).port;
  }

  /**
   * Waits until all samples stored so far are sent, and returns the counts.
   *
   * A page of metrics is not a snapshot: it may show a batch as no longer pending, but not yet as failed. So the
   * counters come from successive pages, in the order in which Prometheus updates them.
   * @param url the URL of the run's Prometheus
   * @param late ends the wait before the timeout
   */
  async drain(url: string, timeoutMs: number, late?: AbortSignal): Promise<RemoteWriteRecord> {
    const deadline = performance.now() + timeoutMs;
    let queue = await readQueue(url);
    const { stored } = queue;
    for (;;) {
      const { attempts } = queue;
      queue = await readQueue(url);
      const finished = attempts - queue.retries - queue.inFlight;
      const done = finished + queue.dropped >= stored;
      if (!done && performance.now() < deadline && !late?.aborted) {
        await delay(POLL_MS);
        continue;
      }
      const { failed } = await readQueue(url);
      const sent = Math.max(0, finished - failed);
      const missing = done ? failed + queue.dropped : Math.max(0, stored - sent);
      this.#isEmpty = sent === 0;
      return {
        url: this.#endpoint.shown,
        sent,
        missing,
        reason: missing > 0 ? await this.#reason() : undefined,
      };
    }
  }

  /** Returns the labels of a series in the copy. This must do what `configure` and the forwarder do. */
  #copied({ run_id, exported_run_id, dashboard_base: _, runbook_base: __, ...labels }: WrittenSeries['labels']) {
    const own = run_id ?? exported_run_id;
    const exported = own === undefined || own === this.#runId ? undefined : { exported_run_id: own };
    const all = Object.entries({ ...labels, ...exported, run_id: this.#runId });
    return Object.fromEntries(all.map(([name, value]) => [name, this.#mask(name, value)]));
  }

  /** Whether `drain` found that the receiver has taken no sample. */
  get isEmpty(): boolean {
    return this.#isEmpty;
  }

  /**
   * Sends a stale marker for each series. Prometheus does not do that when it stops. Without them the receiver repeats
   * the last values for five minutes, and the run's alerts go on firing.
   * @param stored the run's series after its Prometheus has exited. Until then, an alert can still begin.
   */
  async end(stored: Pick<PromApi, 'queryRange'>, timeoutMs: number, late: AbortSignal): Promise<void> {
    const timeMs = Date.now();
    // Only the result of a range query distinguishes a native histogram from a NaN.
    const open = await stored.queryRange('{__name__=~".+"}', { fromMs: timeMs, toMs: timeMs, stepMs: 1000 });
    const markers = open.map(
      ({ labels, histograms }): WrittenSeries => ({
        labels: this.#copied(labels),
        samples: [{ timeMs, stale: histograms.length > 0 ? 'histogram' : 'float' }],
      }),
    );
    const signal = withTimeLimit(late, timeoutMs);
    for (let start = 0; start < markers.length; start += SAMPLES_PER_SEND)
      await sendSeries(this.#endpoint, markers.slice(start, start + SAMPLES_PER_SEND), signal);
  }

  /** Returns the last remote-write error in Prometheus' log. */
  async #reason(): Promise<string> {
    const log = await readFile(join(this.#runDirectory, RUN_FILES.logs, 'prometheus.log'), 'utf8').catch(() => '');
    const line = log.split('\n').findLast((text) => /level=(?:WARN|ERROR).*component=remote/.test(text)) ?? '';
    return /\berr="((?:[^"\\]|\\.)*)"/.exec(line)?.[1]?.replaceAll('\\"', '"') ?? 'too slow; see logs/prometheus.log';
  }

  /** Stops the forwarder and deletes the credentials. Call after Prometheus has exited. */
  remove(): void {
    this.#forwarder?.close().closeAllConnections();
    tidyAway(dirname(join(this.#runDirectory, RECEIVER_FILE)));
  }
}

/** Describes how many samples are missing and why; null if none is. */
export function missingSamples({ url, sent, missing, reason }: RemoteWriteRecord): string | null {
  if (missing === 0) return null;
  return `${missing} of ${sent + missing} samples did not arrive at ${url} (${reason}); the verdict is not affected`;
}

/** The counters of the remote-write queue, in samples, native histograms included. */
interface Queue {
  readonly stored: number;
  /** Samples that were put into a request. Each retry counts again. */
  readonly attempts: number;
  readonly retries: number;
  readonly failed: number;
  readonly dropped: number;
  /** An upper bound on the attempted samples that have no response yet. */
  readonly inFlight: number;
}

async function readQueue(url: string): Promise<Queue> {
  const page = samplesOf(await (await fetch(`${url}/metrics`)).text());
  const metric = (name: string) => sumOf(page, `prometheus_remote_storage_${name}`);
  const sum = (what: string) => metric(`samples_${what}`) + metric(`histograms_${what}`);
  const shards = metric('shards') || 1;
  return {
    stored: sum('in_total'),
    attempts: sum('total'),
    retries: sum('retried_total'),
    failed: sum('failed_total'),
    dropped: sum('dropped_total'),
    inFlight: Math.min(sum('pending'), SAMPLES_PER_SEND * shards),
  };
}
