/**
 * The second part of a search: repeats a finding, shrinks it while the same checker objects, and measures how often the
 * result reproduces. A trial that shows nothing may only have been unlucky, so a rare finding gets more tries for each step.
 */
import { Prng } from '../../basics/prng.ts';
import type { Objection } from '../model/trial.ts';
import { type Design, designText } from './design.ts';
import { outcomeText, type Setting } from './exploration.ts';
import type { Finding, Reproduction, Specimen } from './finding.ts';
import { type Step, stepsFrom } from './steps.ts';

/** The tries to repeat a finding as it is, and then with a longer load. */
const REPEATS_EACH = 3;
const LONGER_BY = 2;
const LONGER = 'a longer load, so that it reproduces';
const CONFIRMATIONS = 10;
/** The share of the budget that shrinking may always use. It leaves the rest to the confirmations, as far as they need it. */
const SHRINKING_SHARE = 0.6;
/** A design that objects in at most one of its first so many confirmations has lost too much. */
const PROBATION = 4;
const REPORT_RUNS_MAX = 5;

interface Measured extends Specimen {
  readonly reproduction: Reproduction;
  readonly steps: readonly string[];
}

export class Reduction {
  readonly #setting: Setting;
  readonly #finding: Finding;
  readonly #seeds: Prng;
  readonly #budgetMs: number;
  readonly #startedAt: number;
  /** The trials of the designs that were taken, by which a step gets its number of tries. */
  #seen = { objected: 0, trials: 0 };
  /** The time of the last trial beyond its load. */
  #overheadMs = 0;

  constructor(finding: Finding, setting: Setting, budgetMs: number) {
    this.#setting = setting;
    this.#finding = finding;
    this.#seeds = new Prng(setting.seed).fork('reduction');
    this.#budgetMs = budgetMs;
    this.#startedAt = setting.lab.now();
  }

  /** No trial begins after the budget. The runs for the report come after that. */
  async run(): Promise<void> {
    const finding = this.#finding;
    finding.hasRepeated = await this.#repeat();
    if (!finding.hasRepeated) return;
    const original = { ...finding.specimen, reproduction: finding.reproduction, steps: finding.steps };
    await this.#shrink();
    await this.#confirmBest(original);
    await this.#report();
  }

  get #leftMs(): number {
    return this.#startedAt + this.#budgetMs - this.#setting.lab.now();
  }

  /** Of several checkers that objected at first, the one that does so again is followed. The later tries are longer. */
  async #repeat(): Promise<boolean> {
    const finding = this.#finding;
    const { design: found, result, seed } = finding.hit;
    const checkers = result.objections.map(({ checker }) => checker);
    const longer = { ...found, durationMs: LONGER_BY * found.durationMs };
    for (let trials = 1; trials <= 2 * REPEATS_EACH && (trials === 1 || this.#leftMs > 0); trials += 1) {
      const design = trials <= REPEATS_EACH ? found : longer;
      const options = { checkers, seed: trials === 1 ? seed : undefined };
      const objection = await this.#try(`repeat ${trials}`, designText(design), design, options);
      if (!objection) {
        finding.record(finding.specimen, { objected: 0, trials });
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
      const { design, objection } = finding.specimen;
      const steps = stepsFrom(design, this.#setting.offer.space(), objection.firstAtMs);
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
    const confirmingMs = CONFIRMATIONS * (this.#finding.specimen.design.durationMs + this.#overheadMs);
    return this.#leftMs > Math.min(confirmingMs, (1 - SHRINKING_SHARE) * this.#budgetMs);
  }

  /** The last objection if the step keeps the finding. */
  async #tryStep({ name, design, isRisky }: Step): Promise<Objection | undefined> {
    const rate = this.#seen.objected / this.#seen.trials;
    const missesMax = rate > 0.75 ? 1 : rate > 0.4 ? 2 : 3;
    const needed = isRisky ? 2 : 1;
    let objected = 0;
    // A risky step that has objected once may miss once more.
    for (let misses = 0; misses < missesMax + Math.min(objected, 1) && this.#leftMs > 0; ) {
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
    const { specimen, steps, reproduction } = finding;
    const smallest = { ...specimen, steps, reproduction };
    if (await this.#confirm(smallest, true)) return;
    const isShrunk = specimen.design !== original.design;
    const durationMs = Math.max(original.design.durationMs, LONGER_BY * specimen.design.durationMs);
    const design = { ...specimen.design, durationMs };
    const longer = { ...specimen, design, steps: [...steps, LONGER], reproduction: { objected: 0, trials: 0 } };
    finding.isSmallest = false;
    if (!(await this.#confirm(longer, isShrunk))) await this.#confirm(original, false);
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
      const hasTime = this.#leftMs > PROBATION * (LONGER_BY * design.durationMs + this.#overheadMs);
      if (mayGiveUp && trials === PROBATION && objected <= 1 && hasTime) return false;
    }
    return true;
  }

  async #report(): Promise<void> {
    const finding = this.#finding;
    const { lab } = this.#setting;
    while (finding.report === undefined && finding.reportRuns < REPORT_RUNS_MAX) {
      finding.report = await lab.report(finding.scenario, finding.specimen.objection.alert, this.#seeds.nextUint32());
      finding.reportRuns += 1;
    }
  }

  /** The objection of the finding's checker; undefined if it has none, and null if the design was refused. */
  async #try(
    label: string,
    text: string,
    design: Design,
    { checkers = [this.#finding.specimen.objection.checker], seed = this.#seeds.nextUint32() }: TryOptions = {},
  ): Promise<Objection | undefined | null> {
    const { lab, folder, watcher } = this.#setting;
    watcher.began(label, text);
    const result = await lab.trial(design, seed);
    if ('refused' in result) return null;
    folder.discard(result);
    this.#overheadMs = Math.max(0, result.seconds * 1000 - design.durationMs);
    watcher.ended(outcomeText(result), result.objections.length > 0);
    return result.objections.find(({ checker }) => checkers.includes(checker));
  }
}

interface TryOptions {
  readonly checkers?: readonly string[];
  readonly seed?: number;
}
