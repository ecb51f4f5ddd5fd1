/** Whether the nodes of a run start under the call watcher, and whether this machine can have it. */
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { waitsForCall } from '../../model/crash_points.ts';
import { GamedayError } from '../../model/error.ts';
import { whyNoCallWatcher } from '../../programs/call_watcher/availability.ts';

/** Says what the scenario's faults that wait for a call need that this machine lacks. */
export function callObstacle({ scenario }: LoadedScenario, lack = whyNoCallWatcher()): string | undefined {
  // A search asks about a kind with a fault that has no parameters.
  const fault = scenario.faults.find((plan) => waitsForCall(plan) || plan.kind === 'io_error');
  if (fault === undefined || lack === undefined) return undefined;
  return `${scenario.id} cannot run here: the fault "${fault.name}" (${fault.kind}) waits for a system call, which ${lack}`;
}

/** @throws FAULT_UNAVAILABLE if the scenario needs the watcher, and this machine cannot have it */
export function needsCallWatcher(loaded: LoadedScenario): boolean {
  const obstacle = callObstacle(loaded);
  if (obstacle !== undefined) throw new GamedayError('FAULT_UNAVAILABLE', obstacle);
  return loaded.scenario.faults.some(waitsForCall);
}
