/** Counts what the trials of a search have covered, and says whether that is enough for a result. */
import { counted } from '../../../kit/counted.ts';
import type { TrialResult } from '../../model/trial.ts';
import { blowsOf, type Design } from './design.ts';

type Counts = Record<string, number>;

/** A checker that has no result in so many trials, and none in any other, is a blind spot. */
const UNDECIDED_MIN = 3;

/** Whether the trial ran to its end, and a checker had a result. */
export function isJudged({ problem, judged, objections }: TrialResult): boolean {
  return objections.length > 0 || (problem === undefined && judged.length > 0);
}

/** Why a trial was not judged, in one line. Its `run.json` has the whole message. */
export function whyUnjudged({ problem, undecided }: TrialResult): string {
  const whole = problem ?? Object.values(undecided)[0] ?? 'no checker had a result';
  return whole.split('\n').slice(0, 2).join(': ');
}

export class Coverage {
  trials = 0;
  judgedTrials = 0;
  /** This and the following fields count judged trials only. */
  operations = 0;
  /** The injections that took effect, by kind. */
  readonly faults: Counts = {};
  /** Trials by workload or script. */
  readonly loads: Counts = {};
  /** Trials by `workload: kind`. */
  readonly operationKinds: Counts = {};
  readonly nodes: Counts = {};
  /** Trials by `name=value`. */
  readonly parameters: Counts = {};
  /** The trials in which a checker had a result, by its name. */
  readonly checkers: Counts = {};
  /** The trials in which a checker had none, and the last reason. It counts all trials that ran to their end. */
  readonly undecided: Record<string, { readonly trials: number; readonly reason: string }> = {};
  #hasPlannedFaults = false;

  get injections(): number {
    return Object.values(this.faults).reduce((sum, count) => sum + count, 0);
  }

  add(design: Design, result: TrialResult): void {
    this.trials += 1;
    this.#hasPlannedFaults ||= blowsOf(design).length > 0;
    for (const [checker, reason] of Object.entries(result.problem === undefined ? result.undecided : {}))
      this.undecided[checker] = { trials: (this.undecided[checker]?.trials ?? 0) + 1, reason };
    if (!isJudged(result)) return;
    const { workload, script, mix = {} } = design.load;
    this.judgedTrials += 1;
    this.operations += result.operations;
    for (const [kind, count] of Object.entries(result.faults)) if (count > 0) raise(this.faults, kind, count);
    raise(this.loads, workload ?? script!);
    for (const kind of Object.keys(mix)) raise(this.operationKinds, `${workload}: ${kind}`);
    raise(this.nodes, String(design.nodes));
    for (const [name, value] of Object.entries(design.parameters)) raise(this.parameters, `${name}=${value}`);
    for (const checker of result.judged) raise(this.checkers, checker);
  }

  /** Why the lack of a finding proves nothing; undefined if it does. @param hasFaults whether there are faults to try */
  whyInconclusive(hasFaults: boolean): string | undefined {
    const { trials, judgedTrials } = this;
    if (judgedTrials === 0) return 'no trial could be judged';
    if (judgedTrials < trials / 2) return `only ${judgedTrials} of ${counted(trials, 'trial')} could be judged`;
    if (hasFaults && this.injections === 0)
      return this.#hasPlannedFaults
        ? 'no fault took effect in a trial that was judged'
        : 'the time was over before the first fault: raise --minutes';
    const blind = Object.entries(this.undecided).find(
      ([checker, { trials: count }]) => count >= UNDECIDED_MIN && this.checkers[checker] === undefined,
    );
    return blind && `the checker ${blind[0]} never had a result: ${blind[1].reason}`;
  }
}

function raise(counts: Counts, key: string, by = 1): void {
  counts[key] = (counts[key] ?? 0) + by;
}
