/** The limits that pods and Chaos Mesh put on a scenario. */

import type { SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { plannedWindows } from '../../inputs/scenario/planned_faults.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { groupsOf, NODE_GROUP } from '../../model/groups.ts';
import type { FaultPlan, Scenario } from '../../model/scenario.ts';
import { isNetworkChaos } from './network_chaos.ts';
import { chooseOverlay } from './overlay.ts';

/** The reason why there is no kustomization to deploy, if there is none. */
export function missingOverlay(
  loaded: LoadedScenario,
  word: string | undefined,
  workingDirectory: string,
): string | undefined {
  try {
    return void chooseOverlay(loaded, word, workingDirectory);
  } catch (error) {
    return messageOf(error);
  }
}

/** The reason why two groups would be one StatefulSet, if they would. */
export function conflictOfNames(manifest: SystemManifest): string | undefined {
  const alike = groupsOf(manifest).filter(({ name }) => name === NODE_GROUP || name === manifest.name);
  return alike.length > 1
    ? `its nodes and its group ${manifest.name} would be one StatefulSet: rename the group`
    : undefined;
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
