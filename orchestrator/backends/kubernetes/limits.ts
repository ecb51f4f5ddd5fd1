/** The limits that pods and Chaos Mesh put on a scenario. */

import { join } from 'node:path';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { plannedWindows } from '../../inputs/scenario/planned_faults.ts';
import { isBelow } from '../../inputs/system_files.ts';
import { FAULTS, faultOfOwnDisks } from '../../model/fault_kinds.ts';
import { changedParameters, describeValues } from '../../model/parameters.ts';
import type { FaultPlan, Scenario } from '../../model/scenario.ts';
import { isNetworkChaos } from './network_chaos.ts';

/** The reason why the scenario's parameters would have no effect, if it changes any. */
export function unreadParameters({ manifest, scenario }: LoadedScenario): string | undefined {
  const changed = describeValues(changedParameters(manifest, scenario.parameters));
  return changed === '' ? undefined : `the overlay says how the pods start, so ${changed} would have no effect`;
}

/** The reason why the runner would lack a rule file or the script, if one lies outside the folder of the manifest. */
export function unsentFile({ manifest, scenario, home }: LoadedScenario): string | undefined {
  const file = [...manifest.files.rules, scenario.load.scriptPath ?? ''].find(
    (path) => !isBelow(home, join(home, path)),
  );
  return file && `its runner gets only the folder of the manifest: move ${file} into it`;
}

/** The reason why two of the scenario's faults cannot overlap on Kubernetes, if they do. */
export function conflictOfFaults({ faults }: Scenario): string | undefined {
  for (const network of faults.filter(({ kind }) => isNetworkChaos(kind))) {
    const deletion = faults.find((other) => FAULTS[other.kind].restartsNode && endsDuring(other, network));
    if (deletion !== undefined)
      return `after "${deletion.name}" a new pod starts during "${network.name}", which Chaos Mesh would not apply to it: move them apart`;
  }
  return undefined;
}

/** The reason why a fault cannot be injected that the system leaves to a disk of Gameday's. */
export function needOfOwnDisks({ scenario, manifest }: LoadedScenario): string | undefined {
  const fault = faultOfOwnDisks(scenario.faults, manifest);
  return (
    fault && `the fault "${fault.name}" works in pods only if the manifest lists ${fault.kind} in \`nodeFaults.kinds\``
  );
}

function endsDuring(one: FaultPlan, other: FaultPlan): boolean {
  const ends = plannedWindows(one).map(({ atMs, healAfterMs }) => atMs + healAfterMs);
  return plannedWindows(other).some(({ atMs, healAfterMs }) =>
    ends.some((end) => atMs <= end && end < atMs + healAfterMs),
  );
}

export function needsChaosMesh({ faults }: Scenario): boolean {
  return faults.some(({ kind }) => isNetworkChaos(kind));
}
