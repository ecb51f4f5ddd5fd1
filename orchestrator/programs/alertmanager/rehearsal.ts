/** Runs a real Alertmanager between the Prometheus of a run and a receiver on this machine. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { type Document, parse } from 'yaml';
import { within } from '../../../basics/within.ts';
import { GamedayError } from '../../model/error.ts';
import type { Notification, PagingRecord } from '../../model/paging.ts';
import { RUN_FILES } from '../../model/record.ts';
import { Child } from '../process/child.ts';
import type { ProcessRegistry } from '../process/registry.ts';
import { listeningUrl } from '../prometheus/server.ts';
import { AlertBook, type AlertGroup, type ListedAlert } from './alert_book.ts';
import { type Receiver, startReceiver } from './receiver.ts';
import { type Routes, rehearsalOf, routesError } from './routes.ts';

export interface RehearsalOptions {
  readonly binary: string;
  readonly routes: Routes;
  readonly registry: ProcessRegistry;
  readonly signal: AbortSignal;
  readonly onNotification: (notification: Notification) => void;
}

const START_MS = 30_000;
const POLL_MS = 250;
/** The time to wait for an API response, and for a notification after its alert. */
const ANSWER_MS = 5000;
const LOG = join(RUN_FILES.logs, 'alertmanager.log');

/** Sends a GET to Alertmanager's API. The path is the part after `/api/v2/`. */
type Ask = <Answer>(path: string) => Promise<Answer>;

type Texts = Readonly<Record<string, string>>;
type Side = 'source' | 'target';

/** An entry of `inhibit_rules` as Alertmanager writes it: each string in `…_matchers` is one matcher. */
type InhibitRule = { readonly equal?: readonly string[] } & {
  readonly [Field in `${Side}_match` | `${Side}_match_re`]?: Texts;
} & { readonly [Field in `${Side}_matchers`]?: readonly string[] };

export class Rehearsal {
  readonly #options: RehearsalOptions;
  readonly #notifications: Notification[] = [];
  readonly #book: AlertBook;
  readonly #stopping = new AbortController();
  #receiver: Receiver | undefined;
  #child: Child | undefined;
  #url = '';
  #inhibitRules: readonly InhibitRule[] | undefined;
  #problem: string | undefined;

  constructor(options: RehearsalOptions) {
    this.#options = options;
    this.#book = new AlertBook(options.routes);
  }

