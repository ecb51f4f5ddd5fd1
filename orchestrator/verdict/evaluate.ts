/**
 * One criterion against what was observed of its rule: pass, fail or inconclusive, with one sentence of reason. Pure. The decision
 * table is in README.md; the order of the checks below is the order of its rows.
 */

import { formatDuration } from '../model/duration.ts';
import { type Criterion, isExcused } from '../model/scenario.ts';
import { noticeMs } from '../model/scrape_times.ts';
import type { CriterionResult, Interval, Result, Span } from '../model/verdict.ts';
import type { FaultWindow, Observation, RuleFacts, RunFacts, Unobservable } from './inputs.ts';
import { machineReason } from './machine.ts';
import { activeFaults, at, describeFiring, describeMissing } from './sentence.ts';
import { cutTo, intersect, lengthOf, longest, subtract, union } from './spans.ts';

/**
 * Longest stretch, beyond the rule's own reaction time, in which its inputs may be absent: k6 needs some seconds until its first samples are
 * in, and its series end with the load.
 */
const BLINDNESS_MS_MAX = 10_000;

interface Conclusion {
  readonly result: Result;
  readonly reason: string;
  readonly couldFire?: false;
  /** The one that it is about, where an alert has several. */
  readonly rule?: RuleFacts;
}

/** One rule of an alert, and what was seen of it. */
export interface ObservedRule {
  readonly rule: RuleFacts | null;
  readonly observed: Observation | Unobservable;
  readonly run: RunFacts;
}

export function judgeCriterion(
  criterion: Criterion,
  rule: RuleFacts | null,
  observed: Observation | Unobservable,
  run: RunFacts,
): CriterionResult {
  return judgeAlert(criterion, [{ rule, observed, run }]);
}

/** Rules of one name are one alert: it fires when any of them does, and is silent when all are. */
export function judgeAlert(criterion: Criterion, rules: readonly ObservedRule[]): CriterionResult {
  const { alert, expect, during, outside, withinMs, byDefault } = criterion;
  const { window, faults } = rules[0]!.run;
  const judgements = rules.flatMap(({ rule, observed, run }) =>
    rule === null || 'because' in observed ? [] : [new Judgement(criterion, rule, observed, run)],
  );
  const conclusion = conclude(criterion, rules, judgements);
  const { rule = rules[0]!.rule, result, couldFire } = conclusion;
  const differing = rules.length === 1 || rule === null ? '' : labelsApart(rule, rules);
  const reason = differing === '' ? conclusion.reason : `${differing}: ${conclusion.reason}`;
  const seen = (intervals: (observed: Observation) => readonly Interval[]): Interval[] =>
    judgements
      .flatMap(({ observed }) => cutTo(intervals(observed), window))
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
    reason,
    window,
    pending: seen(({ life }) => life.pending),
    firing,
    alertsSeries: seen(({ recorded }) => recorded),
    faultsActive: [...new Set(firing.flatMap((interval) => activeFaults(interval, faults)))],
    expr: rule?.expr ?? '',
    for: rule?.forMs ?? 0,
    annotations: rule?.annotations ?? {},
    labels: rule?.labels ?? {},
  };
}

function conclude({ expect }: Criterion, rules: readonly ObservedRule[], judgements: readonly Judgement[]): Conclusion {
  const conclusion = judgements.length === 0 ? null : Judgement.conclude(judgements);
  const unobserved = rules.find(({ rule, observed }) => rule === null || 'because' in observed);
  // What one of them did is wrong whatever the others did.
  const isAgainst = expect === 'silent' && conclusion?.result !== 'pass' && conclusion?.couldFire !== false;
  if (conclusion !== null && (unobserved === undefined || isAgainst)) return conclusion;
  const { rule = null, observed } = unobserved ?? {};
  const { because, mayHaveFired }: Unobservable =
    observed && 'because' in observed ? observed : { because: 'no such rule' };
  return { ...(mayHaveFired ? inconclusive(because) : powerless(because)), ...(rule && { rule }) };
}

/** The labels by which the rule is told from others of its name: `severity="critical"`. */
function labelsApart(rule: RuleFacts, rules: readonly ObservedRule[]): string {
  return Object.entries(rule.labels)
    .filter(([name, value]) => rules.some((other) => other.rule?.labels[name] !== value))
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(', ');
}

