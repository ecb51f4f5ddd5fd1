/** The metrics that services have pushed to a run, by OTLP or remote write. */

/** What sends the series with one `job` and `instance`. A label that they lack is empty. */
export interface PushSource {
  readonly job: string;
  readonly instance: string;
  /** The longest time from a sample to its arrival. A collector's batch adds to it. */
  readonly lateMs: number;
}

export interface PushRecord {
  readonly sources: readonly PushSource[];
  /** The shortest interval at which a service exports at home; absent if the run has shortened none. */
  readonly intervalAtHomeMs?: number | undefined;
  /** The team's store, if the run does not know how it names and labels what is pushed. */
  readonly unknownStore?: string | undefined;
}

/** The store to which the team's services push. */
export interface StoreRecord {
  readonly name: string;
  /** The `otlp` with which the run's Prometheus gives series the same names and labels; absent if that is unknown. */
  readonly otlp?: Readonly<Record<string, unknown>> | undefined;
  /** The labels that Prometheus adds, and this store does not. */
  readonly lacks?: readonly string[] | undefined;
}

/** A job, or one of its targets, that the team's collector or agent scrapes. */
export interface AgentScrape {
  readonly job: string;
  readonly address?: string | undefined;
  /** The interval at home. */
  readonly intervalMs: number;
}

/** What the receiver says when it is asked in place of a store. */
export const NO_QUERIES =
  'a service queries a store that the run does not start, and gets 404: unless that is Prometheus, give it the label `gameday.observer: "false"`';

/**
 * A collector's `prometheus` exporter serves old values as new ones. So the collector also sends its metrics to the run,
 * with this header, and the run stores only when they came, as this metric.
 */
export const ARRIVALS = { header: 'x-gameday-arrivals', metric: 'gameday_push_arrival' } as const;

/** Pushes that the run takes, and the team's own stack refuses. */
export interface PushLoss {
  readonly services: readonly string[];
  /** Why, as a clause: `your Prometheus is missing --web.enable-otlp-receiver`. */
  readonly reason: string;
  readonly remedy: string;
  /** The names under which the other services push. A program may choose any name, so all others count as lost. */
  readonly spared: readonly string[];
}
