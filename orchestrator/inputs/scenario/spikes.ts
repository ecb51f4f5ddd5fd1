/** Plans the faults `spike`. k6 cannot change a rate while it runs, so their times are fixed before the load. */
import type { Problem } from '../../model/problems.ts';
import type { FaultPlan, Scenario } from '../../model/scenario.ts';
import type { CheckInput } from './check_input.ts';
import { injectionWindows } from './fault_times.ts';

const FACTOR_MAX = 1000;

/** Reads `5x`. NaN for any other text. */
function factorOf({ target }: FaultPlan): number {
  return Number(/^(\d+(?:\.\d+)?)x$/.exec(target)?.[1]);
}

/** Writes the spikes into the load. One that follows another fault begins when that one is due, plus its `wait`. */
export function withSpikeTimes(scenario: Scenario): Scenario {
  const spikes = scenario.faults
    .filter((fault) => fault.kind === 'spike' && factorOf(fault) > 1 && factorOf(fault) <= FACTOR_MAX)
    .flatMap((fault) =>
      injectionWindows(fault).map(({ atMs, healAfterMs }) => ({ atMs, forMs: healAfterMs, factor: factorOf(fault) })),
    );
  return spikes.length === 0 ? scenario : { ...scenario, load: { ...scenario.load, spikes } };
}

export function* spikeProblems({ scenario: { faults, load }, at }: CheckInput): Iterable<Problem> {
  for (const [index, fault] of faults.entries()) {
    if (fault.kind !== 'spike') continue;
    const problem = (message: string) => at.problem(['faults', index, 'spike'], message);
    if (!(factorOf(fault) > 1 && factorOf(fault) <= FACTOR_MAX))
      yield problem(`the spike is "${fault.target}": expected a factor above 1 and up to ${FACTOR_MAX}, such as 5x`);
    if (load.closed !== undefined) yield problem('the profile count has no rate that a spike could multiply');
    const unplanned = chainUpTo(fault, faults).find(({ when, calmMs, roll }) => (when ?? calmMs ?? roll) !== undefined);
    if (unplanned !== undefined)
      yield problem(
        `k6 needs the time of a spike before it starts, but that of "${unplanned.name}" depends on the run`,
      );
  }
}

/** Returns the fault, and those that it follows. */
function chainUpTo(fault: FaultPlan, faults: readonly FaultPlan[]): FaultPlan[] {
  const others = faults.filter((other) => other !== fault);
  const before = others.find(({ name }) => name === fault.after?.fault);
  return before === undefined ? [fault] : [fault, ...chainUpTo(before, others)];
}
