/** What a scenario cannot do on Kubernetes. */
import type { FaultKind } from '../../../kit/system.ts';
import { plannedWindows } from '../../home/scenario/planned_faults.ts';
import type { FaultPlan, Scenario } from '../../model/scenario.ts';
import { isNetworkChaos } from './network_chaos.ts';

const NOT_IN_PODS: Readonly<Partial<Record<FaultKind, string>>> = {
  upgrade: 'all pods run one image',
  reset: 'Chaos Mesh cannot reset connections',
  stall: 'use `packet_loss`, which it stands in for',
  torn_write: 'Kubernetes starts the node again at once',
  flipped_bit: 'a damaged node cannot be replaced there',
};

/** In words; undefined when it can run. */
export function whyNotInPods({ faults }: Scenario): string | undefined {
  const fault = faults.find(({ kind }) => NOT_IN_PODS[kind] !== undefined);
  if (fault !== undefined) return `the fault "${fault.name}" is of the kind ${fault.kind}: ${NOT_IN_PODS[fault.kind]}`;
  for (const network of faults.filter(({ kind }) => isNetworkChaos(kind))) {
    const deletion = faults.find(
      (other) => (other.kind === 'kill' || other.kind === 'restart') && endsDuring(other, network),
    );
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
