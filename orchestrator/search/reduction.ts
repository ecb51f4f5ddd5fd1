/**
 * The second part of a search: repeats a finding, shrinks it while the same checker objects, and measures how often the
 * result reproduces. A trial that shows nothing may only have been unlucky, so a rare finding gets more tries for each step.
 */
import { Prng } from '../../basics/prng.ts';
import type { Objection } from '../model/trial.ts';
import type { SearchContext } from './context.ts';
import { type Design, designText } from './design.ts';
import type { Bug, Counterexample, Reproduction } from './finding.ts';
import { outcomeText } from './outcome.ts';
import { doubled, type Evidence, type Step, stepsFrom } from './steps.ts';

/** The finding is tried this many times as it is, and then as often with a longer load. */
const REPEATS_EACH = 3;
const LONGER = 'repeated the load and the faults to make the failure reproduce';
const CONFIRMATIONS = 10;
/**
 * Shrinking may always use this share of the budget. The rest is reserved for the confirmations, as far as they need
 * it.
 */
const SHRINKING_SHARE = 0.6;
/** A design is given up if at most one of this many first confirmations reproduces the finding. */
const EARLY_CHECK_TRIALS = 4;
const REPORT_RUNS_MAX = 5;

interface Measured extends Counterexample {
  readonly reproduction: Reproduction;
  readonly steps: readonly string[];
}

export class Reduction {
  readonly #context: SearchContext;
  readonly #finding: Bug;
  readonly #seeds: Prng;
  readonly #budgetMs: number;
  readonly #startedAt: number;
  /** The trials of the accepted designs. The lower their rate of objections, the more tries a step gets. */
  #seen = { objected: 0, trials: 0 };
  /** The time of the last trial, and the duration of its load. A load that ends early takes less than that. */
  #last = { trialMs: 1, durationMs: 1 };
  /** When the faults struck in the trial of each objection. */
  readonly #struckAtMs = new WeakMap<Objection, Evidence['struckAtMs']>();

  constructor(finding: Bug, context: SearchContext, budgetMs: number) {
    this.#context = context;
    this.#finding = finding;
    this.#seeds = new Prng(context.seed).fork('reduction');
    this.#budgetMs = budgetMs;
    this.#startedAt = context.runner.now();
  }

  /** No trial begins after the budget. The runs for the report come after that. */
  async run(): Promise<void> {
    const finding = this.#finding;
    const hasRepeated = await this.#repeat();
    finding.hasRepeated ||= hasRepeated;
    if (!hasRepeated) return;
    finding.isSettled = true;
    const original = { ...finding.counterexample, reproduction: finding.reproduction, steps: finding.steps };
    await this.#shrink();
    await this.#confirmBest(original);
    await this.#report();
  }

