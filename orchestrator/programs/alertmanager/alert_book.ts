/**
 * Records how Alertmanager routes each alert. An alert is one label set, so two severities of one name are two alerts.
 */
import type { Notification, RoutedAlert, Routing } from '../../model/paging.ts';
import { dropsAlerts, groupWaitMs, type Routes } from './routes.ts';

export interface ListedAlert {
  readonly fingerprint: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly status: { readonly inhibitedBy: readonly string[]; readonly mutedBy: readonly string[] };
}

/** An entry of `GET /api/v2/alerts/groups`, the only endpoint that shows which alerts are muted. */
export interface AlertGroup {
  readonly receiver: { readonly name: string };
  readonly alerts: readonly ListedAlert[];
}

interface Entry {
  readonly labels: ListedAlert['labels'];
  readonly seenAt: number;
  inhibitedAt?: number;
  readonly receivers: Set<string>;
  readonly notified: Set<string>;
  readonly inhibitedBy: Set<string>;
  readonly mutedBy: Set<string>;
}

export class AlertBook {
  readonly #routes: Routes;
  /** The receivers that have an integration. */
  readonly #withIntegration: ReadonlySet<unknown>;
  /** The alerts by fingerprint. */
  readonly #entries = new Map<string, Entry>();

  constructor(routes: Routes) {
    this.#routes = routes;
    const withIntegration = routes.configuration.receivers.filter((receiver) => !dropsAlerts(receiver));
    this.#withIntegration = new Set(withIntegration.map(({ name }) => name));
  }

  /** @param inhibitors for each alert's fingerprint, the fingerprints of all alerts that inhibit it */
  noteGroups(groups: readonly AlertGroup[], inhibitors: ReadonlyMap<string, readonly string[]>, now: number): void {
    const listed = groups.flatMap(({ alerts }) => alerts);
    const names = new Map(listed.map(({ fingerprint, labels }) => [fingerprint, labels.alertname]));
    for (const { receiver, alerts } of groups) {
      for (const { fingerprint, labels, status } of alerts) {
        const entry = this.#entry(fingerprint, labels, now);
        entry.receivers.add(receiver.name);
        // A route that drops an alert is a gap even if the alert is inhibited, unless the inhibitor is another severity
        // or instance of the same alert.
        const hasIntegration = this.#withIntegration.has(receiver.name);
        for (const source of inhibitors.get(fingerprint) ?? [])
          if (hasIntegration || names.get(source) === labels.alertname) entry.inhibitedBy.add(source);
        if (hasIntegration) for (const interval of status.mutedBy) entry.mutedBy.add(interval);
        if (entry.inhibitedBy.size > 0) entry.inhibitedAt ??= now;
      }
    }
  }

  noteNotification(fingerprint: string, { receiver, labels, status, receivedAt }: Notification): void {
    if (status !== 'firing') return;
    const entry = this.#entry(fingerprint, labels, receivedAt);
    entry.receivers.add(receiver);
    entry.notified.add(receiver);
  }

  /** Whether a notification may still be on its way. */
  isWaiting(): boolean {
    return [...this.#entries.values()].some(({ receivers, notified, inhibitedBy, mutedBy }) => {
      const isSettled = notified.size + inhibitedBy.size + mutedBy.size > 0;
      return !isSettled && [...receivers].some((name) => this.#withIntegration.has(name));
    });
  }

  alerts(): RoutedAlert[] {
    return [...this.#entries].map(([fingerprint, entry]) => ({
      fingerprint,
      labels: entry.labels,
      receivers: [...entry.receivers],
      notified: [...entry.notified].filter((receiver) => !this.#isInhibitedWhileWaiting(entry, receiver)),
      inhibitedBy: [...entry.inhibitedBy],
      mutedBy: [...entry.mutedBy],
    }));
  }

  /** Returns the routing of the alerts, merged by alert name. */
  byName(): Record<string, Routing> {
    const nameOf = (fingerprint: string) => this.#entries.get(fingerprint)?.labels.alertname ?? [];
    const named = [...Map.groupBy(this.alerts(), ({ labels }) => labels.alertname ?? '')].map(([name, alerts]) => {
      const receivers = alerts.flatMap((alert) => alert.receivers);
      const holders = alerts.flatMap(({ inhibitedBy, mutedBy }) => [...inhibitedBy.flatMap(nameOf), ...mutedBy]);
      return [name, { receivers: [...new Set(receivers)], heldBackBy: [...new Set(holders)] }] as const;
    });
    return Object.fromEntries(named);
  }

  /**
   * Whether the alert was inhibited within the configured `group_wait`. A rehearsal sends it at once, but production
   * would not have sent it.
   */
  #isInhibitedWhileWaiting({ seenAt, inhibitedAt }: Entry, receiver: string): boolean {
    return inhibitedAt !== undefined && inhibitedAt - seenAt < groupWaitMs(this.#routes, receiver);
  }

  #entry(fingerprint: string, labels: Entry['labels'], now: number): Entry {
    const entry = this.#entries.get(fingerprint) ?? {
      labels,
      seenAt: now,
      receivers: new Set(),
      notified: new Set(),
      inhibitedBy: new Set(),
      mutedBy: new Set(),
    };
    this.#entries.set(fingerprint, entry);
    return entry;
  }
}
