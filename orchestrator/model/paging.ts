/** The record of how Alertmanager routed the alerts of a run. Times are epoch milliseconds. */

/** A notification to a receiver that one alert fired or resolved. */
export interface Notification {
  readonly receiver: string;
  readonly alert: string;
  readonly status: 'firing' | 'resolved';
  readonly since: number;
  readonly receivedAt: number;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/** The routing of one alert, that is, of one label set. */
export interface RoutedAlert {
  /** Alertmanager's hash of the labels. */
  readonly fingerprint: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The receivers that the alert's routes lead to. */
  readonly receivers: readonly string[];
  /** The receivers that were notified, except those whose `group_wait` would have let an inhibition come first. */
  readonly notified: readonly string[];
  /** The fingerprints of the alerts that inhibited this one. */
  readonly inhibitedBy: readonly string[];
  /** The names of the time intervals that muted the alert. */
  readonly mutedBy: readonly string[];
}

/** The routing of all alerts of one name. */
export interface Routing {
  /** The receivers that the alerts' routes lead to. */
  readonly receivers: readonly string[];
  /** The alerts that inhibited them, or the time intervals that muted them. */
  readonly heldBackBy: readonly string[];
}

export interface PagingRecord {
  readonly notifications: readonly Notification[];
  /** The routing of the alerts that reached Alertmanager, by alert name. */
  readonly routed: Readonly<Record<string, Routing>>;
  /** Each alert that reached Alertmanager; absent in the records of older versions. */
  readonly alerts?: readonly RoutedAlert[];
  /** The reason why notifications may be missing. */
  readonly problem?: string;
}
