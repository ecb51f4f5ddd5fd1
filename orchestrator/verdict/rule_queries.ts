/** Queries the judge's Prometheus for everything that evaluate.ts needs to know about one rule. */

import { isDeepStrictEqual } from 'node:util';
import { analysisOf } from '../inputs/rules/analysis.ts';
import { parseExpression, type Selector } from '../inputs/rules/expression.ts';
import { limitExpression } from '../inputs/rules/limit.ts';
import { lowIsBad } from '../inputs/rules/required_series.ts';
import {
  type AlertingRule,
  definition,
  dependencies,
  judgedSpan,
  needs,
  type RecordingRule,
  type RuleSet,
  recordingLag,
} from '../inputs/rules/rule_set.ts';
import { GamedayError } from '../model/error.ts';
import { spansOfSamples, subtract } from '../model/spans.ts';
import type { Grid, Interval, Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { type Comparison, disagreement } from './agreement.ts';
import {
  type AlertLife,
  type AlertValues,
  alertLabels,
  alertLife,
  alertValues,
  fixedLabels,
  Measurements,
  simulateAlerts,
} from './alert_state.ts';
import { uncapped } from './capped.ts';
import { type Heartbeats, missedEvaluations } from './heartbeat.ts';
import type { RuleData, RuleFacts } from './inputs.ts';
import { judgedExpression, materialise, refuseOverLimit } from './materialise.ts';
import { Presence } from './presence.ts';

/** The rules and evaluation times of the Prometheus that monitored the run live. */
export interface LiveRun {
  readonly rules: RuleSet;
  readonly heartbeats: Heartbeats;
  /** How long after its evaluation a pushed sample arrived at most, as through a collector's batch. */
  readonly lateMs?: number;
}

export interface RuleQuerierOptions {
  readonly api: PromApi;
  /** The rules to judge by. */
  readonly rules: RuleSet;
  readonly live: LiveRun | null;
  /** From the first sample to the end of the judged window. */
  readonly data: Span;
  readonly window: Span;
  readonly loading: Span;
}

export interface Question {
  /** The time in which the rule is evaluated, if not during the whole run. */
  readonly during?: Span;
  /** Set if the rule's silence decides nothing. Unless it fires, it then counts as one that could not have. */
  readonly skipsProof?: boolean;
}

/** What shows whether a rule could have fired. */
type Proof = Pick<RuleData, 'missing' | 'evidence' | 'capped'>;

const NO_PROOF: Proof = { missing: [], evidence: [[]], capped: [] };

/** Matches the label names that every version of Prometheus accepts in a selector. */
const PLAIN_LABEL = /^[a-z]\w*$/i;

/** Matches the names of metrics that need no escapes. */
const PLAIN_METRIC = /^[\w:]+$/;

export class RuleQuerier {
  readonly #options: RuleQuerierOptions;
  readonly #presence: Presence;
  /** Alerts that read one recorded series share the selectors of the rules that record it. */
  readonly #judgedTexts = new Map<string, string>();
  readonly #uncapped = new Map<RecordingRule, Promise<void>>();

  constructor(options: RuleQuerierOptions) {
    this.#options = options;
    this.#presence = new Presence(options.api, options.loading);
  }

  /**
   * The times at which a group is evaluated. They are those of the run's Prometheus if known, so that both come to the
   * same result, and otherwise multiples of the interval.
   */
  grid(groupKey: string, intervalMs: number): Grid {
    const { data, live, loading } = this.#options;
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

  /**
   * Whether a group with a long interval was not evaluated after the middle of the load. The judge then evaluates it
   * once, at the end of the load.
   */
  #hasMissedLoad(groupKey: string, intervalMs: number): boolean {
    const { live, loading, window } = this.#options;
    const middle = (loading.from + loading.to) / 2;
    if (live === null || intervalMs <= window.to - middle) return false;
    return !live.heartbeats.get(groupKey)?.some((time) => time >= middle);
  }

  async query(rule: AlertingRule, { during, skipsProof }: Question = {}) {
    const { rules } = this.#options;
    const twin = this.#liveTwin(rule);
    const { key } = (twin ?? rule).group;
    const grid = during ? gridIn(during, rule.group.intervalMs) : this.grid(key, rule.group.intervalMs);
    // A group that was never evaluated has left nothing to compare with.
    const isUnseen = this.#hasMissedLoad(key, rule.group.intervalMs) && !this.#options.live?.heartbeats.has(key);
    const live = isUnseen ? null : twin;
    const facts = ruleFacts(rule, rules, judgedSpan(rule, rules));
    // Query the rule before its inputs, so that an invalid rule shows its own error.
    const values = await this.#options.api.queryRange(judgedExpression(rule.expression, rules), grid);
    refuseOverLimit(rule, values);
    const alerts = alertValues(values, facts);
    const computed = simulateAlerts(alerts, facts, grid);
    const [proof, recorded] = await Promise.all([
      skipsProof && computed.firing.length === 0 ? NO_PROOF : this.#proof(rule, facts, grid, computed),
      live === null ? [] : this.#recorded(live),
    ]);
    const life = isRenewedByValue(rule) ? await this.#recordedLife(live, recorded, computed) : computed;
    // The values of a rule with `$value` in a label belong to other alerts than its intervals do.
    const isMeasured = life.firing.length > 0 && !isRenewedByValue(rule);
    const measured = isMeasured ? await this.#measurements(rule, facts, alerts, grid) : undefined;
    return {
      facts,
      data: {
        grid,
        life: { ...life, firing: life.firing.map((firing) => measured?.withWorst(firing) ?? firing) },
        measured,
        recorded,
        disagreement:
          live === null || isRenewedByValue(rule)
            ? null
            : this.#disagreement(live, { judged: alerts, recorded, rule: facts, grid }),
        ...proof,
        missedEvaluations: live === null ? [] : this.#missed(live),
      } satisfies RuleData,
    };
  }

  async #proof(rule: AlertingRule, facts: RuleFacts, grid: Grid, { firing }: AlertLife): Promise<Proof> {
    const { selectors, evidence, measured } = needs(rule, this.#options.rules);
    const [missing, evidenceSpans, areNumbers, firingUncapped] = await Promise.all([
      this.#missing(selectors, grid),
      Promise.all(evidence.map(async (expr) => this.#presence.spans(this.#judged(expr), grid))),
      Promise.all(measured.map((expr) => this.#isNumber(this.#judged(expr), grid))),
      this.#firingUncapped(rule, facts, grid),
    ]);
    const neverNumbers = areNumbers.filter((isNumber) => !isNumber).map(() => []);
    return { missing, evidence: [...evidenceSpans, ...neverNumbers], capped: subtract(firingUncapped, firing) };
  }

  /** Queries the limits for the rule's values. They are only quoted in reasons, so a query that fails is ignored. */
  async #measurements(rule: AlertingRule, facts: RuleFacts, alerts: AlertValues[], grid: Grid): Promise<Measurements> {
    const expr = limitExpression(rule.expression);
    let limits: AlertValues[] = [];
    try {
      if (expr !== null) limits = alertValues(await this.#options.api.queryRange(this.#judged(expr), grid), facts);
    } catch (error) {
      if (!(error instanceof GamedayError)) throw error;
    }
    return new Measurements(alerts, limits, facts.lowIsBad, grid.stepMs);
  }

  /** The states of a rule with `$value` in a label, read from `ALERTS`, since only Prometheus expands templates. */
  async #recordedLife(live: AlertingRule | null, firing: readonly Interval[], possible: AlertLife): Promise<AlertLife> {
    if (live !== null) return { firing, pending: await this.#recorded(live, 'pending') };
    if (possible.firing.length === 0) return possible;
    throw new GamedayError(
      'EXPRESSION_UNSUPPORTED',
      `it has a label with \`$value\`, so each new value restarts \`for\`, which only the run's own Prometheus can evaluate: put the value in an annotation`,
    );
  }

  /**
   * Returns the identical rule of the run's Prometheus, recording rules included; null if there is none to compare
   * with.
   */
  #liveTwin(rule: AlertingRule): AlertingRule | null {
    const { live, rules } = this.#options;
    if (live === null) return null;
    const isSame = (twin: AlertingRule) =>
      (twin === rule && live.rules === rules) ||
      (isDeepStrictEqual(twin.labels, rule.labels) && definition(twin, live.rules) === definition(rule, rules));
    return live.rules.alerts.get(rule.name)?.find(isSame) ?? null;
  }

  #judged(expr: string): string {
    if (!this.#judgedTexts.has(expr))
      this.#judgedTexts.set(expr, judgedExpression(parseExpression(expr), this.#options.rules));
    return this.#judgedTexts.get(expr)!;
  }

  /** Whether the expression had a value other than NaN, which does not equal itself, in the window. */
  async #isNumber(expr: string, grid: Grid): Promise<boolean> {
    const { window } = this.#options;
    const numbers = `(${expr}) == (${expr})`;
    if (await this.#presence.holdsMidLoad(numbers, grid)) return true;
    return (await this.#presence.spans(numbers, grid)).some(({ from, to }) => to > window.from && from < window.to);
  }

  /** The time ranges in which the rule would have fired if its histograms had larger buckets. */
  async #firingUncapped(rule: AlertingRule, facts: RuleFacts, grid: Grid): Promise<readonly Span[]> {
    const { rules, api } = this.#options;
    const found = uncapped(rule, rules);
    if (found === null) return [];
    for (const [original, recording] of found.recordings) {
      const { key, intervalMs } = recording.group;
      if (!this.#uncapped.has(original))
        this.#uncapped.set(original, materialise(recording, rules, this.grid(key, intervalMs), api));
      await this.#uncapped.get(original);
    }
    return alertLife(await this.#options.api.queryRange(judgedExpression(found.expression, rules), grid), facts, grid)
      .firing;
  }

  /** The selectors that matched nothing in the window. Inputs come before the series computed from them. */
  async #missing(selectors: readonly Selector[], grid: Grid): Promise<string[]> {
    const found = await Promise.all(selectors.map((selector) => this.#hasMatched(selector, grid)));
    return selectors
      .filter((_, i) => found[i] === false)
      .map((selector) => selector.text)
      .reverse();
  }

  async #hasMatched({ name, text, range, offset }: Selector, grid: Grid): Promise<boolean> {
    const { window, rules } = this.#options;
    // Recorded names are not in the cached list of metrics, since the judge stores them later.
    const isRaw = name !== null && PLAIN_METRIC.test(name) && !rules.recordings.has(name);
    if (isRaw && rules.variant === undefined && !(await this.#presence.isKnown(name))) return false;
    const judged = this.#judged(text);
    const expr = range === '' ? judged + offset : `last_over_time(${judged}${range}${offset})`;
    if (await this.#presence.holdsMidLoad(expr, grid)) return true;
    if (!(await this.#presence.isStored(judged))) return false;
    return (await this.#presence.spans(expr, grid)).some(({ from, to }) => to > window.from && from <= window.to);
  }

  /** The intervals of the stored `ALERTS` that belong to this rule and not to another of the same name. */
  async #recorded(rule: AlertingRule, state: 'pending' | 'firing' = 'firing'): Promise<Interval[]> {
    const { api, data, live } = this.#options;
    const named = live?.rules.alerts.get(rule.name) ?? [];
    // Many rules may share a name, such as one for each service.
    const own = fixedLabels(rule).filter(([name]) => PLAIN_LABEL.test(name));
    const matchers = [['alertname', rule.name], ['alertstate', state], ...own];
    const selector = `ALERTS{${matchers.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(', ')}}`;
    const series = await api.samples(selector, data.to, data.to - data.from);
    return series
      .filter(({ labels }) => rulesProducing(labels, named).includes(rule))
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
  ): RuleData['disagreement'] {
    // Rules with the same labels cannot be told apart in `ALERTS`.
    const named = this.#options.live?.rules.alerts.get(live.name) ?? [];
    if (rulesProducing(live.labels, named).length > 1) return null;
    const evaluated = new Set(this.#options.live?.heartbeats.get(live.group.key));
    const lag = recordingLag(live, this.#options.live?.rules ?? this.#options.rules);
    // Allow one evaluation for samples that arrive around it, such as a late push of k6.
    const slack = 1 + Math.ceil((lag + (this.#options.live?.lateMs ?? 0)) / compared.grid.stepMs);
    return disagreement({ ...compared, evaluated, window: this.#options.window, slack });
  }

  #missed(rule: AlertingRule): Span[] {
    const { live, window } = this.#options;
    if (live === null) return [];
    const groups = new Map([rule, ...dependencies(rule, live.rules)].map(({ group }) => [group.key, group.intervalMs]));
    return [...groups].flatMap(([key, intervalMs]) =>
      missedEvaluations(live.heartbeats.get(key) ?? [], window, intervalMs),
    );
  }
}

/** The multiples of the step within the span. */
function gridIn({ from, to }: Span, stepMs: number): Grid {
  return { fromMs: Math.ceil(from / stepMs) * stepMs, toMs: Math.floor(to / stepMs) * stepMs, stepMs };
}

/** Whether a label contains the value, so that each new value is a new alert whose `for` starts again. */
function isRenewedByValue({ labels, forMs, keepFiringForMs }: AlertingRule): boolean {
  const texts = forMs + keepFiringForMs === 0 ? [] : Object.values(labels);
  return texts.some(hasValueTemplate);
}

export function hasValueTemplate(text: string): boolean {
  return /\{\{[^}]*(?:\$value|\.Value)\b/.test(text);
}

/**
 * The rules that may have produced an alert with these labels: among those whose fixed labels match, the ones that set
 * the most.
 */
function rulesProducing(labels: Readonly<Record<string, string>>, rules: readonly AlertingRule[]): AlertingRule[] {
  const fitting = rules.filter((rule) => fixedLabels(rule).every(([name, value]) => (labels[name] ?? '') === value));
  const most = Math.max(...fitting.map((rule) => fixedLabels(rule).length));
  return fitting.filter((rule) => fixedLabels(rule).length === most);
}

/** @param spanMs how far back the rule looks, recording rules included */
export function ruleFacts(rule: AlertingRule, rules: RuleSet, spanMs = 0): RuleFacts {
  return {
    expr: rule.expression.text,
    forMs: rule.forMs,
    keepFiringForMs: rule.keepFiringForMs,
    spanMs,
    intervalMs: rule.group.intervalMs,
    dependsOnSpeed: analysisOf(rule, rules).dependsOnSpeed,
    lowIsBad: lowIsBad(rule.expression),
    labels: rule.labels,
    annotations: rule.annotations,
  };
}
