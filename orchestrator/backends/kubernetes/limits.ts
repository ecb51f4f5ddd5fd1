/** The limits that pods and Chaos Mesh put on a scenario. */

import { join } from 'node:path';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { plannedWindows } from '../../inputs/scenario/planned_faults.ts';
import { isBelow } from '../../inputs/system_files.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import type { FaultPlan, Scenario } from '../../model/scenario.ts';
import { isNetworkChaos } from './network_chaos.ts';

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

function endsDuring(one: FaultPlan, other: FaultPlan): boolean {
  const ends = plannedWindows(one).map(({ atMs, healAfterMs }) => atMs + healAfterMs);
  return plannedWindows(other).some(({ atMs, healAfterMs }) =>
    ends.some((end) => atMs <= end && end < atMs + healAfterMs),
  );
}

export function needsChaosMesh({ faults }: Scenario): boolean {
  return faults.some(({ kind }) => isNetworkChaos(kind));
}
