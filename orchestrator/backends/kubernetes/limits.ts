/** The limits that pods and Chaos Mesh put on a scenario. */

import type { SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { locate } from '../../../tools/locate.ts';
import { thisMachine } from '../../../tools/surroundings.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { plannedWindows } from '../../inputs/scenario/planned_faults.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { groupsOf, NODE_GROUP } from '../../model/groups.ts';
import type { FaultPlan, Scenario } from '../../model/scenario.ts';
import type { Host } from '../../run/index.ts';
import { Kubectl } from './kubectl.ts';
import { sizeOf } from './layout.ts';
import { isNetworkChaos } from './network_chaos.ts';
import { fittedObjects } from './objects.ts';
import { buildOverlay, chooseOverlay } from './overlay.ts';

/** The reason why the kustomization cannot be deployed. It is built only if kubectl is at hand. */
export async function overlayMistake(loaded: LoadedScenario, word: string | undefined, host: Host) {
  try {
    const folder = chooseOverlay(loaded, word, host.workingDirectory);
    const { tool } = await locate('kubectl', thisMachine());
    if (tool === undefined) return undefined;
    // Without a context, the kubectl of Google's SDK would ask the current one's cluster for its version.
    const objects = await buildOverlay(new Kubectl(tool.path, 'no context', ''), host.root, folder, host.signal);
    return void fittedObjects(objects, { manifest: loaded.manifest, size: sizeOf(loaded.scenario), operations: 0 });
  } catch (error) {
    host.signal.throwIfAborted();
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
