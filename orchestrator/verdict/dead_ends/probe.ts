/** Asks a Prometheus what the parts of an expression had in one time span. Rules share parts, so each answer is kept. */

import type { Span } from '../../model/verdict.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';

export type Labels = Readonly<Record<string, string>>;

export interface ProbeOptions {
  readonly api: Pick<PromApi, 'query' | 'series' | 'metricNames'>;
  readonly span: Span;
  /** The time between two samples. The default is a second. */
  readonly stepMs?: number;
  /** Turns an expression into the one that is sent. */
  readonly rewrite?: (expr: string) => string;
}

/** A longer span is looked at in longer steps. */
const STEPS_MAX = 5000;

/** Matches the names under which the judge stores series of its own. */
const OF_THE_JUDGE = /^(judged|longer\d+|times[\d.]+):/;

/** Its methods throw like those of `PromApi`. */
export class Probe {
  readonly #options: ProbeOptions;
  readonly #answers = new Map<string, Promise<Labels[]>>();
  #names: Promise<string[]> | undefined;

  constructor(options: ProbeOptions) {
    this.#options = options;
  }

  get stepMs(): number {
    return this.#options.stepMs ?? 1000;
  }

  names(): Promise<string[]> {
    this.#names ??= this.#options.api.metricNames().then((names) => names.filter((name) => !OF_THE_JUDGE.test(name)));
    return this.#names;
  }

  /** The label sets of the stored series that a selector matches. */
  series(selector: string): Promise<Labels[]> {
    const { api, span } = this.#options;
    return this.#once(`series ${selector}`, () => api.series([this.#rewritten(selector)], span.from, span.to));
  }

  seriesOfMetric(name: string): Promise<Labels[]> {
    return this.series(`{__name__=${JSON.stringify(name)}}`);
  }

  async hasSeries(selector: string): Promise<boolean> {
    const { api, span } = this.#options;
    const ask = () => api.series([this.#rewritten(selector)], span.from, span.to, 1);
    return (await this.#once(`any ${selector}`, ask)).length > 0;
  }

  /** The label sets that an instant vector had at any time of the span. */
  results(expr: string, { from, to } = this.#options.span): Promise<Labels[]> {
    const lengthMs = Math.max(1, Math.round(to - from));
    const stepMs = Math.ceil(Math.max(this.stepMs, lengthMs / STEPS_MAX));
    return this.#at(`last_over_time((${expr}\n)[${lengthMs}ms:${stepMs}ms])`, to);
  }

  /** Whether an instant vector had a value in the middle of the span. That costs the same for a span of any length. */
  async hasValueMidway(expr: string): Promise<boolean> {
    const { from, to } = this.#options.span;
    return this.hasValueAt(`count(${expr}\n)`, Math.round((from + to) / 2));
  }

  async hasValueAt(expr: string, timeMs: number): Promise<boolean> {
    return (await this.#at(expr, timeMs)).length > 0;
  }

  /** The highest value that an instant vector had at a few times of the span; NaN if it had none. */
  async highest(expr: string): Promise<number> {
    const { api, span } = this.#options;
    const lengthMs = Math.max(1, Math.round(span.to - span.from));
    const query = `max(max_over_time((${expr}\n)[${lengthMs}ms:${Math.ceil(lengthMs / 10)}ms]))`;
    return (await api.query(this.#rewritten(query), span.to))[0]?.value ?? Number.NaN;
  }

  /** Whether an instant vector had a value at any time of the span. */
  async hasValue(expr: string): Promise<boolean> {
    return (await this.hasValueMidway(expr)) || (await this.results(`count(${expr}\n)`)).length > 0;
  }

  /** Whether an instant vector has a value when there are no series at all, as in 1970. */
  async hasValueWithoutSeries(expr: string): Promise<boolean> {
    return this.hasValueAt(expr, 0);
  }

  #at(expr: string, timeMs: number): Promise<Labels[]> {
    return this.#once(`${timeMs} ${expr}`, async () =>
      (await this.#options.api.query(this.#rewritten(expr), timeMs)).map(({ labels }) => labels),
    );
  }

  #rewritten(expr: string): string {
    return this.#options.rewrite?.(expr) ?? expr;
  }

  #once(key: string, ask: () => Promise<Labels[]>): Promise<Labels[]> {
    const withoutName = ({ __name__: _, ...labels }: Labels) => labels;
    if (!this.#answers.has(key))
      this.#answers.set(
        key,
        ask().then((found) => found.map(withoutName)),
      );
    return this.#answers.get(key)!;
  }
}

/** The values of a label, sorted. A series without the label gives an empty one. */
export function valuesOf(label: string, series: readonly Labels[]): string[] {
  const values = new Set(series.map((labels) => labels[label] ?? ''));
  return [...values].sort((a, b) => Number(a) - Number(b) || (a < b ? -1 : 1));
}

export function labelNames(series: readonly Labels[]): string[] {
  return [...new Set(series.flatMap(Object.keys))].sort();
}

/** Quotes the first few values: `"a", "b", "c" …`. */
export function valuesText(values: readonly string[], most = 3): string {
  const set = values.filter((value) => value !== '');
  const shown = set.slice(0, most).map((value) => JSON.stringify(value));
  return `${shown.join(', ')}${set.length > most ? ' …' : ''}`;
}
