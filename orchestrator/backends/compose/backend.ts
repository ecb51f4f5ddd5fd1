/** Nodes in the containers of a Compose file. A run starts its own copy of the project. */

import { LABELLED_FILE } from '../../inputs/compose/labels.ts';
import { type Backend, LIVE_FEATURES, liveSource } from '../../run/index.ts';
import { elsewhere } from '../elsewhere/backend.ts';
import { copyLeftBy } from './copy_place.ts';
import { withLinkFaults } from './links/driver.ts';
import { copyDriver, withContainers } from './named_services.ts';
import { cleanUpOlderRun } from './older_runs.ts';
import { removeCopy } from './removal.ts';

export const compose: Backend = {
  name: 'compose',
  description: `Starts the nodes in containers: the services that the manifest's \`compose\` names, else those of \`${LABELLED_FILE}\`.`,
  features: LIVE_FEATURES,
  faults: [...elsewhere.faults, 'latency'],
  isAskedForBy: (manifest) => manifest.compose !== undefined && manifest.start === undefined,
  manifest: (manifest, _flags, home) => withContainers(manifest, home),

  async prepare({ manifest, home }) {
    return liveSource(withLinkFaults(await copyDriver(manifest, home)));
  },

  async cleanUp(run, { root }) {
    const left = copyLeftBy(run.directory.path);
    if (left === undefined) return cleanUpOlderRun(run, root);
    await removeCopy(left);
    return `removed the Compose project ${left.name}`;
  },
};
