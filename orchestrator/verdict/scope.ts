/**
 * Computes the times that a criterion applies to, as the table "Looks at" in README.md defines them. The judge uses it
 * after a run, and `expectation.ts` while the run is under way. Pure.
 */

import { type Criterion, isExcused } from '../model/scenario.ts';
import { noticeMs } from '../model/scrape_times.ts';
import { intersect, subtract } from '../model/spans.ts';
import type { Span } from '../model/verdict.ts';
import type { FaultWindow, RuleFacts, RunFacts } from './inputs.ts';

type RunTimes = Pick<RunFacts, 'window' | 'faults' | 'pauses' | 'scrapeIntervalMs'>;

export class Scope {
  /** How long a condition must hold for the rule to be sure to see it. */
  readonly noticeMs: number;
  /** The longest time from a cause to the firing: the rule's range, its `for`, and `noticeMs`. */
  readonly reactionMs: number;
  /** How long a firing may outlast its cause: `reactionMs` and `keep_firing_for`. */
  readonly shadowMs: number;
  /** The injections of the fault that `during` names. */
  readonly namedFaults: readonly FaultWindow[];
  /** The injections of the faults that `outside` names. */
  readonly excusingFaults: readonly FaultWindow[];
  readonly #criterion: Criterion;
  readonly #run: RunTimes;
  /** Whether the rule has the annotation `stays`: it reports permanent damage, or is decided only after the load. */
  readonly #stays: boolean;

  constructor(criterion: Criterion, rule: RuleFacts, run: RunTimes) {
    this.noticeMs = noticeMs(rule.intervalMs, run.scrapeIntervalMs);
    this.reactionMs = rule.spanMs + rule.forMs + this.noticeMs;
    this.shadowMs = this.reactionMs + rule.keepFiringForMs;
    this.namedFaults = run.faults.filter(({ name }) => name === criterion.during);
    this.excusingFaults = run.faults.filter((fault) => isExcused(criterion.outside, fault));
    this.#criterion = criterion;
    this.#run = run;
    this.#stays = rule.annotations.stays !== undefined;
  }

  /** Returns the times at which a firing violates the criterion. */
  forbidden(): readonly Span[] {
    if (this.#criterion.expect === 'silent') return this.judged(this.silence());
    const allowed = this.targets().map((target) => this.allowed(target));
    return this.judged(subtract([this.#run.window], allowed));
  }

  /** Returns the times that a `silent` criterion applies to, pauses included. */
  silence(): Span[] {
    const shadows = (faults: readonly Span[]) => faults.map((fault) => this.shadow(fault));
    return this.#criterion.during === undefined
      ? subtract([this.#run.window], shadows(this.excusingFaults))
      : intersect([this.#run.window], shadows(this.namedFaults));
  }

  /** Returns the spans in each of which a `firing` criterion needs a firing. */
  targets(): readonly Span[] {
    return this.#criterion.during === undefined ? [this.#run.window] : this.namedFaults;
  }

  /** Returns the time in which a firing counts for a target. With `stays` it lasts to the end of the window. */
  allowed(target: Span): Span {
    return this.#stays ? { from: target.from, to: this.#run.window.to } : this.shadow(target);
  }

  /** Returns the time in which a fault can make the rule fire, which outlasts the fault. */
  shadow(fault: Span & Pick<FaultWindow, 'rediscoveredAt' | 'outageShownUntil'>): Span {
    const { from, to, rediscoveredAt = to, outageShownUntil = to } = fault;
    const shownUntil = this.#criterion.alert === 'RecoveryTooSlow' ? outageShownUntil : to;
    return { from, to: Math.min(Math.max(to, rediscoveredAt, shownUntil) + this.shadowMs, this.#run.window.to) };
  }

  /** Returns the parts of the spans in which a firing is judged. Permanent damage counts during pauses too. */
  judged(spans: readonly Span[]): readonly Span[] {
    return this.#criterion.expect === 'silent' && this.#stays ? spans : this.unpaused(spans);
  }

  /** Removes the pauses of a resumed run from the spans. */
  unpaused(spans: readonly Span[]): readonly Span[] {
    const { expect, outside } = this.#criterion;
    // An alert that no fault excuses is judged until the orchestrator was killed.
    const isStrict = expect === 'silent' && outside === undefined;
    const pauses = this.#run.pauses?.map(({ from, killedAt, to }) => ({ from: isStrict ? killedAt : from, to }));
    return pauses === undefined ? spans : subtract(spans, pauses);
  }
}
