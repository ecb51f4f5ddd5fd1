/** What `run --capacity` measures, and what it concludes. Rates are a second. */
import type { Counted } from './requests/batch.ts';

/** The load after the search is the capacity times `base`. Its spike multiplies that by `spike`. */
export const AFTER_SEARCH = { base: 0.5, spike: 4 } as const;
/** Beyond its limit, a service that serves less than this share of its capacity has collapsed. */
export const COLLAPSED = 0.7;
/** From this share on, a machine's processors are full. */
export const MACHINE_FULL = 0.9;

/** An overloaded service gives these, where 0 stands for no answer. The others are about what the script has sent. */
export const OVERLOAD_STATUSES = ['0', '408', '429', '500', '502', '503', '504'];
export const DATA_STATUSES = ['400', '401', '403', '404', '405', '409', '410', '412', '413', '415', '422'];
/** What a step has missed if k6 had no free user for its iterations. */
export const NOT_STARTED = 'iterations that k6 could not start';

/** A few seconds of steady load. */
export interface Step {
  /** The time that was measured, in epoch milliseconds. */
  readonly from: number;
  readonly to: number;
  readonly iterationsPerSecond: number;
  readonly startedPerSecond: number;
  readonly servedPerSecond: number;
  readonly failedShare: number;
  /** The mean time of the answers. Absent if there were none. */
  readonly meanSeconds?: number | undefined;
  readonly p95Seconds?: number | undefined;
  /** What was wrong, such as `p95 of 1.2 s`. It is empty if the rate held. */
  readonly missed: readonly string[];
  /** Stale reads and duplicate writes, if there were any. */
  readonly wrongAnswers?: number | undefined;
  /** The share of the requests that got each of a few statuses. */
  readonly statuses?: Readonly<Record<string, number>> | undefined;
  /** Set if iterations threw although no request had failed. */
  readonly throwsByItself?: true | undefined;
  /** The share of the processors that was in use on k6's machine. */
  readonly machineBusy: number;
  /** The cores that k6 and the bridge used, where that is known. */
  readonly cores: Readonly<Partial<Record<'k6' | 'bridge', number>>>;
}

export interface CapacitySearch {
  readonly counted: Counted;
  /** What a rate has to meet, such as `p95 under 500 ms`. */
  readonly conditions: readonly string[];
  /** How long a new load takes until its requests come at their full rate. */
  readonly leadSeconds: number;
  /** Set if the script provokes errors, so that those of `DATA_STATUSES` do not count. */
  readonly provokesErrors: boolean;
  /** In the order of time. A rate near the limit is tried more than once, and its last step counts. */
  readonly steps: readonly Step[];
  /** The places in `steps` of the highest rate that held, and of the lowest that did not. */
  readonly held?: number | undefined;
  readonly failed?: number | undefined;
  /** Set if the service did not recover from the last step within this time, which ended the search. */
  readonly notRecoveredMs?: number | undefined;
}

/**
 * - `cpu`, `memory`: a member is at its limit, or uses most of the machine's processors.
 * - `thread`: a member uses one core and no more.
 * - `concurrency`: only so many requests are served at a time, for want of workers, a pool or a lock.
 * - `refusals`: the service answers quickly with an error.
 * - `script`, `k6`, `bridge`, `machine`: the test was the limit, not the service.
 */
export type LimitKind =
  | 'rate limit'
  | 'cpu'
  | 'memory'
  | 'thread'
  | 'dependency'
  | 'lock'
  | 'pool'
  | 'queue'
  | 'refusals'
  | 'log'
  | 'exit'
  | 'script'
  | 'workers'
  | 'concurrency'
  | 'k6'
  | 'bridge'
  | 'machine'
  | 'unknown';

export interface Limit {
  readonly kind: LimitKind;
  readonly member?: string | undefined;
  /** What was seen. */
  readonly text: string;
  /** What else was seen, such as the members' CPU. */
  readonly notes: readonly string[];
}

export interface CapacityPoint extends Pick<Step, 'servedPerSecond' | 'failedShare' | 'p95Seconds' | 'missed'> {
  readonly offeredPerSecond: number;
}

export interface Capacity extends Pick<CapacitySearch, 'counted' | 'conditions'> {
  /** The highest rate that held, of what `counted` says. 0 if none did. */
  readonly requestsPerSecond: number;
  /** The lowest rate that did not hold. */
  readonly failsAt?: number | undefined;
  /** Set if the service may hold more: k6, the bridge or the machine was the limit. */
  readonly isAtLeast: boolean;
  readonly limit: Limit;
  /** At twice the capacity. Absent if k6 could not offer that. The rate is absent if an iteration outlasts half of the spike. */
  readonly beyond?: { readonly servedPerSecond?: number | undefined; readonly failedShare: number } | undefined;
  /** The system's alerts that became pending or fired at a rate that held, each with the lowest such rate. */
  readonly earlyAlerts: readonly { readonly alert: string; readonly atPerSecond: number }[];
  /** One for each rate that was tried, in ascending order. */
  readonly curve: readonly CapacityPoint[];
}

/** Returns the requests that an iteration makes. Under overload they come late, so only the steps that held tell. */
export function perIteration(steps: readonly Step[]): number {
  const held = steps.filter(({ missed }) => missed.length === 0);
  const some = held.length > 0 ? held : steps.slice(-1);
  const total = (of: (step: Step) => number) => some.reduce((sum, step) => sum + of(step) * (step.to - step.from), 0);
  return total((step) => step.startedPerSecond) / total((step) => step.iterationsPerSecond) || 1;
}

/** Returns why the script, and not the service, seems to have failed a step. */
export function mistakeOfScript({ missed, throwsByItself, statuses = {}, failedShare }: Step): string | undefined {
  if (missed.length === 0) return undefined;
  if (throwsByItself) return 'iterations throw although no request fails';
  const status = DATA_STATUSES.find((each) => failedShare > 0 && statuses[each]! > failedShare / 2);
  return status && `requests get ${status}`;
}

/** Rounds to two digits below 100, and to three from there on. */
export function roundedRate(perSecond: number): number {
  return Number(perSecond.toPrecision(perSecond < 100 ? 2 : 3));
}

export function rateText(perSecond: number): string {
  return roundedRate(perSecond).toLocaleString('en');
}