function inconclusive(reason: string): Conclusion {
  return { result: 'inconclusive', reason };
}

/** Inconclusive, since the rule could not have fired. */
function powerless(reason: string): Conclusion {
  return { ...inconclusive(reason), couldFire: false };
}

/** One criterion with all that is known; every method answers null when it has no objection. */
class Judgement {
  readonly #criterion: Criterion;
  readonly #rule: RuleFacts;
  readonly observed: Observation;
  readonly #run: RunFacts;
  /** How long a firing may outlast its cause: range, `for`, `keep_firing_for` and two evaluations. */
  readonly #afterglowMs: number;

  constructor(criterion: Criterion, rule: RuleFacts, observed: Observation, run: RunFacts) {
    this.#criterion = criterion;
    this.#rule = rule;
    this.observed = observed;
    this.#run = run;
    this.#afterglowMs = this.#reactionMs + rule.keepFiringForMs;
  }

  /** Of all rules of one alert. */
  static conclude(all: readonly Judgement[]): Conclusion {
    if (all[0]!.#criterion.expect === 'firing') return Judgement.#firing(all);
    const each = all.map((one) => one.#about(one.#doubt() ?? one.#silent())!);
    const gravity = ({ result, couldFire }: Conclusion): number =>
      result === 'fail' ? 3 : result === 'pass' ? 0 : couldFire === false ? 1 : 2;
    return each.reduce((gravest, one) => (gravity(one) > gravity(gravest) ? one : gravest));
  }

  #about(conclusion: Conclusion | null): Conclusion | null {
    return conclusion && { ...conclusion, rule: this.#rule };
  }

  #doubt(): Conclusion | null {
    return this.#disagreement() ?? this.#unfounded();
  }

  get #reactionMs(): number {
    return this.#rule.spanMs + this.#rule.forMs + this.#noticeMs;
  }

  get #noticeMs(): number {
    return noticeMs(this.#rule.intervalMs, this.#run.scrapeIntervalMs);
  }

