/** What Alertmanager does with each alert. An alert is one set of labels: two severities of one name are two alerts. */
import { groupBy } from '../../../kit/group_by.ts';
import type { Notification, RoutedAlert, Routing } from '../../model/paging.ts';
import { dropsAlerts, groupWaitMs, type Routes } from './routes.ts';

export interface ListedAlert {
  readonly fingerprint: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly status: { readonly inhibitedBy: readonly string[]; readonly mutedBy: readonly string[] };
}

/** An entry of `GET /api/v2/alerts/groups`, which alone says what is muted. */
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
  readonly #telling: ReadonlySet<unknown>;
  /** By fingerprint. */
  readonly #entries = new Map<string, Entry>();

  constructor(routes: Routes) {
    this.#routes = routes;
    const telling = routes.configuration.receivers.filter((receiver) => !dropsAlerts(receiver));
    this.#telling = new Set(telling.map(({ name }) => name));
  }

  /** @param inhibitors fingerprints of all alerts that inhibit an alert, by its fingerprint */
  noteGroups(groups: readonly AlertGroup[], inhibitors: ReadonlyMap<string, readonly string[]>, now: number): void {
    const listed = groups.flatMap(({ alerts }) => alerts);
    const names = new Map(listed.map(({ fingerprint, labels }) => [fingerprint, labels.alertname]));
    for (const { receiver, alerts } of groups) {
      for (const { fingerprint, labels, status } of alerts) {
        const entry = this.#entry(fingerprint, labels, now);
        entry.receivers.add(receiver.name);
        // A route that drops an alert is a gap whatever inhibits it, unless that is another severity or instance of the same alert.
        const isTelling = this.#telling.has(receiver.name);
        for (const source of inhibitors.get(fingerprint) ?? [])
          if (isTelling || names.get(source) === labels.alertname) entry.inhibitedBy.add(source);
        if (isTelling) for (const interval of status.mutedBy) entry.mutedBy.add(interval);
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
      return !isSettled && [...receivers].some((name) => this.#telling.has(name));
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

  /** The alerts of each name taken together. */
  byName(): Record<string, Routing> {
    const nameOf = (fingerprint: string) => this.#entries.get(fingerprint)?.labels.alertname ?? [];
    const named = [...groupBy(this.alerts(), ({ labels }) => labels.alertname ?? '')].map(([name, alerts]) => {
      const receivers = alerts.flatMap((alert) => alert.receivers);
      const holders = alerts.flatMap(({ inhibitedBy, mutedBy }) => [...inhibitedBy.flatMap(nameOf), ...mutedBy]);
      return [name, { receivers: [...new Set(receivers)], heldBackBy: [...new Set(holders)] }] as const;
    });
    return Object.fromEntries(named);
  }

  /** A rehearsal sends at once. With the `group_wait` of the configuration, such an alert would not have been sent. */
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
