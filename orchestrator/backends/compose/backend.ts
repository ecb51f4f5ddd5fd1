/** Nodes in the containers of a Compose file. A run starts its own copy of the project. */

import { isLocked } from '../../context/directory.ts';
import { LABELLED_FILE } from '../../inputs/compose/labels.ts';
import { each, REAL_MEMBERS } from '../../model/capabilities.ts';
import type { Backend } from '../../run/index.ts';
import { copyLeftBy } from './copy_place.ts';
import { leftCopies } from './leftovers.ts';
import { cleanUpOlderRun } from './older_runs.ts';
import { removeCopy } from './removal.ts';

export const compose: Backend = {
  name: 'compose',
  description: `Starts the nodes in containers: the services in the manifest's \`compose\`, or by default those of \`${LABELLED_FILE}\`.`,
  abilities: {
    ...REAL_MEMBERS,
    ...each(
      ['local', 'logs', 'freshClusters', 'parameters', 'versions', 'clients', 'drop', 'delay', 'loss', 'rate'],
      true,
    ),
    ...each(['newAddresses', 'interception', 'limits', 'commands', 'deployments', 'fullDisks'], true),
    sidecars: 'a sidecar is a service of the Compose file: name that service',
    checkouts: 'containers run the images that the Compose file names: use the processes backend',
    adoption: 'a copy of the project belongs to one run: remove it with `gameday down --all`, and run again',
    newMembers: 'the Compose file defines the containers: use `kill`, or the processes backend',
    faultEndpoints: 'the Compose file starts the nodes, without fault endpoints: use the processes backend',
    ...each(['files', 'disks'], 'Docker owns the volumes of containers: use `kill`, or the processes backend'),
    calls: 'Docker starts the programs, so Gameday does not see their system calls: use the processes backend',
    ...each(
      ['reset', 'stall'],
      'the filters between containers only drop and delay packets: use `partition`, `latency`, `packet_loss` or `bandwidth`',
    ),
  },
  missingFields: (kind, { compose }) => (kind === 'upgrade' && !compose?.images ? ['`compose.images`'] : []),
  whyNoParameters: ({ compose }) =>
    compose?.images ? undefined : 'the Compose file starts the nodes: set it there, or use it in `compose.images`',
  isAskedForBy: (manifest) => manifest.compose !== undefined && manifest.start === undefined,
  manifest: async (manifest, _flags, home) => (await import('./named_services.ts')).withContainers(manifest, home),

  async prepare({ manifest, home }) {
    const { liveSource } = await import('../../run/index.ts');
    const { copyDriver } = await import('./named_services.ts');
    const { withNetwork } = await import('./network.ts');
    return liveSource(withNetwork(await copyDriver(manifest, home)));
  },

  async cleanUp(run, { root }) {
    const left = copyLeftBy(run.directory.path);
    if (left === undefined) return cleanUpOlderRun(run, root);
    if (isLocked(left.folder)) return undefined;
    await removeCopy(left);
    return `removed the Compose project ${left.name}`;
  },

  async *cleanUpUnrecorded() {
    for (const left of await leftCopies()) {
      await removeCopy(left);
      yield `removed the Compose project ${left.name}`;
    }
  },
};
