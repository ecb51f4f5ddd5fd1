/**
 * Computes when an alert is pending, firing and resolved from the values of its expression. This is the state machine
 * of `AlertingRule.Eval` in Prometheus' rules/alerting.go.
 */

import { GamedayError } from '../model/error.ts';
import type { Grid, Interval } from '../model/verdict.ts';
import { keyOf } from '../programs/prometheus/pieces.ts';

/** One series of a range query. Times are epoch milliseconds; times without a value are left out. */
export interface Series {
  readonly labels: Readonly<Record<string, string>>;
  readonly points: readonly (readonly [timeMs: number, value: number])[];
  /** The samples that are native histograms. They also make an alert active. */
  readonly histograms?: readonly (readonly [timeMs: number, histogram: unknown])[];
}

export interface AlertTimes {
  readonly forMs: number;
  readonly keepFiringForMs: number;
  /** Labels that the rule sets, as written. */
  readonly labels: Readonly<Record<string, string>>;
  /** Whether the worst value is the lowest one rather than the highest. */
  readonly lowIsBad: boolean;
}

export interface AlertLife {
  readonly pending: readonly Interval[];
  readonly firing: readonly Interval[];
}

/** Runs the state machine for every label set of the result. Intervals are ordered by their start. */
export function alertLife(series: readonly Series[], rule: AlertTimes, grid: Grid): AlertLife {
  return simulateAlerts(alertValues(series, rule), rule, grid);
}

/** Like `alertLife`, for a result that is grouped already. */
export function simulateAlerts(alerts: readonly AlertValues[], rule: AlertTimes, grid: Grid): AlertLife {
  const lives = alerts
    .map((alert) => ({ name: JSON.stringify(alert.labels), life: simulateAlert(alert, rule, grid) }))
    .sort((one, other) => one.name.localeCompare(other.name));
  const inOrder = (state: keyof AlertLife) => lives.flatMap(({ life }) => life[state]).sort((a, b) => a.from - b.from);
  return { pending: inOrder('pending'), firing: inOrder('firing') };
}

/** One alert: its identity, and the value of the expression at each evaluation that has one. */
export interface AlertValues {
  readonly labels: Readonly<Record<string, string>>;
  readonly values: ReadonlyMap<number, number>;
}

export function simulateAlert({ labels, values }: AlertValues, rule: AlertTimes, grid: Grid): AlertLife {
  return new LabelSetLife(labels, rule, grid).run(values);
}

/**
 * Groups a query result by alert. An alert is identified by the labels of its series, without the metric name and
 * overridden by the rule's labels. Two series that become the same alert at the same time are an error, as in
 * Prometheus, where the rule then has no result at all.
 */
export function alertValues(series: readonly Series[], rule: AlertTimes): AlertValues[] {
  const fixed = fixedLabels(rule);
  const sets = new Map<string, { labels: Record<string, string>; values: Map<number, number> }>();
  for (const { labels, points, histograms = [] } of series) {
    const identity = alertLabels(
      labels,
      fixed.map(([name]) => name),
    );
    const key = keyOf(identity);
    const set = sets.get(key) ?? { labels: identity, values: new Map<number, number>() };
    for (const [time, value] of [...points, ...histograms.map(([time]) => [time, Number.NaN] as const)]) {
      if (set.values.has(time)) {
        throw new GamedayError(
          'RESULT_UNSUPPORTED',
          `two series in the result would produce the same alert ${key}, which Prometheus rejects: keep the label that distinguishes them`,
        );
      }
      set.values.set(time, value);
    }
    sets.set(key, set);
  }
  return [...sets.values()];
}

/** The values of a rule's alerts, and the limits that the rule compared them with. */
export class Measurements {
  readonly #values: ReadonlyMap<string, AlertValues['values']>;
  readonly #limits: ReadonlyMap<string, AlertValues['values']>;
  readonly #lowIsBad: boolean;
  readonly #stepMs: number;

  constructor(values: readonly AlertValues[], limits: readonly AlertValues[], lowIsBad: boolean, stepMs: number) {
    const byKey = (all: readonly AlertValues[]) => new Map(all.map((alert) => [keyOf(alert.labels), alert.values]));
    this.#values = byKey(values);
    this.#limits = byKey(limits);
    this.#lowIsBad = lowIsBad;
    this.#stepMs = stepMs;
  }