  get #leftMs(): number {
    return this.#startedAt + this.#budgetMs - this.#context.runner.now();
  }

  /**
   * Tries to reproduce the finding. If several checkers objected at first, the search follows the one that objects
   * again.
   */
  async #repeat(): Promise<boolean> {
    const finding = this.#finding;
    const { design: found, seed } = finding.firstTrial;
    const longer = doubled(found);
    for (let trials = 1; trials <= 2 * REPEATS_EACH && (trials === 1 || this.#leftMs > 0); trials += 1) {
      const design = trials <= REPEATS_EACH ? found : longer;
      const objection = await this.#try(
        `repeat ${trials}`,
        designText(design),
        design,
        trials === 1 ? seed : undefined,
      );
      if (!objection) {
        finding.record(finding.counterexample, { objected: 0, trials });
        continue;
      }
      this.#seen = { objected: 1, trials };
      finding.steps = design === longer ? [LONGER] : [];
      finding.record(
        { design, objection },
        { objected: 1, trials: design === longer ? trials - REPEATS_EACH : trials },
      );
      return true;
    }
    return false;
  }

  async #shrink(): Promise<void> {
    const finding = this.#finding;
    const tried = new Set<string>();
    for (;;) {
      const { design, objection } = finding.counterexample;
      const steps = stepsFrom(design, this.#context.capabilities.space(), {
        firstAtMs: objection.firstAtMs,
        struckAtMs: this.#struckAtMs.get(objection),
      });
      const step = steps.find(({ name }) => !tried.has(name));
      finding.isSmallest = step === undefined;
      if (step === undefined || !this.#mayShrink()) return;
      const shown = await this.#tryStep(step);
      if (this.#leftMs > 0) tried.add(step.name);
      if (shown === undefined) continue;
      finding.steps = [...finding.steps, step.name];
      finding.record({ design: step.design, objection: shown });
    }
  }

  #mayShrink(): boolean {
    const confirmingMs = CONFIRMATIONS * this.#expectedMs(this.#finding.counterexample.design);
    return this.#leftMs > Math.min(confirmingMs, (1 - SHRINKING_SHARE) * this.#budgetMs);
  }

  /** Returns the last objection if the step keeps the finding. */
  async #tryStep({ name, design, isRisky }: Step): Promise<Objection | undefined> {
    const rate = this.#seen.objected / this.#seen.trials;
    const missesMax = rate > 0.75 ? 1 : rate > 0.4 ? 2 : 3;
    const needed = isRisky ? 2 : 1;
    let objected = 0;
    // A risky step that has objected once may miss once more.
    for (let misses = 0; misses < missesMax + Math.min(objected, 1) && this.#leftMs > 0;) {
      const objection = await this.#try('shrink', name, design);
      if (objection === null) return undefined;
      if (objection === undefined) misses += 1;
      else if (++objected === needed) {
        this.#seen = { objected: this.#seen.objected + objected, trials: this.#seen.trials + objected + misses };
        return objection;
      }
    }
    return undefined;
  }

  /** If the smallest design hardly reproduces, it gets a longer load, and after that the original is taken. */
  async #confirmBest(original: Measured): Promise<void> {
    const finding = this.#finding;
    const { counterexample, steps, reproduction } = finding;
    const smallest = { ...counterexample, steps, reproduction };
    if (await this.#confirm(smallest, true)) return;
    const isShrunk = counterexample.design !== original.design;
    let design = doubled(counterexample.design);
    while (design.durationMs < original.design.durationMs) design = doubled(design);
    const longer = { ...counterexample, design, steps: [...steps, LONGER], reproduction: { objected: 0, trials: 0 } };
    finding.isSmallest = false;
    const isConfirmed = this.#hasTimeFor(design) && (await this.#confirm(longer, isShrunk));
    if (!isConfirmed) await this.#confirm(original, false);
  }

  /** @returns false if the design was given up */
  async #confirm(candidate: Measured, mayGiveUp: boolean): Promise<boolean> {
    const finding = this.#finding;
    const { design } = candidate;
    let { objection } = candidate;
    let { objected, trials } = candidate.reproduction;
    finding.steps = candidate.steps;
    finding.record(candidate, candidate.reproduction);
    while (trials < CONFIRMATIONS && this.#leftMs > 0) {
      const shown = await this.#try(`confirm ${trials + 1}`, designText(design), design);
      trials += 1;
      objected += shown ? 1 : 0;
      objection = shown ?? objection;
      finding.record({ design, objection }, { objected, trials });
      const isRare = objected === 0 || (objected === 1 && this.#hasTimeFor(doubled(design)));
      if (mayGiveUp && trials === EARLY_CHECK_TRIALS && isRare) return false;
    }
    return true;
  }

  #hasTimeFor(design: Design): boolean {
    return this.#leftMs > EARLY_CHECK_TRIALS * this.#expectedMs(design);
  }

  #expectedMs({ durationMs }: Design): number {
    return (this.#last.trialMs * durationMs) / this.#last.durationMs;
  }

  async #report(): Promise<void> {
    const finding = this.#finding;
    const { runner } = this.#context;
    while (finding.report === undefined && finding.reportRuns < REPORT_RUNS_MAX) {
      finding.report = await runner.report(
        finding.scenario,
        finding.counterexample.objection.alert,
        this.#seeds.nextUint32(),
      );
      finding.reportRuns += 1;
    }
  }

  /**
   * Runs a trial. Returns the objection of the finding's checker, undefined if it has none, or null if the design was
   * refused.
   */
  async #try(
    label: string,
    text: string,
    design: Design,
    seed = this.#seeds.nextUint32(),
  ): Promise<Objection | undefined | null> {
    const { runner, folder, progress } = this.#context;
    progress.began(label, text);
    const result = await runner.trial(design, seed);
    if ('refused' in result) {
      progress.dropped?.(label);
      return null;
    }
    folder.discard(result);
    this.#last = { trialMs: result.seconds * 1000, durationMs: design.durationMs };
    progress.ended(outcomeText(result), result.objections.length > 0);
    const struck = result.injections?.filter(({ hasStruck }) => hasStruck);
    for (const objection of result.objections)
      this.#struckAtMs.set(objection, struck && new Map(struck.map(({ name, atMs = 0 }) => [name, atMs])));
    return result.objections.find((objection) => this.#finding.matches(objection));
  }
}
