/**
 * Judges criteria with `stretch: auto`. Each rule gets a factor of its own, and is evaluated with shortened durations
 * on the run's samples. docs/guides/stretch.md says what that proves.
 */

import { listText } from '../../basics/list_text.ts';
import {
  type AlertingRule,
  dependencies,
  type Expression,
  isAbsent,
  needs,
  type Pace,
  paceOf,
  parseExpression,
  partsOf,
  planStretch,
  type Reading,
  rewritten,
  type StretchPlan,
  selectorsOf,
  shortened,
  variantOf,
} from '../inputs/index.ts';
import type { Criterion, CriterionResult, Span, StretchedRule } from '../model/index.ts';
import { durationLiteral, formatDuration, intersect, lengthOf, noticeMs } from '../model/index.ts';
import { errorSelector, mismatches, selectsErrors, withSelectors } from './error_series.ts';
import { judgeAlert, type QueriedRule } from './evaluate.ts';
import type { RuleData, RuleFacts } from './inputs.ts';
import { judgedExpression } from './materialise.ts';
import { RuleReader, tolerated } from './rule_reader.ts';
import { beginOf, weigh } from './stretch_doubts.ts';

type Stretched = Extract<StretchPlan, { kind: 'stretched' }>;
type Refused = Extract<StretchPlan, { kind: 'refused' }>;

/** A rule's query results, with what a reason has to add about them. */
interface Judged extends QueriedRule {
  readonly stretched?: StretchedRule;
  readonly remarks?: readonly string[];
}

/** The longest time without requests that is attributed to k6 starting or ending. */
const IDLE_MS_MAX = 3000;

const WORD_UNPROVEN = "only a run with errors shows that the system uses the rule's word for them";

interface ErrorSelectors {
  readonly anyOutcome: ReadonlyMap<string, string>;
  readonly presumed: ReadonlySet<string>;
}

export class AutoStretch {
  readonly #written: RuleReader;
  /** The part of the load in which requests were sent. */
  readonly #busy: Span;
  /** For each selector of errors, the selector that shows that errors would have been seen. */
  readonly #anyOutcome: ReadonlyMap<string, string>;
  /** The selectors of errors whose label value for a failure never appeared in the run. */
  readonly #presumed: ReadonlySet<string>;
  readonly #variants = new Map<string, RuleReader>();

  private constructor(written: RuleReader, busy: Span, { anyOutcome, presumed }: ErrorSelectors) {
    this.#written = written;
    this.#busy = busy;
    this.#anyOutcome = anyOutcome;
    this.#presumed = presumed;
  }

  /** @param written has been prepared for the rules */
  static async open(written: RuleReader, alerting: readonly AlertingRule[]): Promise<AutoStretch> {
    return new AutoStretch(written, await busyTime(written), await errorSelectors(written, alerting));
  }

  /** Judges a criterion whose alert has a rule. Calls must not overlap. */
  async judge(criterion: Criterion): Promise<CriterionResult> {
    const named = this.#written.options.rules.alerts.get(criterion.alert)!;
    const all: Judged[] = [];
    for (const rule of named) all.push(await this.#judged(rule, criterion));
    const result = judgeAlert(criterion, all);
    const index = all.findIndex(({ rule }) => rule?.labels === result.labels);
    const { stretched: own, data } = all[index]!;
    const [missing] = 'because' in data || result.couldFire !== false ? [] : data.missing;
    const remarks = missing === undefined ? (all[index]!.remarks ?? []) : await this.#mismatches(missing);
    const stretched = all.flatMap((each) => each.stretched ?? []);
    return {
      ...result,
      reason: remarks.length === 0 ? result.reason : `${result.reason} (${remarks.join('; ')})`,
      for: named[index]!.forMs,
      ...(stretched.length > 0 && { stretch: (own ?? stretched[0]!).factor, stretched }),
    };
  }

  async #judged(rule: AlertingRule, criterion: Criterion): Promise<Judged> {
    const { rules, run } = this.#written.options;
    const written = await this.#written.queried(rule);
    if ('because' in written.data) return written;
    const schedule = { loading: run.loading, faults: run.faults, scrapeMs: this.#realTime.scrapeMs };
    const plan = planStretch(rule, rules, criterion, schedule);
    if (plan.kind === 'refused') return this.#refused(plan, written.rule!, written.data);
    if (plan.kind === 'stretched') {
      const stretched = await this.#stretched(rule, criterion, plan, written.rule!, written.data);
      if (!('because' in stretched.data) || stretched.data.mayHaveFired) return stretched;
      return { ...written, remarks: [`it cannot be stretched: ${stretched.data.because}`] };
    }
    const judged = await this.#withErrorsAbsent(rule, written, this.#realTime, rule.forMs);
    if (plan.kind === 'as written') return judged;
    return { ...judged, remarks: [`in stretched time it still needs ${formatDuration(plan.neededMs)}`] };
  }

  /**
   * A rule that cannot be stretched is not judged, with one exception. If it only compares an age, and began to fire
   * under load as it is written, the firing counts: the process is then young because it restarted, not because the run
   * is short.
   */
  #refused({ because, traits }: Refused, facts: RuleFacts, data: RuleData): Judged {
    const { run } = this.#written.options;
    const settledAt = Math.max(this.#busy.from, data.grid.fromMs) + noticeMs(facts.intervalMs, this.#realTime.scrapeMs);
    const firing = data.life.firing.filter((fired) => beginOf(fired, data.life) > settledAt);
    if (traits.age === undefined || traits.obstacle !== undefined || firing.length === 0)
      return { rule: facts, data: { because: `it cannot be stretched: ${because}` }, run };
    const spanMs = facts.spanMs + Math.min(traits.age.limitMs, lengthOf(run.window));
    return { rule: { ...facts, spanMs }, data: { ...data, life: { firing, pending: [] } }, run };
  }

  get #realTime(): Pace {
    const { rules, run } = this.#written.options;
    return paceOf(1, run.scrapeIntervalMs, rules);
  }

