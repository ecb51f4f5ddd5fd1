/** `simulation.json`: the figures of a run in virtual time. Times are in seconds; a figure without samples is null. */

export interface SimulationFigures {
  readonly version: 1;
  /** The duration of the load. */
  readonly seconds: number;
  readonly wallSeconds: number;
  readonly served: number;
  readonly failed: number;
  /** The time from submission until a transaction is accepted, at the process that received it. */
  readonly accepted: Quantiles;
  /** The same until it is confirmed, or final if that comes first. Absent in older runs. */
  readonly confirmed?: Quantiles;
  readonly final: Quantiles;
  /** The components of the time to acceptance around its p95, by name; only in the scaled mode. */
  readonly terms: Readonly<Record<string, number>>;
  /** Shares of the main threads' time during the load, by name. */
  readonly parts: Readonly<Record<string, number>>;
  /** The messages sent during the load. */
  readonly messagesPerNodePerSecond: number;
  readonly bytesPerNodePerSecond: number;
  /** The estimated memory use of a node. */
  readonly memoryBytesPerNode: number;
  readonly storedBytesPerSecond: number;
  readonly vertices: number;
  /** The longest time from a heal until every process knew a checkpoint that was newer than the heal. */
  readonly recoverySeconds: number | null;
  /** One entry for each second of the load. */
  readonly timeline: readonly Second[];
}

export interface Quantiles {
  readonly p50: number | null;
  readonly p95: number | null;
}

export interface Second {
  readonly served: number;
  /** A histogram of the durations of finished operations, with buckets up to 1 ms, 2 ms, 4 ms, … */
  readonly durations: readonly number[];
  /** The share of the nodes that know the transactions submitted ten seconds earlier to be final. */
  readonly acceptedShare: number | null;
  /** The utilisation of each resource, averaged over all processes. */
  readonly used: Readonly<Record<Resource, number>>;
}

export type Resource = 'main thread' | 'signature threads' | 'cores' | 'network' | 'disk';
