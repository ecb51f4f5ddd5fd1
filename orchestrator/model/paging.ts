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

/** What Alertmanager did with one alert, which is one set of labels. */
export interface RoutedAlert {
  /** Alertmanager's hash of the labels. */
  readonly fingerprint: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Where its routes lead. */
  readonly receivers: readonly string[];
  /** The receivers that were told, without those whose `group_wait` would have let an inhibition come first. */
  readonly notified: readonly string[];
  /** Fingerprints. */
  readonly inhibitedBy: readonly string[];
  /** Names of time intervals. */
  readonly mutedBy: readonly string[];
}

/** What Alertmanager did with all alerts of one name. */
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
  /** Each alert that reached Alertmanager; absent in the records of older versions. */
  readonly alerts?: readonly RoutedAlert[];
  /** Why notifications may be missing. */
  readonly problem?: string;
}