  async #stretched(
    rule: AlertingRule,
    criterion: Criterion,
    plan: Stretched,
    facts: RuleFacts,
    written: RuleData,
  ): Promise<Judged> {
    const { run } = this.#written.options;
    const { traits, pace, spanMs, forMs, keepFiringForMs } = plan;
    // A range that reaches back before the first request would show an idle system.
    const from = traits.isRising || spanMs === 0 ? run.loading.from : this.#busy.from + spanMs;
    const during = { from: Math.min(from, this.#busy.to - pace.stepMs), to: this.#busy.to };
    const read = (reading: Reading) => this.#read(rule, { pace, reading }, { forMs, keepFiringForMs }, during);
    const paced = await read('paced');
    const steady = traits.hasCounts ? await read('steady') : undefined;
    if ('because' in paced.data) return { ...paced, rule: facts };
    if (steady !== undefined && 'because' in steady.data) return { ...steady, rule: facts };
    const unstretched = await this.#atEachStep(rule, written);
    if ('because' in unstretched) return { rule: facts, data: unstretched, run };
    const { firing, doubts } = weigh({
      traits,
      paced: paced.data,
      steady: (steady?.data as RuleData | undefined)?.life,
      written: unstretched,
      neverSeen: await this.#neverSeen(rule),
      spanMs,
      run,
    });
    const tested = criterion.outside === undefined ? undefined : causesOf({ ...during, from: run.loading.from }, plan);
    const queried = {
      rule: { ...facts, spanMs, forMs, keepFiringForMs, intervalMs: pace.stepMs },
      data: { ...paced.data, life: { ...paced.data.life, firing }, doubts, tested, recorded: written.recorded },
      run,
    };
    const judged = await this.#withErrorsAbsent(rule, queried, pace, forMs, during);
    if (pace.factor === 1) return judged;
    return {
      ...judged,
      stretched: { factor: pace.factor, labels: rule.labels, expr: paced.rule!.expr, for: forMs },
      remarks: [stretchText(plan, facts), ...(judged.remarks ?? [])],
    };
  }

  /**
   * Queries the rule with its written durations at every step. At its own long interval, a group would see only one
   * arbitrary moment of a short run.
   */
  async #atEachStep(rule: AlertingRule, written: RuleData): Promise<QueriedRule['data']> {
    const pace = this.#realTime;
    const groups = [rule, ...dependencies(rule, this.#written.options.rules)].map(({ group }) => group);
    if (groups.every(({ intervalMs }) => intervalMs <= pace.stepMs)) return written;
    return (await this.#read(rule, { pace, reading: 'paced' }, {})).data;
  }

  /** If the rule's error series are absent, lets the series of the other outcomes show that it could have fired. */
  async #withErrorsAbsent(rule: AlertingRule, own: QueriedRule, pace: Pace, forMs: number, during?: Span) {
    const selectors = needs(rule, this.#written.options.rules).selectors.map(({ text }) => text);
    const ofErrors = [...new Set(selectors.filter((text) => this.#anyOutcome.has(text)))];
    const judged: Judged = own;
    if (ofErrors.length === 0 || 'because' in own.data) return judged;
    const { data } = await this.#read(rule, { pace, reading: 'paced', anyOutcome: true }, { forMs }, during);
    if ('because' in data) return judged;
    const { missing } = own.data;
    const absent = ofErrors.filter((text) => missing.includes(text));
    const remark = `no errors: ${listText(absent.map((text) => `\`${text}\``))} had no series, and other outcomes had`;
    const unproven = absent.some((text) => this.#presumed.has(text)) ? [WORD_UNPROVEN] : [];
    return {
      ...judged,
      data: { ...own.data, missing: data.missing, evidence: data.evidence },
      remarks: absent.length === 0 ? [] : [remark, ...unproven],
    };
  }

  async #read(rule: AlertingRule, variant: Variant, times: Partial<AlertingRule>, during?: Span): Promise<QueriedRule> {
    const { pace, reading, anyOutcome } = variant;
    const rewrite = (expression: Expression) =>
      shortened(anyOutcome ? withSelectors(expression, this.#anyOutcome) : expression, pace, reading);
    const name = `${reading}${pace.factor}${anyOutcome ? '_any' : ''}`;
    if (!this.#variants.has(name)) {
      const { api, rules: written, data, run } = this.#written.options;
      const rules = variantOf(written, name, rewrite, pace);
      this.#variants.set(name, new RuleReader({ api, rules, live: null, data, run }));
    }
    const reader = this.#variants.get(name)!;
    const alerting = { ...rewritten(rule, rewrite, pace), ...times };
    await reader.prepare([alerting]);
    return reader.queried(alerting, during);
  }

  /** Says which labels of a selector fit no series of its metric. */
  async #mismatches(selector: string): Promise<string[]> {
    const { name } = selectorsOf(parseExpression(selector))[0]!;
    return mismatches(selector, await seriesOf(this.#written, `{${JSON.stringify(name)}}`));
  }

  async #neverSeen(rule: AlertingRule): Promise<string[]> {
    const selectors = partsOf(rule, this.#written.options.rules)
      .filter(({ node, text }) => isAbsent(node, text))
      .flatMap(({ node, text }) => selectorsOf({ root: node, text }).map((selector) => selector.text));
    const found = await Promise.all(selectors.map((selector) => seriesOf(this.#written, selector)));
    return selectors.filter((_, i) => found[i]!.length === 0);
  }
}

interface Variant {
  readonly pace: Pace;
  readonly reading: Reading;
  readonly anyOutcome?: true;
}

/**
 * A cause that begins as a fault ends makes the rule fire by the end of the fault's shadow. So a short time after the
 * shadow is enough to test the rule, which a short run needs.
 */
function causesOf(load: Span, { reactionMs, pace }: Stretched): RuleData['tested'] {
  return (scope) =>
    intersect(scope, [load])
      .filter((piece) => lengthOf(piece) >= pace.stepMs)
      .map(({ from, to }) => ({ from: Math.max(load.from, from - reactionMs), to }));
}

/** Returns a text such as `time × 150: range 5m as 4s, for 10m as 4s` */
function stretchText({ pace, spanMs, forMs, traits }: Stretched, written: RuleFacts): string {
  const durations = [
    ['range', written.spanMs, spanMs - (traits.age?.limitMs ?? 0)],
    ['`for`', written.forMs, forMs],
    ['interval', written.intervalMs, pace.stepMs],
  ] as const;
  const changes = durations
    .filter(([, from, to]) => from > to)
    .map(([name, from, to]) => `${name} ${durationLiteral(from)} as ${durationLiteral(to)}`);
  return `time × ${pace.factor}: ${[...changes, ...(traits.hasCounts ? ["counts at the run's pace"] : [])].join(', ')}`;
}

async function busyTime({ options: { api, run } }: RuleReader): Promise<Span> {
  const { from, to } = run.loading;
  const iterations = await api.samples('k6_iterations_total', to, to - from);
  const firsts = iterations.flatMap(({ points }) => points[0]?.[0] ?? []);
  const lasts = iterations.flatMap(({ points }) => points.at(-1)?.[0] ?? []);
  if (firsts.length === 0) return run.loading;
  return { from: Math.min(from + IDLE_MS_MAX, ...firsts), to: Math.max(to - IDLE_MS_MAX, ...lasts) };
}

/** The label sets that a selector matched at some time of the run. */
async function seriesOf({ options: { api, rules, data } }: RuleReader, selector: string) {
  const found = await tolerated(() =>
    api.series([judgedExpression(parseExpression(selector), rules)], data.from, data.to),
  );
  return 'value' in found ? found.value : [];
}

async function errorSelectors(reader: RuleReader, alerting: readonly AlertingRule[]): Promise<ErrorSelectors> {
  const selectors = new Set<string>();
  for (const rule of alerting) {
    const read = await tolerated(() => [rule, ...dependencies(rule, reader.options.rules)]);
    for (const { expression } of 'value' in read ? read.value : [])
      for (const { text, required } of selectorsOf(expression)) if (required) selectors.add(text);
  }
  const accepted = new Map<string, string>();
  const presumed = new Set<string>();
  for (const selector of selectors) {
    const found = errorSelector(selector);
    if (found === null) continue;
    const { matcher, anyOutcome } = found;
    const values = (await seriesOf(reader, anyOutcome)).map((labels) => labels[matcher.label]!);
    const selects = selectsErrors(matcher, [...new Set(values)]);
    if (selects !== 'no') accepted.set(selector, anyOutcome);
    if (selects === 'presumably') presumed.add(selector);
  }
  return { anyOutcome: accepted, presumed };
}