  /** Returns the interval with the worst value that its alert had within it, and with the limit at that moment. */
  withWorst<I extends Interval>(interval: I): I {
    const key = keyOf(interval.labels);
    const values = this.#values.get(key);
    if (values === undefined) return interval;
    let peak: number | null = null;
    let limit: number | undefined;
    for (let time = interval.from; time < interval.to; time += this.#stepMs) {
      const value = values.get(time) ?? Number.NaN;
      if (Number.isNaN(value) || (peak !== null && (this.#lowIsBad ? value >= peak : value <= peak))) continue;
      peak = value;
      limit = this.#limits.get(key)?.get(time);
    }
    return { ...interval, peak, limit: Number.isFinite(limit) ? limit : undefined };
  }

  /** Whether an alert's total grew by more than its limit at those times of the interval that count. */
  growsBeyondLimit(interval: Interval, counts: (time: number) => boolean): boolean {
    const values = this.#values.get(keyOf(interval.labels));
    const { limit } = this.withWorst(interval);
    if (values === undefined || limit === undefined) return false;
    let growth = 0;
    for (let time = interval.from + this.#stepMs; time < interval.to; time += this.#stepMs) {
      const rise = (values.get(time) ?? Number.NaN) - (values.get(time - this.#stepMs) ?? Number.NaN);
      if (rise > 0 && counts(time)) growth += rise;
    }
    return growth > limit;
  }
}

/** Labels that the rule sets, and that are the same for all of its alerts. */
export function fixedLabels({ labels }: Pick<AlertTimes, 'labels'>): [name: string, value: string][] {
  return Object.entries(labels).filter(([, value]) => !value.includes('{{'));
}

/** Removes the metric name, `alertname`, `alertstate` and the labels that the rule overrides. */
export function alertLabels(
  labels: Readonly<Record<string, string>>,
  overridden: readonly string[],
): Record<string, string> {
  const gone = new Set(['__name__', 'alertname', 'alertstate', ...overridden]);
  return Object.fromEntries(Object.entries(labels).filter(([name]) => !gone.has(name)));
}

type State = 'inactive' | 'pending' | 'firing';

/** The state machine for one label set. Fields are named as in Prometheus' `Alert`. */
class LabelSetLife {
  readonly pending: Interval[] = [];
  readonly firing: Interval[] = [];
  readonly #labels: Readonly<Record<string, string>>;
  readonly #rule: AlertTimes;
  readonly #grid: Grid;
  #state: State = 'inactive';
  #activeAt = 0;
  #keepFiringSince: number | null = null;
  #since = 0;
  #peak: number | null = null;

  constructor(labels: Readonly<Record<string, string>>, rule: AlertTimes, grid: Grid) {
    this.#labels = labels;
    this.#rule = rule;
    this.#grid = grid;
  }

  /**
   * Runs the state machine. It skips the evaluations in which the alert stays inactive: in a long run most label sets
   * exist only briefly.
   */
  run(values: ReadonlyMap<number, number>): this {
    const { fromMs, toMs, stepMs } = this.#grid;
    let now = fromMs;
    for (const time of Float64Array.from(values.keys()).sort()) {
      if (time < now || time > toMs || (time - fromMs) % stepMs !== 0) continue;
      now = time;
      do {
        this.#evaluate(now, values.get(now));
        now += stepMs;
      } while (now <= toMs && this.#state !== 'inactive');
    }
    this.#become('inactive', now);
    return this;
  }

  #evaluate(now: number, value: number | undefined): void {
    if (value === undefined) {
      if (this.#state === 'firing' && this.#keepsFiring(now)) return;
      this.#become('inactive', now);
      return;
    }
    this.#keepFiringSince = null;
    if (this.#state === 'inactive') {
      this.#activeAt = now;
      this.#become('pending', now);
    }
    if (this.#state === 'pending' && now - this.#activeAt >= this.#rule.forMs) this.#become('firing', now);
    this.#see(value);
  }

  /** The first evaluation without a result starts the clock of `keep_firing_for`. */
  #keepsFiring(now: number): boolean {
    if (this.#rule.keepFiringForMs === 0) return false;
    this.#keepFiringSince ??= now;
    return now - this.#keepFiringSince < this.#rule.keepFiringForMs;
  }

  #see(value: number): void {
    if (Number.isNaN(value)) return;
    if (this.#peak === null) this.#peak = value;
    else this.#peak = this.#rule.lowIsBad ? Math.min(this.#peak, value) : Math.max(this.#peak, value);
  }

  #become(state: State, now: number): void {
    if (state === this.#state) return;
    const interval = { from: this.#since, to: now, labels: this.#labels, peak: this.#peak };
    if (this.#state === 'pending' && now > this.#since) this.pending.push(interval);
    if (this.#state === 'firing') this.firing.push(interval);
    this.#state = state;
    this.#since = now;
    this.#peak = null;
    this.#keepFiringSince = null;
  }
}
