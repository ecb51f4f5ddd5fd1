/** Counts what the trials of a search have covered, and says whether that is enough for a result. */
import { counted } from '../../basics/counted.ts';
import { FAULTS, type FaultKind } from '../model/fault_kinds.ts';
import type { TrialResult } from '../model/trial.ts';
import type { Design } from './design.ts';

type Counts = Record<string, number>;

/** A load or a kind of fault is a blind spot if so many trials with it had no result, and none had one. With fewer trials it is only listed as not covered. */
const MISSES_MIN = 3;

/** Whether the trial ran to its end, and a checker had a result. */
export function isJudged({ problem, judged, objections, operations }: TrialResult): boolean {
  return objections.length > 0 || (problem === undefined && judged.length > 0 && operations > 0);
}

/** Says in one line why a trial was not judged. Its `run.json` has the whole message. */
export function whyUnjudged({ problem, undecided }: TrialResult): string {
  const whole = problem ?? Object.values(undecided)[0] ?? 'no checker had a result';
  return whole.split('\n').slice(0, 2).join(': ');
}

/** Says why the trial does not count for its experiment: each fault has to strike after a write, and each checker to decide. */
export function whyNotCovered({ faults }: Design, result: TrialResult): string | undefined {
  const { objections, undecided, injections = [] } = result;
  if (!isJudged(result)) return whyUnjudged(result);
  for (const { name, kind, calmMs } of faults) {
    // An upgrade of all nodes has an injection for each.
    const own = injections.filter((each) => each.name === name || each.name.replace(/-\d+$/, '') === name);
    const missed = own.find(({ hasStruck }) => !hasStruck);
    if (own.length === 0 || missed) return `${kind} did not take effect: ${missed?.whyNot ?? 'it had no effect'}`;
    if (calmMs !== undefined && own[0]!.writesBefore === 0) return `no write was acknowledged before the ${kind}`;
  }
  if (objections.length > 0) return undefined;
  const [checker, reason] = Object.entries(undecided)[0] ?? [];
  return checker && `the checker ${checker} had no result: ${reason}`;
}

/** Notes for each name whether the trials with it had a result. */
class BlindSpots {
  readonly #seen = new Set<string>();
  readonly #misses = new Map<string, { readonly name: string; readonly trials: number; readonly reason: string }>();

  /** @param reason why the trial had no result; undefined if it had one */
  add(name: string, reason?: string): void {
    if (reason === undefined) this.#seen.add(name);
    else this.#misses.set(name, { name, trials: (this.#misses.get(name)?.trials ?? 0) + 1, reason });
  }

  /** Returns the blind spot with the most trials, and the reason of its last trial. */
  first(trialsMin = 1) {
    const spots = [...this.#misses.values()].filter(({ name, trials }) => trials >= trialsMin && !this.#seen.has(name));
    return spots.sort((a, b) => b.trials - a.trials)[0];
  }
}

export class Coverage {
  trials = 0;
  judgedTrials = 0;
  /** This and the following fields count judged trials only. */
  operations = 0;
  /** The injections that took effect, by kind. */
  readonly faults: Counts = {};
  /** The number of trials by workload or script. */
  readonly loads: Counts = {};
  /** The number of trials by `workload: kind`. */
  readonly operationKinds: Counts = {};
  readonly nodes: Counts = {};
  /** The number of trials by `name=value`. */
  readonly parameters: Counts = {};
  /** The trials in which a checker had a result, by its name. */
  readonly checkers: Counts = {};
  /** The trials in which a checker had none, and the last reason. It counts all trials that ran to their end. */
  readonly undecided: Record<string, { readonly trials: number; readonly reason: string }> = {};
  /** The time under load. It counts all trials. */
  loadSeconds = 0;
  /** The planned injections that did not strike, by kind, and the last reason. */
  readonly missed: Record<string, { readonly injections: number; readonly trials: number; readonly reason: string }> =
    {};
  #hasPlannedFaults = false;
  /** What was wrong in each trial whose cluster did not come back. An excuse keeps that from being a finding, and proves nothing. */
  readonly #leftBroken: string[] = [];
  readonly #loadsAndFaults = new BlindSpots();
  readonly #checkers = new BlindSpots();
  readonly #checkersUnderFaults = new BlindSpots();

  get injections(): number {
    return Object.values(this.faults).reduce((sum, count) => sum + count, 0);
  }