  /** Starts Alertmanager and returns its URL. Call `stop` even if this rejects. Throws ROUTES_INVALID. */
  async start(): Promise<string> {
    const { binary, routes, registry, onNotification } = this.#options;
    this.#receiver = await startReceiver((notification, fingerprint) => {
      this.#book.noteNotification(fingerprint, notification);
      this.#notifications.push(notification);
      onNotification(notification);
    });
    const directory = join(registry.runDirectory, RUN_FILES.alertmanager);
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, 'alertmanager.yml'), rehearsalOf(routes, this.#receiver.url));
    this.#child = await Child.start(
      {
        name: 'alertmanager',
        command: binary,
        arguments: [
          // The defaults of Debian's build are the machine's own configuration and data.
          '--config.file=alertmanager.yml',
          '--storage.path=data',
          '--web.listen-address=127.0.0.1:0',
          // Without this flag, Alertmanager listens for peers on all interfaces.
          '--cluster.listen-address=',
        ],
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

  /** Sends alerts directly, without Prometheus. They get the same `run_id` as the run's own alerts. */
  async send(alerts: readonly Pick<Notification, 'labels' | 'annotations'>[]): Promise<void> {
    const { registry, signal } = this.#options;
    const posted = alerts.map((alert) => ({ ...alert, labels: { run_id: registry.runId, ...alert.labels } }));
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(posted) };
    const post = () => fetch(`${this.#url}/api/v2/alerts`, { ...request, signal });
    const response = await within(ANSWER_MS, 'Alertmanager', post, signal);
    if (!response.ok) this.#problem = `Alertmanager refused the alerts: ${(await response.text()).trim()}`;
    // Alertmanager groups the alerts only after it has responded.
    const names = alerts.map(({ labels }) => labels.alertname ?? '');
    const isListed = () => names.every((name) => name in this.#book.byName());
    const deadline = performance.now() + ANSWER_MS;
    while (response.ok && !isListed() && performance.now() < deadline) await delay(POLL_MS, undefined, { signal });
  }

  /** Waits for notifications that are on their way. */
  async finish(): Promise<PagingRecord> {
    const deadline = performance.now() + ANSWER_MS;
    await this.#poll();
    this.#options.signal.throwIfAborted();
    while (this.#book.isWaiting() && performance.now() < deadline)
      await delay(POLL_MS, undefined, { signal: this.#options.signal });
    return {
      notifications: [...this.#notifications],
      routed: this.#book.byName(),
      alerts: this.#book.alerts(),
      problem: this.#problem,
    };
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
    const [, refusal] = /loading configuration file.* err="(.*)"$/im.exec(child.logTail(50)) ?? [];
    if (refusal === undefined) throw new GamedayError('PROCESS_START', `Alertmanager did not start: see ${LOG}`);
    // Drop the line numbers, which refer to the rehearsal's copy of the file.
    const reason = refusal.replaceAll(/\\n *(line \d+: )?/g, ' ').replaceAll('\\"', '"');
    throw routesError(routes.file, `Alertmanager rejects it: ${reason}`);
  }

  /** Polls continuously, since Alertmanager does not list an alert once it has ended. */
  async #watch(): Promise<void> {
    while (!this.#stopping.signal.aborted) {
      await this.#poll();
      await delay(POLL_MS, undefined, { ref: false });
    }
  }

  async #poll(): Promise<void> {
    const signal = AbortSignal.any([this.#options.signal, this.#stopping.signal]);
    const ask: Ask = async <Answer>(path: string) => {
      const get = async () => (await fetch(`${this.#url}/api/v2/${path}`, { signal })).json();
      return (await within(ANSWER_MS, 'Alertmanager', get, signal)) as Answer;
    };
    try {
      this.#inhibitRules ??= await readInhibitRules(ask);
      const groups = await ask<readonly AlertGroup[]>('alerts/groups');
      const seenAt = Date.now();
      const alerts = groups.flatMap((group) => group.alerts);
      this.#book.noteGroups(groups, await findInhibitors(ask, this.#inhibitRules, alerts), seenAt);
    } catch {
      this.#problem = `Alertmanager stopped, or did not answer for ${ANSWER_MS / 1000} s: see ${LOG}`;
    }
  }
}

/**
 * Finds all alerts that inhibit an alert. Alertmanager names only the first, so it is asked which alerts match each
 * inhibit rule.
 */
async function readInhibitRules(ask: Ask): Promise<readonly InhibitRule[]> {
  const { config } = await ask<{ config: { original: string } }>('status');
  return parse(config.original, { schema: 'failsafe' }).inhibit_rules ?? [];
}

/** Maps the fingerprint of each currently inhibited alert to the fingerprints of its inhibitors. */
async function findInhibitors(
  ask: Ask,
  rules: readonly InhibitRule[],
  alerts: readonly ListedAlert[],
): Promise<Map<string, string[]>> {
  const inhibited = alerts.filter(({ status }) => status.inhibitedBy.length > 0);
  const found = new Map(inhibited.map(({ fingerprint, status }) => [fingerprint, [...status.inhibitedBy]]));
  if (found.size === 0) return found;
  for (const rule of rules) {
    const [sources, targets] = await Promise.all([matching(ask, rule, 'source'), matching(ask, rule, 'target')]);
    for (const [target, labels] of targets) {
      for (const [source, sourceLabels] of sources) {
        // Alerts that match both sides of a rule do not inhibit each other.
        if (sources.has(target) && targets.has(source)) continue;
        if ((rule.equal ?? []).every((name) => labels[name] === sourceLabels[name])) found.get(target)?.push(source);
      }
    }
  }
  return found;
}

/** Returns the labels, by fingerprint, of the alerts that match one side of the rule. */
async function matching(ask: Ask, rule: InhibitRule, side: Side): Promise<Map<string, Texts>> {
  const written = (operator: string, values: Texts = {}) =>
    Object.entries(values).map(([name, value]) => `${name}${operator}${JSON.stringify(value)}`);
  const matchers = [
    ...(rule[`${side}_matchers`] ?? []),
    ...written('=', rule[`${side}_match`]),
    ...written('=~', rule[`${side}_match_re`]),
  ];
  const query = matchers.map((matcher) => `filter=${encodeURIComponent(matcher)}`).join('&');
  const alerts = await ask<readonly ListedAlert[]>(`alerts?${query}`);
  return new Map(alerts.map(({ fingerprint, labels }) => [fingerprint, labels]));
}
