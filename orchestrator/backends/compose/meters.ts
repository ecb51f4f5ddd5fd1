/** Says how to start the meter of a container's links: as a container in its network namespace, without any privilege. */

import { LINK_FILTER } from '../../../tools/programs/obtain.ts';
import type { Cluster, MeterPlaces } from '../../members/types.ts';
import type { ContainerNode } from './container_node.ts';
import { filterLabel, helperImage } from './copy_place.ts';
import { engineAsker } from './stats.ts';
import { hasOwnNetwork } from './usage.ts';

const RUN = 'docker run -i --rm --pull never --log-driver none --read-only --cap-drop ALL';

interface Inspected {
  readonly State: { readonly Running: boolean; readonly StartedAt: string };
  readonly HostConfig: { readonly NetworkMode: string };
}

export function meterPlaces({ all }: Cluster, copy: string): MeterPlaces {
  const ask = engineAsker();
  const program = ['--label', filterLabel(copy), helperImage(copy, LINK_FILTER.name), `/${LINK_FILTER.name}`, 'meter'];
  return async (position) => {
    const { id } = all[position]!.member as ContainerNode;
    const inspected = await ask<Inspected>(`/containers/${id}/json`);
    // What a container sends from the namespace of another counts for that one.
    if (!inspected?.State.Running || !hasOwnNetwork(inspected.HostConfig.NetworkMode)) return undefined;
    const command = [...RUN.split(' '), '--network', `container:${id}`, ...program];
    return { namespace: `${id} ${inspected.State.StartedAt}`, command };
  };
}