  add(design: Design, result: TrialResult): void {
    this.trials += 1;
    this.#hasPlannedFaults ||= design.faults.length > 0;
    for (const [checker, reason] of Object.entries(result.problem === undefined ? result.undecided : {}))
      this.undecided[checker] = { trials: (this.undecided[checker]?.trials ?? 0) + 1, reason };
    this.#noteBlindSpots(design, result);
    this.loadSeconds += result.loadSeconds ?? 0;
    if (result.isLeftBroken && !isJudged(result)) this.#leftBroken.push(whyUnjudged(result));
    if (!isJudged(result)) return;
    this.#noteMissed(result);
    const { workload, script, mix = {} } = design.load;
    this.judgedTrials += 1;
    this.operations += result.operations;
    for (const [kind, count] of Object.entries(result.faults)) if (count > 0) increment(this.faults, kind, count);
    increment(this.loads, workload ?? script!);
    for (const kind of Object.keys(mix)) increment(this.operationKinds, `${workload}: ${kind}`);
    increment(this.nodes, String(design.nodes));
    for (const [name, value] of Object.entries(design.parameters)) increment(this.parameters, `${name}=${value}`);
    for (const checker of result.judged) increment(this.checkers, checker);
  }

  /**
   * Says why the lack of a finding proves nothing, or returns undefined if the search was thorough enough.
   * @param hasFaults whether there are faults to try
   * @param areNamed whether the flags or the manifest name them. If not, the system may keep nothing on a disk.
   */
  whyInconclusive(hasFaults: boolean, areNamed: boolean): string | undefined {
    const { trials, judgedTrials } = this;
    if (judgedTrials === 0) return 'no trial could be judged';
    if (judgedTrials < trials / 2)
      return this.#spoiler() ?? `only ${judgedTrials} of ${counted(trials, 'trial')} could be judged`;
    if (hasFaults && this.injections === 0)
      return this.#hasPlannedFaults
        ? 'no fault took effect in a trial that was judged'
        : 'the search ended before the first fault: let it run longer (--minutes)';
    return this.#outage() ?? this.#blindSpot(areNamed);
  }

  #outage(): string | undefined {
    const [first] = this.#leftBroken;
    const next = 'read the logs, and if the system needs an operator after that fault, remove it from --faults';
    return first && `the cluster did not come back in ${counted(this.#leftBroken.length, 'trial')} (${first}); ${next}`;
  }

  #noteMissed({ injections = [] }: TrialResult): void {
    const missed = injections.filter(({ hasStruck }) => !hasStruck);
    for (const [kind, own] of Map.groupBy(missed, (injection) => injection.kind)) {
      const { injections: before = 0, trials = 0 } = this.missed[kind] ?? {};
      const reason = own.at(-1)!.whyNot ?? 'it had no effect';
      this.missed[kind] = { injections: before + own.length, trials: trials + 1, reason };
    }
  }

  #noteBlindSpots(design: Design, result: TrialResult): void {
    const { workload, script } = design.load;
    for (const name of new Set([workload ?? script!, ...design.faults.map(({ kind }) => kind)]))
      this.#loadsAndFaults.add(name, isJudged(result) ? undefined : whyUnjudged(result));
    if (result.problem !== undefined) return;
    const hasFaults = Object.values(result.faults).some((count) => count > 0);
    for (const spots of hasFaults ? [this.#checkers, this.#checkersUnderFaults] : [this.#checkers]) {
      for (const checker of result.judged) spots.add(checker);
      for (const [checker, reason] of Object.entries(result.undecided)) spots.add(checker, reason);
    }
  }

  /** Names a load or a kind of fault with which no trial could be judged. */
  #spoiler(): string | undefined {
    const tried = this.#loadsAndFaults.first(MISSES_MIN);
    return tried && `none of the ${tried.trials} trials with ${tried.name} could be judged: ${tried.reason}`;
  }

  #blindSpot(areNamed: boolean): string | undefined {
    const always = this.#checkers.first();
    const checker = always ?? this.#checkersUnderFaults.first();
    if (checker !== undefined) {
      const { name, trials, reason } = checker;
      const next = trials < MISSES_MIN ? `; it ran in only ${counted(trials, 'trial')}, so raise --minutes` : '';
      return `the checker ${name} never had a result${always ? '' : ' under a fault'}: ${reason}${next}`;
    }
    const spoiler = this.#spoiler();
    if (spoiler !== undefined) return spoiler;
    const [kind, missed] =
      Object.entries(this.missed).find(
        ([name, { trials }]) =>
          (areNamed || FAULTS[name as FaultKind].family !== 'disk') &&
          this.faults[name] === undefined &&
          trials >= MISSES_MIN,
      ) ?? [];
    const next = 'if it cannot affect this system, remove it from `search.faults` or --faults';
    return missed && `${kind} was planned ${missed.injections} times and never took effect (${missed.reason}); ${next}`;
  }
}

function increment(counts: Counts, key: string, by = 1): void {
  counts[key] = (counts[key] ?? 0) + by;
}
