/**
 * Decides one criterion from the query results of its rules: pass, fail or inconclusive, with a one-sentence reason.
 * Pure. The checks below follow the rows of the decision table in README.md.
 */

import { formatDuration } from '../model/duration.ts';
import type { Criterion } from '../model/scenario.ts';
import { intersect, lengthOf, longest, subtract, totalMs, union } from '../model/spans.ts';
import { withSpeedDependence } from '../model/speed.ts';
import type { CriterionResult, Interval, Result, Span } from '../model/verdict.ts';
import { describeFirings, describeSlowRecovery, type Firing } from './firing_text.ts';
import { Firings } from './firings.ts';
import type { NoRuleData, RuleData, RuleFacts, RunFacts, ScrapeGap } from './inputs.ts';
import { commonStall, gapCause, machineReason, starvationOf } from './machine.ts';
import { permanenceNote, seenBy } from './permanent_faults.ts';
import { Scope } from './scope.ts';
import { gapAdvice } from './scrapes.ts';
import { activeFaults, at, describeMissing, excusedBy } from './sentence.ts';

/**
 * How long a rule's inputs may be absent, on top of its reaction time. k6 needs a few seconds to deliver its first
 * samples, and its series end with the load.
 */
const BLINDNESS_MS_MAX = 10_000;

interface Conclusion {
  readonly result: Result;
  readonly reason: string;
  readonly couldFire?: false;
  readonly excuse?: CriterionResult['excuse'];
  /** The rule that the conclusion refers to, if the alert has several. */
  readonly rule?: RuleFacts;
  readonly subjects?: CriterionResult['subjects'];
}

/** One rule of an alert, with its query results. */
export interface QueriedRule {
  readonly rule: RuleFacts | null;
  readonly data: RuleData | NoRuleData;
  readonly run: RunFacts;
}

export function judgeCriterion(
  criterion: Criterion,
  rule: RuleFacts | null,
  data: RuleData | NoRuleData,
  run: RunFacts,
): CriterionResult {
  return judgeAlert(criterion, [{ rule, data, run }]);
}

/** Judges all rules of one name as one alert, which fires when any of them does and is silent when all are. */
export function judgeAlert(criterion: Criterion, queried: readonly QueriedRule[]): CriterionResult {
  const { alert, expect, during, outside, withinMs, byDefault, dependsOnSpeed } = criterion;
  const rules = queried.map((each) => ({ ...each, rule: each.rule && withSpeedDependence(each.rule, dependsOnSpeed) }));
  const { window, faults } = rules[0]!.run;
  const judgements = rules.flatMap(({ rule, data, run }) =>
    rule === null || 'because' in data ? [] : [new Judgement(criterion, rule, ...seenBy(criterion, rule, data, run))],
  );
  const conclusion = conclude(criterion, rules, judgements);
  const { rule = rules[0]!.rule, result, excuse, couldFire, subjects } = conclusion;
  const differing =
    rule === null
      ? ''
      : distinguishingLabels(
          rule,
          rules.map((each) => each.rule),
        );
  const note = rules.map((each) => permanenceNote(criterion, result, each)).find(Boolean) ?? '';
  const reason = `${differing && `${differing}: `}${conclusion.reason}${note}`;
  const seen = (intervals: (data: RuleData) => readonly Interval[]): Interval[] =>
    rules
      .flatMap(({ rule, data }) => (rule === null || 'because' in data ? [] : cutTo(intervals(data), window)))
      .sort((one, other) => one.from - other.from);
  const firing = seen(({ life }) => life.firing);
  return {
    alert,
    expect,
    during,
    outside,
    withinMs,
    byDefault,
    couldFire,
    result,
    excuse,
    reason,
    subjects,
    window,
    pending: seen(({ life }) => life.pending),
    firing,
    alertsSeries: seen(({ recorded }) => recorded),
    faultsActive: activeFaults(firing, faults),
    expr: rule?.expr ?? '',
    for: rule?.forMs ?? 0,
    annotations: rule?.annotations ?? {},
    labels: rule?.labels ?? {},
  };
}

function conclude({ expect }: Criterion, rules: readonly QueriedRule[], judgements: readonly Judgement[]): Conclusion {
  const conclusion = judgements.length === 0 ? null : Judgement.conclude(judgements);
  const withoutData = rules.find(({ rule, data }) => rule === null || 'because' in data);
  // If one rule violates a `silent` criterion, it does not matter that another rule could not be queried.
  const isDecisive = expect === 'silent' && conclusion?.result !== 'pass' && conclusion?.couldFire !== false;
  if (conclusion !== null && (withoutData === undefined || isDecisive)) return conclusion;
  const { rule = null, data } = withoutData ?? {};
  const { because, mayHaveFired }: NoRuleData = data && 'because' in data ? data : { because: 'no such rule' };
  return { ...(mayHaveFired ? inconclusive(because) : couldNotFire(because)), ...(rule && { rule }) };
}

