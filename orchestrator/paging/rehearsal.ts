/** A real Alertmanager between the Prometheus of a run and a receiver on this machine. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { Document } from 'yaml';
import { within } from '../../kit/within.ts';
import { Child } from '../cluster/child.ts';
import type { ProcessRegistry } from '../cluster/registry.ts';
import type { Notification, PagingRecord, Routing } from '../model/paging.ts';
import { RUN_FILES } from '../model/record.ts';
import { listeningUrl } from '../verdict/prometheus.ts';
import { type Receiver, startReceiver } from './receiver.ts';
import { dropsAlerts, type Routes, RoutesError, rehearsalOf } from './routes.ts';

export interface RehearsalOptions {
  readonly binary: string;
  readonly routes: Routes;
  readonly registry: ProcessRegistry;
  readonly signal: AbortSignal;
  readonly onNotification: (notification: Notification) => void;
}

/** Of `GET /api/v2/alerts/groups`, which alone says what is muted. */
interface AlertGroup {
  readonly receiver: { readonly name: string };
  readonly alerts: readonly {
    readonly fingerprint: string;
    readonly labels: { readonly alertname: string };
    readonly status: { readonly inhibitedBy: readonly string[]; readonly mutedBy: readonly string[] };
  }[];
}

const START_MS = 30_000;
const POLL_MS = 250;
/** For an answer, and for a notification after its alert. */
const ANSWER_MS = 5000;
const LOG = join(RUN_FILES.logs, 'alertmanager.log');

export class Rehearsal {
  readonly #options: RehearsalOptions;
  readonly #notifications: Notification[] = [];
  readonly #routed = new Map<string, Routing>();
  readonly #stopping = new AbortController();
  #receiver: Receiver | undefined;
  #child: Child | undefined;
  #url = '';
  #problem: string | undefined;

  constructor(options: RehearsalOptions) {
    this.#options = options;
  }

  /** Call `stop` even if it rejects. @returns Alertmanager's URL @throws RoutesError */
  async start(): Promise<string> {
    const { binary, routes, registry, onNotification } = this.#options;
    this.#receiver = await startReceiver((notification) => {
      this.#notifications.push(notification);
      onNotification(notification);
    });
    const directory = join(registry.runDirectory, RUN_FILES.alertmanager);
    mkdirSync(directory);
    writeFileSync(join(directory, 'alertmanager.yml'), rehearsalOf(routes, this.#receiver.url));
    this.#child = await Child.start(
      {
        name: 'alertmanager',
        command: binary,
        // Without the last flag it listens for peers on all interfaces.
        arguments: ['--web.listen-address=127.0.0.1:0', '--cluster.listen-address='],
        environment: {},
        workingDirectory: directory,
        logFile: join(registry.runDirectory, LOG),
      },
      registry,
    );
    this.#url = await this.#listening(this.#child);
    void this.#watch();
    return this.#url;
  }

  /** Makes a Prometheus send its alerts here. */
  configure(prometheus: Document): void {
    prometheus.setIn(['global', 'external_labels', 'run_id'], this.#options.registry.runId);
    prometheus.set('alerting', { alertmanagers: [{ static_configs: [{ targets: [new URL(this.#url).host] }] }] });
  }

  /** Waits for notifications that are on their way. */
  async finish(): Promise<PagingRecord> {
    const deadline = performance.now() + ANSWER_MS;
    await this.#look();
    this.#options.signal.throwIfAborted();
    const isDue = ([name, { heldBackBy }]: [string, Routing]) =>
      heldBackBy.length === 0 && !this.#notifications.some(({ alert }) => alert === name);
    while ([...this.#routed].some(isDue) && performance.now() < deadline)
      await delay(POLL_MS, undefined, { signal: this.#options.signal });
    const routed = Object.fromEntries(this.#routed);
    return { notifications: [...this.#notifications], routed, problem: this.#problem };
  }

  async stop(graceMs: number): Promise<void> {
    this.#stopping.abort();
    await this.#child?.stop(graceMs);
    await this.#receiver?.stop();
  }

  async #listening(child: Child): Promise<string> {
    const { routes, signal } = this.#options;
    const deadline = performance.now() + START_MS;
    while (child.status === undefined && performance.now() < deadline) {
      const url = listeningUrl(child.logTail(50));
      if (url !== null) return url;
      await delay(20, undefined, { signal });
    }
    const [, refusal] = /Loading configuration file failed.* err="(.*)"$/m.exec(child.logTail(50)) ?? [];
    if (refusal === undefined)
      throw Object.assign(new Error(`Alertmanager did not start: see ${LOG}`), { code: 'PROCESS_START' });
    // Its line numbers are those of the rehearsal's copy.
    const reason = refusal.replaceAll(/\\n *(line \d+: )?/g, ' ').replaceAll('\\"', '"');
    throw new RoutesError(routes.file, `Alertmanager refuses it: ${reason}`);
  }

  /** Alertmanager does not list an alert that has ended, so it is asked all the time. */
  async #watch(): Promise<void> {
    while (!this.#stopping.signal.aborted) {
      await this.#look();
      await delay(POLL_MS, undefined, { ref: false });
    }
  }

  async #look(): Promise<void> {
    const signal = AbortSignal.any([this.#options.signal, this.#stopping.signal]);
    const ask = async () => (await fetch(`${this.#url}/api/v2/alerts/groups`, { signal })).json();
    try {
      this.#note((await within(ANSWER_MS, 'Alertmanager', ask, signal)) as AlertGroup[]);
    } catch {
      this.#problem = `Alertmanager stopped, or did not answer for ${ANSWER_MS / 1000} s: see ${LOG}`;
    }
  }

  #note(groups: readonly AlertGroup[]): void {
    const alerts = groups.flatMap(({ receiver, alerts }) => alerts.map((alert) => ({ ...alert, receiver })));
    const dropping = this.#options.routes.configuration.receivers.filter(dropsAlerts);
    const names = new Map(alerts.map(({ fingerprint, labels }) => [fingerprint, labels.alertname]));
    for (const { labels, receiver, status } of alerts) {
      const { receivers = [], heldBackBy = [] } = this.#routed.get(labels.alertname) ?? {};
      const inhibitors = status.inhibitedBy.flatMap((fingerprint) => names.get(fingerprint) ?? []);
      // Nothing is held back from a receiver that would drop it.
      const holding = dropping.some(({ name }) => name === receiver.name) ? [] : [...inhibitors, ...status.mutedBy];
      this.#routed.set(labels.alertname, {
        receivers: [...new Set([...receivers, receiver.name])],
        heldBackBy: [...new Set([...heldBackBy, ...holding])],
      });
    }
  }
}
