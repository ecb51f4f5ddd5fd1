/** The limits that pods put on a scenario. */

import type { SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { workloadsOf } from '../../inputs/kubernetes/workloads.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { groupsOf, NODE_GROUP } from '../../model/groups.ts';
import { NAMESPACE_FAULTS } from '../../model/isolation.ts';
import type { Host } from '../../run/index.ts';
import type { KubernetesFlags } from './flags.ts';
import { sizeOf } from './layout.ts';
import type { WithChart } from './manifest.ts';
import { runCopy } from './objects.ts';
import { overlayOf } from './overlay.ts';
import { SIGNAL_FAULTS, struckWorkloads } from './sidecar.ts';
import { slotsOf } from './slots.ts';
import { GAMEDAY } from './types.ts';

/** The reason why no copy of the overlay can be made. */
export async function overlayMistake(loaded: LoadedScenario, { overlay, namespace }: KubernetesFlags, host: Host) {
  try {
    const settings = {
      namespace: GAMEDAY,
      mark: GAMEDAY,
      image: GAMEDAY,
      secrets: {},
      isPrepared: namespace !== undefined,
    };
    return void runCopy(await overlayOf(loaded, overlay, host), loaded, settings);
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

/** The reason why a fault cannot strike the pods that it names, if it cannot. */
export function targetMistake({ scenario, manifest }: LoadedScenario): string | undefined {
  const { chart, kubernetes }: WithChart = manifest;
  if (chart === undefined) return undefined;
  const slots = slotsOf(manifest, sizeOf(scenario), '');
  for (const { name, template, object } of workloadsOf(chart.objects, kubernetes!.operated)) {
    if (
      template === undefined &&
      struckWorkloads(scenario, [...SIGNAL_FAULTS, ...NAMESPACE_FAULTS], slots).includes(name)
    )
      return `an operator makes the pods of ${name}, so Gameday cannot signal them or filter their packets: use \`restart\``;
    if (object.kind === 'Pod' && struckWorkloads(scenario, ['restart'], slots).includes(name))
      return `${name} is a single Pod, which nothing replaces after a restart: use \`kill\``;
  }
  return undefined;
}