  #silent(): Conclusion {
    const scope = this.#unpaused(this.#scope());
    // Damage that is never undone counts whenever it was done.
    const fired = this.#firings(this.#rule.annotations.stays === undefined ? scope : this.#scope());
    const own = fired.find((each) => this.#byMachine(each) === null);
    if (own !== undefined) return { result: 'fail', reason: this.#describe(own) };
    if (fired.length > 0) return this.#byMachine(fired[0]!)!;
    const unable = this.#missing() ?? this.#tooShort(scope) ?? this.#undecidable(scope);
    const objection =
      this.#faultUnseen() ??
      // A rule that had no time to fire may still have seen what it is about.
      (unable && (this.#pendingAtEnd(scope) ?? this.#pendingUnderLoad(scope) ?? unable)) ??
      this.#blind(scope) ??
      this.#capped(scope) ??
      this.#unwatched() ??
      this.#pendingAtEnd(scope);
    return (
      objection ?? {
        result: 'pass',
        reason: `silent for ${formatDuration(sum(scope))}${this.#where()}, and it could have fired`,
      }
    );
  }

  /** A time that is too long says nothing of the system where the machine took it. */
  #byMachine(fired: Interval): Conclusion | null {
    const reason = machineReason(this.#run.machine, this.#rule, fired, this.#run.faults);
    return reason === null
      ? null
      : inconclusive(`${this.#describe(fired)}; but ${reason}: repeat it on a quiet machine`);
  }

  /** In each target one of them must fire, and elsewhere none. */
  static #firing(all: readonly Judgement[]): Conclusion {
    const first = (objection: (one: Judgement) => Conclusion | null): Conclusion | null => {
      for (const one of all) {
        const found = one.#about(objection(one));
        if (found !== null) return found;
      }
      return null;
    };
    const targets = all[0]!.#targets();
    const unseen = first((one) => one.#doubt() ?? one.#faultUnseen() ?? one.#firedElsewhere(targets));
    if (unseen !== null) return unseen;
    let fired: Judgement | undefined;
    for (const target of targets) {
      const unfired = all.map((one) => one.#about(one.#unfired(target)));
      const index = unfired.indexOf(null);
      if (index < 0) return unfired.find((one) => one?.result === 'inconclusive') ?? unfired[0]!;
      fired ??= all[index]!;
    }
    const one = fired ?? all[0]!;
    const pass = { result: 'pass' as const, reason: one.#firedAsExpected(targets) };
    return first((each) => each.#unprovenElsewhere(targets)) ?? one.#about(pass)!;
  }

  #targets(): readonly Span[] {
    return this.#criterion.during === undefined ? [this.#run.window] : this.#faultsMeant();
  }

  #firedElsewhere(targets: readonly Span[]): Conclusion | null {
    if (this.#criterion.during === undefined) return null;
    const shown = targets.map((fault) => this.#shown(fault));
    const elsewhere = this.#firings(this.#unpaused(subtract([this.#run.window], shown)))[0] ?? null;
    return (
      elsewhere &&
      (this.#byMachine(elsewhere) ?? {
        result: 'fail',
        reason: `must fire only during the fault "${this.#criterion.during}", but ${this.#describe(elsewhere)}`,
      })
    );
  }

  /** Inside it was seen to fire; whether somebody looked matters where it must have been silent. */
  #unprovenElsewhere(targets: readonly Span[]): Conclusion | null {
    if (this.#criterion.during === undefined) return null;
    // What is cut off by the fault was looked at for the last time a little before.
    const early = 2 * this.#rule.intervalMs;
    const shown = targets.map((fault) => this.#shown(fault)).map(({ from, to }) => ({ from: from - early, to }));
    return this.#unwatched(subtract([this.#run.window], shown)) ?? this.#pendingAtEnd([this.#run.window]);
  }

  /** Why the alert did not fire in the target window as it should have. */
  #unfired(target: Span): Conclusion | null {
    const allowed = this.#shown(target);
    const fired = this.#firings(this.#unpaused([allowed]))[0] ?? null;
    const deadline = this.#criterion.withinMs;
    if (fired !== null && (deadline === undefined || fired.from <= target.from + deadline)) return null;
    if (fired !== null && deadline !== undefined) {
      return {
        result: 'fail',
        reason: `fired ${formatDuration(fired.from - target.from)} after ${at(target.from, this.#run.loading)}, later than the ${formatDuration(deadline)} allowed`,
      };
    }
    const objection =
      this.#missing() ??
      this.#noChance(target) ??
      this.#undecidable([allowed]) ??
      this.#capped([allowed]) ??
      this.#unwatched() ??
      this.#pendingAtEnd([allowed]) ??
      (this.#run.interrupted ? inconclusive('did not fire before the run was interrupted') : null);
    if (objection !== null) return objection;
    const pending = this.observed.life.pending.filter(
      (interval) => interval.from < allowed.to && interval.to > allowed.from,
    );
    const close =
      pending.length === 0
        ? 'its condition was never true'
        : `its condition was true for at most ${formatDuration(lengthOf(longest(pending)))} of the ${formatDuration(this.#rule.forMs)} that \`for\` requires`;
    return { result: 'fail', reason: `must fire${this.#where()} but stayed silent: ${close}` };
  }

  /** Where the criterion looks. */
  #scope(): Span[] {
    const { during, outside } = this.#criterion;
    if (during !== undefined)
      return intersect(
        [this.#run.window],
        this.#faultsMeant().map((fault) => this.#extended(fault)),
      );
    if (outside !== undefined)
      return subtract(
        [this.#run.window],
        this.#run.faults.filter((fault) => isExcused(outside, fault)).map((fault) => this.#extended(fault)),
      );
    return [this.#run.window];
  }

  #unpaused(spans: readonly Span[]): readonly Span[] {
    const { expect, outside } = this.#criterion;
    // An alert that no fault excuses is judged until the kill.
    const isStrict = expect === 'silent' && outside === undefined;
    const pauses = this.#run.pauses?.map(({ from, killedAt, to }) => ({ from: isStrict ? killedAt : from, to }));
    return pauses === undefined ? spans : subtract(spans, pauses);
  }

  #faultsMeant(): FaultWindow[] {
    return this.#run.faults.filter((fault) => fault.name === this.#criterion.during);
  }

  /** Where a fault may show in a rule that must fire: one with the annotation `stays` counts what is not undone, or waits for the end. */
  #shown(span: Span): Span {
    return this.#rule.annotations.stays === undefined
      ? this.#extended(span)
      : { from: span.from, to: this.#run.window.to };
  }

  #extended(span: Span): Span {
    return { from: span.from, to: Math.min(span.to + this.#afterglowMs, this.#run.window.to) };
  }

  #where(): string {
    const { during, outside } = this.#criterion;
    if (during !== undefined) return ` during the fault "${during}"`;
    if (outside === undefined) return '';
    return outside === 'faults' ? ' outside the faults' : ` outside the fault "${outside}"`;
  }

  /** Firings with an evaluation inside the pieces, cut to those evaluations. */
  #firings(pieces: readonly Span[]): Interval[] {
    const step = this.#rule.intervalMs;
    return this.observed.life.firing.flatMap((interval) =>
      pieces.flatMap((piece) => {
        const from = interval.from + Math.max(0, Math.ceil((piece.from - interval.from) / step)) * step;
        const to = Math.min(interval.to, piece.to);
        return from < to ? [{ ...interval, from, to }] : [];
      }),
    );
  }

  #describe(fired: Interval): string {
    return describeFiring(fired, this.#rule, this.#run);
  }

  #firedAsExpected(targets: readonly Span[]): string {
    const [target] = targets;
    const fired = target === undefined ? null : (this.#firings([this.#shown(target)])[0] ?? null);
    if (fired === null || target === undefined) return 'fired as expected';
    const told = this.#describe(fired);
    if (this.#criterion.during === undefined) return told;
    return told.replace('fired for', `fired ${formatDuration(fired.from - target.from)} after the injection, for`);
  }

  #disagreement(): Conclusion | null {
    const found = this.observed.disagreement;
    if (found === null) return null;
    const [who, other] =
      found.by === 'judge'
        ? ['the judge sees', "Prometheus' own ALERTS does not"]
        : ["Prometheus' own ALERTS shows", 'the judge does not'];
    return inconclusive(
      `${who} it firing at ${at(found.at, this.#run.loading)} and ${other}: samples came later than the rule's evaluation, or the stored data changed (raise rule_query_offset, then run again)`,
    );
  }

  /** In a run the labels are our own; an existing system may have others, and a rule that says `or vector(0)` fires without them. */
  #unfounded(): Conclusion | null {
    const { unmatched = [], life } = this.observed;
    if (unmatched.length === 0 || cutTo(life.firing, this.#run.window).length === 0) return null;
    const names = unmatched.map((selector) => `\`${selector}\``).join(', ');
    return (this.observed.matchesNothing ? powerless : inconclusive)(
      `it fired, but no series matched ${names}: it may have fired only because they are missing: check the labels`,
    );
  }

  #faultUnseen(): Conclusion | null {
    const { during } = this.#criterion;
    return during !== undefined && this.#faultsMeant().length === 0
      ? inconclusive(`the fault "${during}" was never injected`)
      : null;
  }

  #missing(): Conclusion | null {
    const { missing } = this.observed;
    return missing.length === 0 ? null : powerless(describeMissing(missing, this.#run));
  }

  #tooShort(scope: readonly Span[]): Conclusion | null {
    const judged = this.#criterion.during === undefined ? scope : this.#faultsMeant();
    const length = lengthOf(longest(judged));
    if (length >= this.#reactionMs) return null;
    return powerless(
      `could not have fired${this.#where()}: it needs ${formatDuration(this.#reactionMs)} (range ${formatDuration(this.#rule.spanMs)}, \`for\` ${formatDuration(this.#rule.forMs)}, two evaluations) and had ${formatDuration(length)}`,
    );
  }

  /** A fault that ends before the rule can have seen it for long enough. */
  #noChance(target: Span): Conclusion | null {
    const need = this.#rule.forMs + this.#noticeMs;
    const had = lengthOf(target) + (this.#criterion.during === undefined ? 0 : this.#rule.spanMs);
    return had >= need
      ? null
      : powerless(
          `could not have fired${this.#where()}: its condition can hold for ${formatDuration(had)} and must hold for ${formatDuration(need)}`,
        );
  }

  #undecidable(scope: readonly Span[]): Conclusion | null {
    const need = this.#rule.forMs + this.#noticeMs;
    const best = Math.min(
      Number.POSITIVE_INFINITY,
      ...this.observed.evidence.map((spans) => lengthOf(longest(intersect(spans, scope)))),
    );
    if (best >= need) return null;
    return powerless(
      best === 0
        ? `its expression had no value at any time${this.#where()}, so it could not have fired: nothing happened that it measures, or its labels never match`
        : `its expression had a value for at most ${formatDuration(best)} in a row${this.#where()} and needs ${formatDuration(need)}, so it could not have fired`,
    );
  }

  /** A stretch of the load, outside faults, without inputs and long enough to hide a firing. */
  #blind(scope: readonly Span[]): Conclusion | null {
    const watched = subtract(
      intersect(scope, [this.#run.loading]),
      this.#run.faults.map((fault) => this.#extended(fault)),
    );
    const gap = longest(this.observed.evidence.flatMap((spans) => subtract(watched, union(spans))));
    if (lengthOf(gap) <= this.#reactionMs + BLINDNESS_MS_MAX) return null;
    return inconclusive(
      `its expression had no value from ${at(gap.from, this.#run.loading)} to ${at(gap.to, this.#run.loading)}: a firing in these ${formatDuration(lengthOf(gap))} would have been hidden`,
    );
  }

  /** With more buckets, the rule might have fired in the scope. */
  #capped(scope: readonly Span[]): Conclusion | null {
    const [span] = intersect(this.observed.capped ?? [], scope);
    if (span === undefined) return null;
    return inconclusive(
      `its quantile was beyond the largest bucket of the histogram at ${at(span.from, this.#run.loading)}, so the true value is unknown: add buckets above the limit`,
    );
  }

  /** Stretches of the scope in which nobody looked: missed evaluations and scrapes. */
  #unwatched(spans: readonly Span[] = [this.#run.window]): Conclusion | null {
    const scope = this.#unpaused(spans);
    const [missed] = intersect(this.observed.missedEvaluations, scope);
    if (missed !== undefined) {
      return inconclusive(
        `Prometheus missed evaluations of its group from ${at(missed.from, this.#run.loading)} to ${at(missed.to, this.#run.loading)}: it was stopped, or this machine was too busy; see logs/prometheus.log`,
      );
    }
    const gap = this.#run.scrapeGaps.find((candidate) => intersect([candidate], scope).length > 0);
    if (gap === undefined) return null;
    return inconclusive(
      `no scrape of ${gap.target} from ${at(gap.from, this.#run.loading)} to ${at(gap.to, this.#run.loading)}: what happened then is unknown`,
    );
  }

  #pendingAtEnd(scope: readonly Span[]): Conclusion | null {
    const { toMs } = this.observed.grid;
    const inScope = scope.some((piece) => piece.from <= toMs && toMs <= piece.to);
    const pending = this.observed.life.pending.find((interval) => interval.to > toMs);
    if (!inScope || pending === undefined) return null;
    const requires = `${formatDuration(this.#rule.forMs)} that \`for\` requires`;
    const since = toMs > pending.from ? `for ${formatDuration(toMs - pending.from)} of the` : 'at the start of the';
    return inconclusive(
      `still pending at the end, ${since} ${requires}: make the run longer, or say \`not_judged\` if that is expected`,
    );
  }

  /** Its condition may have ended only because the load did. What began in the shadow of a fault ends with that. */
  #pendingUnderLoad(scope: readonly Span[]): Conclusion | null {
    const { loading, faults } = this.#run;
    const end = loading.to - this.#noticeMs;
    const holds = (span: Span, time: number) => span.from <= time && time < span.to;
    const pending = this.observed.life.pending.find(
      (interval) => holds(interval, end) && !faults.some((fault) => holds(this.#extended(fault), interval.from)),
    );
    if (pending === undefined || !scope.some((piece) => holds(piece, end))) return null;
    return inconclusive(
      `still pending at the end of the load, for ${formatDuration(lengthOf(pending))} of the ${formatDuration(this.#rule.forMs)} that \`for\` requires: make the load longer`,
    );
  }
}

function sum(spans: readonly Span[]): number {
  return spans.reduce((total, span) => total + lengthOf(span), 0);
}
