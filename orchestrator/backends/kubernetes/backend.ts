/** Nodes as pods of a Kubernetes cluster. A runner pod makes the load and the faults, and the run is judged here. */

import { Option } from 'commander';
import { each, REAL_MEMBERS } from '../../model/capabilities.ts';
import { duration } from '../../model/flag_values.ts';
import { durationLiteral } from '../../model/units.ts';
import type { Backend } from '../../run/index.ts';
import { imageOf, imageOption, type KubernetesFlags, namespaceOption, overlayName } from './flags.ts';
import { conflictOfFaults, conflictOfNames, overlayMistake } from './limits.ts';
import { inPods } from './manifest.ts';

const PODS_MAX = 1000;
export const kubernetes: Backend<KubernetesFlags> = {
  name: 'kubernetes',
  description: 'Deploys the nodes as pods. Chaos Mesh injects the faults of the network.',
  abilities: {
    ...REAL_MEMBERS,
    ...each(['logs', 'freshClusters', 'faultEndpoints', 'clients', 'drop', 'delay', 'loss', 'rate'], true),
    local: 'the load and Prometheus run in a pod of the cluster: use the backend processes or compose',
    sidecars: 'the containers of a pod stop and start together: name the node, or use the backend processes',
    parameters: 'the overlay says how the pods start: set it there',
    ...each(['versions', 'checkouts'], 'all pods run one image: use the backend processes'),
    adoption: 'the runner pod finishes the run by itself: copy its results, and use `gameday recheck`',
    newAddresses: 'Kubernetes decides which address a pod has: use `kill`, or the backend compose',
    newMembers: 'a StatefulSet decides which pods there are: use `kill`, or the backend processes',
    files:
      'Kubernetes owns the volumes, and starts a node that ends again at once: use `kill`, or the backend processes',
    disks:
      "the disks are the cluster's: use the backend processes, or a fault that the manifest lists in `nodeFaults.kinds`",
    calls: 'Kubernetes starts the programs, so Gameday does not see their calls: use the backend processes',
    reset: 'Chaos Mesh cannot reset connections: use `partition`',
    stall: 'no proxy stands between pods: use `packet_loss`, which it stands in for',
  },
  flags: {
    heading: 'On Kubernetes:',
    options: () => [
      new Option('--context <name>', 'Context of kubectl; the current one is never used'),
      namespaceOption('Namespace, which must be empty (default: a new one)'),
      imageOption(),
      new Option(
        '--overlay <folder>',
        'Kustomization to deploy: a folder, or 150, 1k, 5k, 10k (default: by system and size)',
      ),
      new Option('--start-timeout <time>', 'How long to wait for machines and pods (default: 15m)').argParser(duration),
    ],
    recorded: (flags, host) => ({
      image: imageOf(flags, host),
      overlay: overlayName(flags, host),
      startTimeout: flags.startTimeout === undefined ? undefined : durationLiteral(flags.startTimeout),
    }),
  },
  manifest: inPods,
  // A cluster is large enough for the scenarios that are written for the simulator.
  scenarioOptions: () => ({ simulator: false, processesMax: PODS_MAX }),
  refusal: (loaded, flags, host) =>
    conflictOfFaults(loaded.scenario) ??
    conflictOfNames(loaded.manifest) ??
    overlayMistake(loaded, flags.overlay, host),
  // These are imported late, because they need the package `tar`.
  prepare: async (loaded, flags, host) => (await import('./connection.ts')).prepareRun(loaded, flags, host),
  cleanUp: async (run, host) => (await import('./connection.ts')).removeLeft(run, host),
};
