/** Asks the judge's Prometheus everything the evaluator wants to know about one rule. */

import { parseExpression, type Selector } from '../home/rules/expression.ts';
import { lowIsBad } from '../home/rules/required_series.ts';
import {
  type AlertingRule,
  definition,
  dependencies,
  judgedSpan,
  needs,
  type RecordingRule,
  type RuleSet,
  recordingLag,
} from '../home/rules/rule_set.ts';
import { GamedayError } from '../model/error.ts';
import type { Grid, Interval, Span } from '../model/verdict.ts';
import type { MatrixSeries, PromApi } from '../programs/prometheus/api.ts';
import { type Comparison, disagreement } from './agreement.ts';
import { type AlertLife, alertLabels, alertLife, fixedLabels } from './alert_state.ts';
import { uncapped } from './capped.ts';
import { type Heartbeats, missedEvaluations } from './heartbeat.ts';
import type { Observation, RuleFacts } from './inputs.ts';
import { judgedExpression, materialise, refuseOverLimit } from './materialise.ts';
import { intersect, spansOfSamples, subtract } from './spans.ts';

/** The run as its own Prometheus saw it; null for a run that none watched live. */
export interface LiveRun {
  readonly rules: RuleSet;
  readonly heartbeats: Heartbeats;
}

export interface ObserverOptions {
  readonly api: PromApi;
  /** The rules to judge by. */
  readonly rules: RuleSet;
  readonly live: LiveRun | null;
  /** From the first sample to the end of the judged window. */
  readonly data: Span;
  readonly window: Span;
  readonly loading: Span;
}

export class Observer {
  readonly #o: ObserverOptions;
  /** Several rules need the same inputs; each is asked for once. Their samples are not kept: a day has 86,400 of each. */
  readonly #asked = new Map<string, Promise<Span[]>>();
  readonly #uncapped = new Map<RecordingRule, Promise<void>>();

  constructor(options: ObserverOptions) {
    this.#o = options;
  }

  /**
   * The moments at which the rule is evaluated: those of the run's own Prometheus where they are known, since then both must come to the same result;
   * otherwise multiples of the interval.
   */
  grid(groupKey: string, intervalMs: number): Grid {
    const { data, live, loading } = this.#o;
    if (this.#hasMissedLoad(groupKey, intervalMs)) return { fromMs: loading.to, toMs: loading.to, stepMs: intervalMs };
    const times = live?.heartbeats.get(groupKey) ?? [];
    const [first = Math.ceil(data.from / intervalMs) * intervalMs] = times;
    const end = Math.min(data.to, times.at(-1) ?? data.to);
    return {
      fromMs: first,
      toMs: first + Math.max(0, Math.floor((end - first) / intervalMs)) * intervalMs,
      stepMs: intervalMs,
    };
  }

  /** A group with a long interval may have had no turn since the middle of the load. The judge gives it one at the end of the load. */
  #hasMissedLoad(groupKey: string, intervalMs: number): boolean {
    const { live, loading, window } = this.#o;
    const middle = (loading.from + loading.to) / 2;
    if (live === null || intervalMs <= window.to - middle) return false;
    return !live.heartbeats.get(groupKey)?.some((time) => time >= middle);
  }