type Labelled = Pick<RuleFacts, 'labels'>;

/** The labels that distinguish the rule from others of the same name, such as `severity="critical"`. */
export function distinguishingLabels(rule: Labelled, rules: readonly (Labelled | null)[]): string {
  return Object.entries(rule.labels)
    .filter(([name, value]) => rules.some((other) => other?.labels[name] !== value))
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(', ');
}

function inconclusive(reason: string): Conclusion {
  return { result: 'inconclusive', reason };
}

/** Returns an inconclusive result for a rule that could not have fired. */
function couldNotFire(reason: string): Conclusion {
  return { ...inconclusive(reason), couldFire: false };
}

/** Checks one rule against one criterion. Each check returns null if it has no objection. */
class Judgement {
  readonly #criterion: Criterion;
  readonly #rule: RuleFacts;
  readonly data: RuleData;
  readonly #run: RunFacts;
  readonly #firings: Firings;
  readonly #scope: Scope;

  constructor(criterion: Criterion, rule: RuleFacts, data: RuleData, run: RunFacts) {
    this.#criterion = criterion;
    this.#rule = rule;
    this.data = data;
    this.#run = run;
    this.#firings = new Firings(data.life.firing, rule.intervalMs);
    this.#scope = new Scope(criterion, rule, run);
  }

