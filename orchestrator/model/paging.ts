/** What Alertmanager did with the alerts of a run. Times are epoch milliseconds. */

/** One alert that began or ended, as a receiver was told. */
export interface Notification {
  readonly receiver: string;
  readonly alert: string;
  readonly status: 'firing' | 'resolved';
  readonly since: number;
  readonly receivedAt: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/** How Alertmanager held an alert. */
export interface Routing {
  /** Where its routes lead. */
  readonly receivers: readonly string[];
  /** The alerts that inhibited it, or the time intervals that muted it. */
  readonly heldBackBy: readonly string[];
}

export interface PagingRecord {
  readonly notifications: readonly Notification[];
  /** By the name of each alert that reached Alertmanager. */
  readonly routed: Readonly<Record<string, Routing>>;
  /** Why notifications may be missing. */
  readonly problem?: string;
}
