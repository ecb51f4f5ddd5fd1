/** Nodes in the containers of a Compose file. Docker provides the hooks of the backend `elsewhere`. */

import type { Backend } from '../../run/index.ts';
import { LIVE_FEATURES, liveSource } from '../../run/index.ts';
import { elsewhere } from '../elsewhere/backend.ts';
import { COMPOSE_FILE, inContainers } from './containers.ts';
import { cleanUpLabelled, labelledSource } from './labelled_services.ts';
import { withLinkFaults } from './links/driver.ts';
import { namedServicesDriver, withNamedServices } from './named_services.ts';
import { copyLeftBy, removeCopy } from './removal.ts';

export const compose: Backend = {
  name: 'compose',
  description: `Starts the nodes in containers: the services that the manifest's \`compose\` names, else those of \`${COMPOSE_FILE}\`.`,
  features: LIVE_FEATURES,
  faults: [...elsewhere.faults, 'latency'],
  isAskedForBy: (manifest) => manifest.compose !== undefined && manifest.start === undefined,
  async manifest(manifest, _flags, home) {
    if (manifest.compose === undefined) return inContainers(manifest, home);
    return withNamedServices(manifest, manifest.compose, home);
  },

  async prepare(loaded) {
    const { manifest, home } = loaded;
    if (manifest.compose === undefined) return labelledSource(loaded);
    return liveSource(withLinkFaults(await namedServicesDriver(manifest, manifest.compose, home)));
  },

  async cleanUp(run, { root }) {
    const left = copyLeftBy(run.directory.path);
    if (left === undefined) return cleanUpLabelled(run, root);
    await removeCopy(left);
    return `removed the Compose project ${left.name}`;
  },
};