  /** Combines the judgements of all rules of one alert. */
  static conclude(all: readonly Judgement[]): Conclusion {
    if (all[0]!.#criterion.expect === 'firing') return Judgement.#firing(all);
    const each = all.map((one) => one.#withRule(one.#unreliable() ?? one.#silent())!);
    const severity = ({ result, couldFire }: Conclusion): number => {
      if (result === 'fail') return 3;
      if (result === 'pass') return 0;
      return couldFire === false ? 1 : 2;
    };
    return each.reduce((worst, one) => (severity(one) > severity(worst) ? one : worst));
  }

  #withRule(conclusion: Conclusion | null): Conclusion | null {
    return conclusion && { ...conclusion, rule: this.#rule };
  }

  #unreliable(): Conclusion | null {
    return this.#disagreement() ?? this.#firedWithUnmatched();
  }

  #silent(): Conclusion {
    const scope = this.#scope.unpaused(this.#scope.silence());
    const fired = this.#firings.in(this.#scope.forbidden());
    const own = fired.find((each) => this.#machineReason(each) === null);
    if (fired.length > 0) return this.#blamed(own ?? fired[0]!, fired);
    const unable = this.#missing() ?? this.#tooShort(scope) ?? this.#undecidable(scope);
    const objection =
      this.#faultNotInjected() ??
      // A rule that had no time to fire may still have been pending, which is the more useful reason.
      (unable && (this.#pendingAtEnd(scope) ?? this.#pendingUnderLoad(scope) ?? unable)) ??
      this.#inputGap(scope) ??
      this.#capped(scope) ??
      this.#monitoringGap([this.#run.window], scope) ??
      this.#pendingAtEnd(scope);
    // The time of a fault includes its shadow.
    const when = `${this.#scopeText()}${this.#criterion.during === undefined ? '' : ' and after it'}`;
    const reason = `silent for ${formatDuration(totalMs(scope))}${when}`;
    return objection ?? { result: 'pass', reason };
  }

  #machineReason(fired: Interval): string | null {
    return machineReason(this.#run.machine, this.#rule, fired, this.#run.faults, this.data.measured);
  }

  /** Returns a failure, or inconclusive if the machine, not the system, explains the slowness of `fired`. */
  #blamed(fired: Firing, all: readonly Firing[], expectation = ''): Conclusion {
    const { reason: firings, subjects } = this.#describe(fired, all);
    const reason = (this.#criterion.alert === 'RecoveryTooSlow' && describeSlowRecovery(all)) || firings;
    const { loadStoppedAt = Number.POSITIVE_INFINITY } = this.#run;
    // The missing load or an early heal may be the cause, except of lasting damage.
    if (this.#rule.annotations.stays === undefined && all.every(({ from }) => from > loadStoppedAt))
      return { ...excusedBy('cut short', reason, 'the load had been stopped by then'), subjects };
    const excuse = this.#machineReason(fired);
    if (excuse === null) return { result: 'fail', reason: `${expectation}${reason}`, subjects };
    return { ...excusedBy('busy machine', reason, excuse), subjects };
  }

  /** Judges a `firing` criterion: in each target window one of the rules must fire, and elsewhere none may. */
  static #firing(all: readonly Judgement[]): Conclusion {
    const first = (objection: (one: Judgement) => Conclusion | null): Conclusion | null => {
      for (const one of all) {
        const found = one.#withRule(objection(one));
        if (found !== null) return found;
      }
      return null;
    };
    const targets = all[0]!.#scope.targets();
    const unseen = first((one) => one.#unreliable() ?? one.#faultNotInjected() ?? one.#firedElsewhere());
    if (unseen !== null) return unseen;
    let fired: Judgement | undefined;
    for (const target of targets) {
      const unfired = all.map((one) => one.#withRule(one.#unfired(target)));
      const index = unfired.indexOf(null);
      if (index < 0) return unfired.find((one) => one?.result === 'inconclusive') ?? unfired[0]!;
      fired ??= all[index]!;
    }
    const one = fired ?? all[0]!;
    return first((each) => each.#unprovenElsewhere(targets)) ?? one.#withRule(one.#firedAsExpected(targets))!;
  }

  #firedElsewhere(): Conclusion | null {
    const elsewhere = this.#firings.in(this.#scope.forbidden());
    const expectation = `must fire only during the fault "${this.#criterion.during}", but `;
    const blamed = elsewhere.find((each) => this.#machineReason(each) === null) ?? elsewhere[0];
    return blamed === undefined ? null : this.#blamed(blamed, elsewhere, expectation);
  }

  /**
   * Checks that monitoring had no gaps outside the targets, where the alert must be silent. Inside them it has already
   * been seen firing.
   */
  #unprovenElsewhere(targets: readonly Span[]): Conclusion | null {
    if (this.#criterion.during === undefined) return null;
    // The last evaluation before a fault is slightly earlier than the fault, so a gap may seem to start early.
    const early = 2 * this.#rule.intervalMs;
    const shown = targets
      .map((fault) => this.#scope.allowed(fault))
      .map(({ from, to }) => ({ from: from - early, to }));
    const elsewhere = subtract([this.#run.window], shown);
    return this.#monitoringGap(elsewhere) ?? this.#pendingAtEnd([this.#run.window]);
  }

  /** Explains why the alert did not fire in the target window in time; null if it did. */
  #unfired(target: Span): Conclusion | null {
    const allowed = this.#scope.allowed(target);
    const fired = this.#firings.in(this.#scope.unpaused([allowed]))[0] ?? null;
    const deadline = this.#criterion.withinMs;
    if (fired !== null && (deadline === undefined || fired.from <= target.from + deadline)) return null;
    if (fired !== null && deadline !== undefined && target.from + deadline < (this.#run.loadStoppedAt ?? fired.from)) {
      return this.#missed(
        target,
        `fired ${formatDuration(fired.from - target.from)} after ${at(target.from, this.#run.loading)}, later than the ${formatDuration(deadline)} allowed`,
      );
    }
    const objection =
      this.#missing() ??
      this.#faultTooShort(target) ??
      this.#undecidable([allowed]) ??
      this.#capped([allowed]) ??
      this.#monitoringGap([this.#run.window], [allowed]) ??
      this.#pendingAtEnd([allowed]) ??
      (this.#run.interrupted && allowed.to >= (this.#run.loadStoppedAt ?? this.#run.loading.to)
        ? inconclusive('did not fire before the run was interrupted')
        : null);
    if (objection !== null) return objection;
    const pending = this.data.life.pending.filter(
      (interval) => interval.from < allowed.to && interval.to > allowed.from,
    );
    const close =
      pending.length === 0
        ? 'its condition was never true'
        : `its condition was true for at most ${formatDuration(lengthOf(longest(pending)))} of the ${formatDuration(this.#rule.forMs)} that \`for\` requires`;
    return this.#missed(target, `must fire${this.#scopeText()} but stayed silent: ${close}`);
  }

  /** Returns the failure of an alert that fired late or not at all. Only its criterion can say that speed matters. */
  #missed(target: Span, reason: string): Conclusion {
    const { machine, faults } = this.#run;
    const dependence = this.#criterion.dependsOnSpeed === undefined ? 'never' : this.#rule.dependsOnSpeed;
    const excuse = machine && starvationOf(dependence, machine, target, faults);
    return excuse ? excusedBy('busy machine', reason, excuse) : { result: 'fail', reason };
  }

  #scopeText(): string {
    const { during, outside } = this.#criterion;
    if (during !== undefined) return ` during the fault "${during}"`;
    if (outside === undefined) return '';
    return outside === 'faults' ? ' outside the faults' : ` outside the fault "${outside}"`;
  }

  #describe(fired: Firing, all: readonly Firing[]) {
    const measured = all.map((firing) => this.data.measured?.withWorst(firing) ?? firing);
    return describeFirings(fired, measured, this.#rule, this.#run);
  }

  #firedAsExpected([target]: readonly Span[]): Conclusion {
    const all = target === undefined ? [] : this.#firings.in([this.#scope.allowed(target)]);
    if (all[0] === undefined || target === undefined) return { result: 'pass', reason: 'fired as expected' };
    const { reason, subjects } = this.#describe(all[0], all);
    const after = `fired ${formatDuration(all[0].from - target.from)} after the injection, for`;
    const isTimed = this.#criterion.during !== undefined;
    return { result: 'pass', reason: isTimed ? reason.replace('fired for', after) : reason, subjects };
  }

  #disagreement(): Conclusion | null {
    const found = this.data.disagreement;
    if (found === null) return null;
    const who = found.by === 'judge' ? 'the stored metrics show' : "Prometheus' own ALERTS shows";
    const other = found.by === 'judge' ? "Prometheus' own ALERTS does not" : 'the stored metrics do not';
    return inconclusive(
      `${who} it firing at ${at(found.at, this.#run.loading)} and ${other}: samples arrived after the rule was evaluated, or the stored data changed (raise rule_query_offset, then run again)`,
    );
  }

  /**
   * Objects if the alert fired while some of its selectors matched nothing. An existing system may use other labels
   * than a run does, and a rule with `or vector(0)` then fires for that reason alone.
   */
  #firedWithUnmatched(): Conclusion | null {
    const { unmatched = [], life } = this.data;
    if (unmatched.length === 0 || cutTo(life.firing, this.#run.window).length === 0) return null;
    const names = unmatched.map((selector) => `\`${selector}\``).join(', ');
    return (this.data.matchesNothing ? couldNotFire : inconclusive)(
      `it fired, but no series matched ${names}: it may have fired only because they are missing: check the labels`,
    );
  }

  #faultNotInjected(): Conclusion | null {
    const { during } = this.#criterion;
    return during !== undefined && this.#scope.namedFaults.length === 0
      ? inconclusive(`the fault "${during}" was never injected`)
      : null;
  }

  #missing(): Conclusion | null {
    const { missing } = this.data;
    return missing.length === 0 ? null : couldNotFire(describeMissing(missing, this.#run));
  }

  #tooShort(scope: readonly Span[]): Conclusion | null {
    const judged = this.#criterion.during === undefined ? scope : this.#scope.namedFaults;
    const length = lengthOf(longest(judged));
    if (length >= this.#scope.reactionMs) return null;
    return couldNotFire(
      `could not have fired${this.#scopeText()}: it needs ${formatDuration(this.#scope.reactionMs)} (range ${formatDuration(this.#rule.spanMs)}, \`for\` ${formatDuration(this.#rule.forMs)}, two evaluations) but had only ${formatDuration(length)}`,
    );
  }

  /** Objects if the fault ended before the rule's condition could hold for long enough. */
  #faultTooShort(target: Span): Conclusion | null {
    const need = this.#rule.forMs + this.#scope.noticeMs;
    const had = lengthOf(target) + (this.#criterion.during === undefined ? 0 : this.#rule.spanMs);
    return had >= need
      ? null
      : couldNotFire(
          `could not have fired${this.#scopeText()}: its condition can hold for only ${formatDuration(had)} but must hold for ${formatDuration(need)}`,
        );
  }

  #undecidable(scope: readonly Span[]): Conclusion | null {
    const need = this.#rule.forMs + this.#scope.noticeMs;
    const best = Math.min(
      Number.POSITIVE_INFINITY,
      ...this.data.evidence.map((spans) => lengthOf(longest(intersect(spans, scope)))),
    );
    if (best >= need) return null;
    return couldNotFire(
      best === 0
        ? `its expression had no value at any time${this.#scopeText()}, so it could not have fired: the run produced nothing for it to measure, or its labels never match`
        : `its expression had a value for at most ${formatDuration(best)} in a row${this.#scopeText()} and needs ${formatDuration(need)}, so it could not have fired`,
    );
  }

  /** Objects if the rule had no inputs, under load and outside faults, for long enough to hide a firing. */
  #inputGap(scope: readonly Span[]): Conclusion | null {
    const watched = subtract(
      intersect(scope, [this.#run.loading]),
      this.#run.faults.map((fault) => this.#scope.shadow(fault)),
    );
    const gap = longest(this.data.evidence.flatMap((spans) => subtract(watched, union(spans))));
    if (lengthOf(gap) <= this.#scope.reactionMs + BLINDNESS_MS_MAX) return null;
    return inconclusive(
      `its expression had no value from ${at(gap.from, this.#run.loading)} to ${at(gap.to, this.#run.loading)}: an alert in those ${formatDuration(lengthOf(gap))} would have been missed`,
    );
  }

  /** Objects if the rule might have fired in the scope with larger histogram buckets. */
  #capped(scope: readonly Span[]): Conclusion | null {
    const [span] = intersect(this.data.capped ?? [], scope);
    if (span === undefined) return null;
    return inconclusive(
      `its quantile was beyond the largest bucket of the histogram at ${at(span.from, this.#run.loading)}, so the true value is unknown: add buckets above the limit`,
    );
  }

  /** Objects if evaluations or scrapes were missed in the spans. A slow page counts only in the time that is `judged`. */
  #monitoringGap(spans: readonly Span[], judged = spans): Conclusion | null {
    const scope = this.#scope.unpaused(spans);
    const [missed] = intersect(this.data.missedEvaluations, scope);
    if (missed !== undefined) {
      const advice = 'it was stopped, or this machine was too busy; see logs/prometheus.log';
      const stalled = this.#run.machine && commonStall(this.#run.machine, missed);
      return this.#gap('Prometheus missed evaluations of its group', missed, advice, stalled);
    }
    // The scrape that is under way when a fault begins is held up by it, too.
    const counts = (each: ScrapeGap) =>
      each.slow ? totalMs(intersect([each], judged)) > this.#run.scrapeIntervalMs : intersect([each], scope).length > 0;
    const gap = this.#run.scrapeGaps.find(counts);
    return gap === undefined ? null : this.#gap(`no scrape of ${gap.target}`, gap, gapAdvice(gap));
  }

  /** Describes a gap in monitoring, with the machine's load as its cause if that was measured. */
  #gap(what: string, gap: Span, advice: string, knownCause: string | null = null): Conclusion {
    const { loading, machine, faults } = this.#run;
    const seen = `${what} from ${at(gap.from, loading)} to ${at(gap.to, loading)}`;
    const cause = machine === undefined ? null : (gapCause(machine, gap, faults) ?? knownCause);
    if (cause === null) return { ...inconclusive(`${seen}: ${advice}`), excuse: 'monitoring gap' };
    return { ...inconclusive(`${seen}; ${cause}: repeat it on a quiet machine`), excuse: 'busy machine' };
  }

  #pendingAtEnd(scope: readonly Span[]): Conclusion | null {
    const { toMs } = this.data.grid;
    const inScope = scope.some((piece) => piece.from <= toMs && toMs <= piece.to);
    const pending = this.data.life.pending.find((interval) => interval.to > toMs);
    if (!inScope || pending === undefined) return null;
    const requires = `${formatDuration(this.#rule.forMs)} that \`for\` requires`;
    const since =
      toMs > pending.from ? `for ${formatDuration(toMs - pending.from)} of the` : 'for only one evaluation of the';
    return inconclusive(
      `still pending at the end, ${since} ${requires}: make the run longer, or mark it \`not_judged\` if that is expected`,
    );
  }

  /**
   * Objects if the alert was pending when the load ended, since its condition may have ended only for that reason. An
   * alert that became pending in the shadow of a fault is exempt.
   */
  #pendingUnderLoad(scope: readonly Span[]): Conclusion | null {
    const { loading, faults } = this.#run;
    const end = loading.to - this.#scope.noticeMs;
    const holds = (span: Span, time: number) => span.from <= time && time < span.to;
    const pending = this.data.life.pending.find(
      (interval) => holds(interval, end) && !faults.some((fault) => holds(this.#scope.shadow(fault), interval.from)),
    );
    if (pending === undefined || !scope.some((piece) => holds(piece, end))) return null;
    return inconclusive(
      `still pending at the end of the load, for ${formatDuration(lengthOf(pending))} of the ${formatDuration(this.#rule.forMs)} that \`for\` requires: make the load longer`,
    );
  }
}

/**
 * Clips the pieces to the window and keeps their other fields. A piece that includes the last evaluation ends one step
 * beyond the window.
 */
function cutTo<Piece extends Span>(pieces: readonly Piece[], { from, to }: Span): Piece[] {
  return pieces
    .filter((piece) => piece.to > from && piece.from < to)
    .map((piece) => ({ ...piece, from: Math.max(piece.from, from), to: Math.min(piece.to, to) }));
}
