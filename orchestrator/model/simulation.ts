/** `simulation.json`: the figures of a run in virtual time. Times are in seconds; a figure of nothing is null. */

export interface SimulationFigures {
  readonly version: 1;
  /** Of the load. */
  readonly seconds: number;
  readonly wallSeconds: number;
  readonly served: number;
  readonly failed: number;
  /** From the submission, at the process that took a transaction. */
  readonly accepted: Quantiles;
  readonly final: Quantiles;
  /** What the time to accepted consists of around its p95, by name; only in the scaled mode. */
  readonly terms: Readonly<Record<string, number>>;
  /** Shares of the main threads' time during the load, by name. */
  readonly parts: Readonly<Record<string, number>>;
  /** Sent during the load. */
  readonly messagesPerNodePerSecond: number;
  readonly bytesPerNodePerSecond: number;
  /** An estimate. */
  readonly memoryBytesPerNode: number;
  readonly storedBytesPerSecond: number;
  readonly vertices: number;
  /** The longest time from a heal until every process knew a checkpoint that was newer than the heal. */
  readonly recoverySeconds: number | null;
  /** One for each second of the load. */
  readonly timeline: readonly Second[];
}

export interface Quantiles {
  readonly p50: number | null;
  readonly p95: number | null;
}

export interface Second {
  readonly served: number;
  /** Operations that ended, by their time: up to 1 ms, 2 ms, 4 ms, … */
  readonly durations: readonly number[];
  /** Of the nodes: those that know what was submitted ten seconds before to be final. */
  readonly acceptedShare: number | null;
  /** Shares in use, on average over all processes. */
  readonly used: Readonly<Record<Resource, number>>;
}

export type Resource = 'main thread' | 'signature threads' | 'cores' | 'network';
