/**
 * Follows the alerts of a running Prometheus. Times come from the samples of `ALERTS`, so they are those of the report,
 * and no firing is missed between two polls.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Expectation, Firing, FiringStep } from '../../model/firing.ts';
import type { ActiveAlert, PromApi } from '../../programs/prometheus/api.ts';

export interface AlertWatchOptions {
  readonly api: Pick<PromApi, 'samples' | 'alerts'>;
  /** Earlier evaluations are ignored. */
  readonly from: number;
  /** How far in the past rules are evaluated: `rule_query_offset`. */
  readonly offsetMs: number;
  readonly intervalMs: (alert: string) => number;
  readonly expectation?: (alert: string, at: number, labels: Readonly<Record<string, string>>) => Expectation;
  readonly onStep?: (step: FiringStep, firing: Firing) => void;
  readonly now?: () => number;
}

/** How long a query of the live page may take. */
export const ANSWER_MS = 15_000;
const POLL_MS = 400;
/** How long a slow evaluation may take to store its result. */
const STORED_WITHIN_MS = 10_000;
/** The longest time that one query reads. A resumed soak has hours to catch up on. */
const BATCH_MS = 10 * 60_000;
const FIRINGS_MAX = 1000;

export class AlertWatch {
  readonly #options: AlertWatchOptions;
  readonly #now: () => number;
  readonly #stop = new AbortController();
  /** The firings by their key, in the order in which they were seen. */
  readonly #firings = new Map<string, Firing>();
  /** The latest firing of each alert. */
  readonly #latest = new Map<string, Firing>();
  #pending: readonly string[] = [];
  #readTo: number;
  #answeredAt: number;

  constructor(options: AlertWatchOptions) {
    this.#options = options;
    this.#now = options.now ?? Date.now;
    this.#readTo = options.from;
    this.#answeredAt = this.#now();
  }

  /** The firings, in the order in which they were seen. */
  get firings(): readonly Firing[] {
    return [...this.#firings.values()];
  }

  /** The names of the alerts whose condition holds, but not yet for long enough. */
  get pending(): readonly string[] {
    return this.#pending;
  }

  /** When Prometheus last answered. */
  get answeredAt(): number {
    return this.#answeredAt;
  }

  /** Polls until `stop`. Never rejects: `answeredAt` shows that polls fail. */
  async follow(): Promise<void> {
    const { signal } = this.#stop;
    while (!signal.aborted) {
      await this.poll().catch(() => undefined);
      await delay(POLL_MS, undefined, { signal }).catch(() => undefined);
    }
  }

  stop(): void {
    this.#stop.abort();
  }

  async poll(): Promise<void> {
    const { api, offsetMs } = this.#options;
    const now = this.#now();
    const to = Math.min(now, this.#readTo + BATCH_MS);
    const rangeMs = to - this.#readTo + offsetMs + STORED_WITHIN_MS;
    const series = await api.samples('ALERTS{alertstate="firing"}', to, rangeMs);
    // Query the active alerts after the samples, so that an alert with a new sample is not mistaken for resolved.
    const active = await api.alerts();
    if (this.#stop.signal.aborted) return;
    const nameOf = ({ labels }: ActiveAlert) => labels.alertname ?? '';
    const firing = Map.groupBy(
      active.filter(({ state }) => state === 'firing'),
      nameOf,
    );
    const samples = series.flatMap(({ labels, points }) => points.map(([at]) => ({ labels, at })));
    samples.sort((one, other) => one.at - other.at);
    for (const { labels, at } of samples) this.#see(labels, at, firing.get(labels.alertname ?? '') ?? []);
    this.#readTo = to;
    this.#answeredAt = this.#now();
    if (to < now) return this.poll();
    for (const each of this.#latest.values()) if (!firing.has(each.alert)) this.#resolve(each);
    this.#pending = [...new Set(active.map(nameOf))].filter((name) => !firing.has(name));
  }

  /** Handles one sample of `ALERTS`. `active` has the alerts of that name that fire now. */
  #see(labels: Readonly<Record<string, string>>, at: number, active: readonly ActiveAlert[]): void {
    const { from, offsetMs, intervalMs, expectation: expectationAt, onStep } = this.#options;
    const { alertname: alert = '', severity = '', node } = labels;
    const latest = this.#latest.get(alert);
    if (at < from || (latest !== undefined && at < latest.last)) return;
    // The last sample of a firing may be read after its end.
    if (latest?.resolvedAt !== undefined && at < latest.resolvedAt + intervalMs(alert) / 2) return;
    // A busy machine skips evaluations. Prometheus knows whether the alert has been active all the while.
    const continues =
      latest !== undefined &&
      latest.resolvedAt === undefined &&
      (at - latest.last < 1.5 * intervalMs(alert) ||
        active.some(({ activeAt }) => Date.parse(activeAt) - offsetMs <= latest.last));
    if (latest !== undefined && !continues) this.#resolve(latest);
    const before: Firing = continues
      ? latest
      : { alert, severity, from: at, last: at, nodes: [], summary: '', description: '' };
    const expectation = expectationAt?.(alert, at, labels);
    const turnsForbidden = before.forbiddenAt === undefined && expectation?.kind === 'forbidden';
    const { summary = before.summary, description = before.description } = active[0]?.annotations ?? {};
    const firing: Firing = {
      ...before,
      ...(turnsForbidden && { forbiddenAt: at }),
      last: at,
      severity: severity === 'critical' ? severity : before.severity,
      nodes: node === undefined || before.nodes.includes(node) ? before.nodes : [...before.nodes, node],
      summary: summary.trim(),
      description: description.trim(),
      expectation: turnsForbidden ? expectation : (before.expectation ?? expectation),
    };
    this.#keep(firing);
    if (!continues) this.#forgetOldest();
    if (!continues || turnsForbidden) onStep?.(continues ? 'forbidden' : 'fired', firing);
  }

  #resolve(firing: Firing): void {
    if (firing.resolvedAt !== undefined) return;
    const resolved = { ...firing, resolvedAt: firing.last + this.#options.intervalMs(firing.alert) };
    this.#keep(resolved);
    this.#options.onStep?.('resolved', resolved);
  }

  #keep(firing: Firing): void {
    this.#firings.set(firingKey(firing), firing);
    this.#latest.set(firing.alert, firing);
  }

  /** Forgets the oldest resolved firing when there are too many, but never the first one that was forbidden. */
  #forgetOldest(): void {
    if (this.#firings.size <= FIRINGS_MAX) return;
    const { firings } = this;
    const kept = firings.find(({ forbiddenAt }) => forbiddenAt !== undefined);
    const oldest = firings.find((each) => each.resolvedAt !== undefined && each !== kept);
    if (oldest !== undefined) this.#firings.delete(firingKey(oldest));
  }
}

function firingKey({ alert, from }: Firing): string {
  return `${from} ${alert}`;
}