  async observe(rule: AlertingRule): Promise<{ readonly facts: RuleFacts; readonly observation: Observation }> {
    const { rules } = this.#o;
    const twin = this.#liveTwin(rule);
    const { key } = (twin ?? rule).group;
    const grid = this.grid(key, rule.group.intervalMs);
    // A group that was never evaluated has left nothing to compare with.
    const isUnseen = this.#hasMissedLoad(key, rule.group.intervalMs) && !this.#o.live?.heartbeats.has(key);
    const live = isUnseen ? null : twin;
    const facts = ruleFacts(rule, judgedSpan(rule, rules));
    const { selectors, evidence, measured } = needs(rule, rules);
    // First and alone: when the rule itself is wrong, its own error is the one to show.
    const values = await this.#o.api.queryRange(judgedExpression(rule.expression, rules), grid);
    refuseOverLimit(rule, values);
    const [missing, evidenceSpans, numbers, firingUncapped, recorded] = await Promise.all([
      this.#missing(selectors, grid),
      Promise.all(evidence.map(async (expr) => this.#spans(`count(${this.#judged(expr)})`, grid))),
      Promise.all(measured.map((expr) => this.#numbers(this.#judged(expr), grid))),
      this.#firingUncapped(rule, facts, grid),
      live === null ? [] : this.#recorded(live),
    ]);
    const computed = alertLife(values, facts, grid);
    const life = isRenewedByValue(rule) ? await this.#recordedLife(live, recorded, computed) : computed;
    return {
      facts,
      observation: {
        grid,
        life,
        recorded,
        disagreement:
          live === null || isRenewedByValue(rule)
            ? null
            : this.#disagreement(live, { judged: values, recorded, rule: facts, grid }),
        missing,
        evidence: [...evidenceSpans, ...numbers.filter((spans) => spans.length === 0)],
        capped: subtract(firingUncapped, computed.firing),
        missedEvaluations: live === null ? [] : this.#missed(live),
      },
    };
  }

  /** Of a rule that makes another alert of each value: only Prometheus can tell, since it expands the templates. */
  async #recordedLife(live: AlertingRule | null, firing: readonly Interval[], possible: AlertLife): Promise<AlertLife> {
    if (live !== null) return { firing, pending: await this.#recorded(live, 'pending') };
    if (possible.firing.length === 0) return possible;
    throw new GamedayError(
      'EXPRESSION_UNSUPPORTED',
      `it has a label with \`$value\`, so each value begins another \`for\`, which only the run's own Prometheus can tell: put the value in an annotation`,
    );
  }

  /** The same rule, with all that it reads, as the run's Prometheus evaluated it; null when there is no such thing to compare with. */
  #liveTwin(rule: AlertingRule): AlertingRule | null {
    const { live, rules } = this.#o;
    if (live === null) return null;
    const wanted = definition(rule, rules);
    return live.rules.alerts.get(rule.name)?.find((twin) => definition(twin, live.rules) === wanted) ?? null;
  }

  #judged(expr: string): string {
    return judgedExpression(parseExpression(expr), this.#o.rules);
  }

  /** When the expression had any value. */
  #spans(expr: string, grid: Grid): Promise<Span[]> {
    const key = `${expr} ${grid.fromMs} ${grid.stepMs}`;
    const reduced = ([series]: MatrixSeries[]) =>
      spansOfSamples(series?.points.map(([time]) => time) ?? [], grid.stepMs);
    if (!this.#asked.has(key)) this.#asked.set(key, this.#o.api.queryRange(expr, grid).then(reduced));
    return this.#asked.get(key)!;
  }

  /** When the expression had a value in the window that equals itself, as NaN does not. */
  async #numbers(expr: string, grid: Grid): Promise<Span[]> {
    return intersect(await this.#spans(`count((${expr}) == (${expr}))`, grid), [this.#o.window]);
  }

  /** When the rule would have fired if its histograms had larger buckets. */
  async #firingUncapped(rule: AlertingRule, facts: RuleFacts, grid: Grid): Promise<readonly Span[]> {
    const { rules, api } = this.#o;
    const found = uncapped(rule, rules);
    if (found === null) return [];
    for (const [original, recording] of found.recordings) {
      const { key, intervalMs } = recording.group;
      if (!this.#uncapped.has(original))
        this.#uncapped.set(original, materialise(recording, rules, this.grid(key, intervalMs), api));
      await this.#uncapped.get(original);
    }
    return alertLife(await this.#o.api.queryRange(judgedExpression(found.expression, rules), grid), facts, grid).firing;
  }

  /** Selectors that matched nothing at any evaluation in the window; what others are computed from comes first. */
  async #missing(selectors: readonly Selector[], grid: Grid): Promise<string[]> {
    const { window } = this.#o;
    const found = await Promise.all(
      selectors.map(async (selector) => {
        const ranged = this.#judged(selector.text) + selector.range + selector.offset;
        const spans = await this.#spans(
          selector.range === '' ? `count(${ranged})` : `count(last_over_time(${ranged}))`,
          grid,
        );
        return spans.some((span) => span.to > window.from && span.from <= window.to);
      }),
    );
    return selectors
      .filter((_, i) => found[i] === false)
      .map((selector) => selector.text)
      .reverse();
  }

  /** Stretches of the stored ALERTS that are the rule's, and not another's of its name. */
  async #recorded(rule: AlertingRule, state: 'pending' | 'firing' = 'firing'): Promise<Interval[]> {
    const { api, data, live } = this.#o;
    const named = live?.rules.alerts.get(rule.name) ?? [];
    const series = await api.samples(
      `ALERTS{alertname=${JSON.stringify(rule.name)}, alertstate="${state}"}`,
      data.to,
      data.to - data.from,
    );
    return series
      .filter(({ labels }) => makersOf(labels, named).includes(rule))
      .flatMap(({ labels, points }) => {
        const identity = alertLabels(labels, Object.keys(rule.labels));
        return spansOfSamples(
          points.map(([time]) => time),
          rule.group.intervalMs,
        ).map((span) => ({ ...span, labels: identity, peak: null }));
      })
      .sort((a, b) => a.from - b.from);
  }

  #disagreement(
    live: AlertingRule,
    compared: Pick<Comparison, 'judged' | 'recorded' | 'rule' | 'grid'>,
  ): Observation['disagreement'] {
    // What rules with the same labels say in `ALERTS` cannot be told apart.
    const named = this.#o.live?.rules.alerts.get(live.name) ?? [];
    if (makersOf(live.labels, named).length > 1) return null;
    const evaluated = new Set(this.#o.live?.heartbeats.get(live.group.key));
    const lag = recordingLag(live, this.#o.live?.rules ?? this.#o.rules);
    // One evaluation for samples that arrive around it, such as a late push of k6.
    const slack = 1 + Math.ceil(lag / compared.grid.stepMs);
    return disagreement({ ...compared, evaluated, window: this.#o.window, slack });
  }

  #missed(rule: AlertingRule): Span[] {
    const { live, window } = this.#o;
    if (live === null) return [];
    const groups = new Map([rule, ...dependencies(rule, live.rules)].map(({ group }) => [group.key, group.intervalMs]));
    return [...groups].flatMap(([key, intervalMs]) =>
      missedEvaluations(live.heartbeats.get(key) ?? [], window, intervalMs),
    );
  }
}

/** Each other set of labels is another alert, with a `for` of its own. */
function isRenewedByValue({ labels, forMs, keepFiringForMs }: AlertingRule): boolean {
  const texts = forMs + keepFiringForMs === 0 ? [] : Object.values(labels);
  return texts.some((text) => /\{\{[^}]*(?:\$value|\.Value)\b/.test(text));
}

/** Which of several rules may have made an alert with these labels: those whose own labels it has, and of them those that set the most. */
function makersOf(labels: Readonly<Record<string, string>>, rules: readonly AlertingRule[]): AlertingRule[] {
  const fitting = rules.filter((rule) => fixedLabels(rule).every(([name, value]) => (labels[name] ?? '') === value));
  const most = Math.max(...fitting.map((rule) => fixedLabels(rule).length));
  return fitting.filter((rule) => fixedLabels(rule).length === most);
}

/** @param spanMs how far back it looks, recording rules included */
export function ruleFacts(rule: AlertingRule, spanMs: number): RuleFacts {
  return {
    expr: rule.expression.text,
    forMs: rule.forMs,
    keepFiringForMs: rule.keepFiringForMs,
    spanMs,
    intervalMs: rule.group.intervalMs,
    lowIsBad: lowIsBad(rule.expression),
    labels: rule.labels,
    annotations: rule.annotations,
  };
}
