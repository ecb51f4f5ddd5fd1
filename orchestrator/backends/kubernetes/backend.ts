/** Nodes as pods of a Kubernetes cluster. A runner pod makes the load and the faults, and the run is judged here. */

import { each, REAL_MEMBERS } from '../../model/capabilities.ts';
import { KUBERNETES_HEADING, kubernetesOptions } from '../../model/kubernetes_options.ts';
import { durationLiteral } from '../../model/units.ts';
import type { Backend } from '../../run/index.ts';
import { imageOf, type KubernetesFlags, overlayName } from './flags.ts';

const PODS_MAX = 1000;

/** Most commands load every backend, so the work of this one is imported late. */
export const kubernetes: Backend<KubernetesFlags> = {
  name: 'kubernetes',
  description: "Deploys a sealed copy of the manifest's `kubernetes`, or of a kustomization, to a new namespace.",
  abilities: {
    ...REAL_MEMBERS,
    ...each(['logs', 'freshClusters', 'faultEndpoints', 'clients', 'drop', 'delay', 'loss', 'rate'], true),
    rollouts: true,
    deployments: 'a copy has one version of the chart: use `rollout`, or compare two with `gameday gate`',
    local: 'the load and Prometheus run in a pod of the cluster: use the processes or compose backend',
    sidecars: 'the containers of a pod stop and start together: name the node, or use the processes backend',
    parameters: true,
    ...each(
      ['versions', 'checkouts'],
      'the chart says which images the pods run: use the processes or compose backend',
    ),
    adoption: 'the runner pod finishes the run by itself: copy its results, and use `gameday recheck`',
    newAddresses: 'Kubernetes decides which address a pod has: use `kill`, or the compose backend',
    newMembers: 'the workloads decide which pods there are: use `kill`, or the processes backend',
    files:
      'Kubernetes owns the volumes, and immediately restarts a node that exits: use `kill`, or the processes backend',
    ...each(
      ['disks', 'fullDisks'],
      'the Kubernetes cluster owns the disks: use the processes backend, or a fault that the manifest lists in `nodeFaults.kinds`',
    ),
    calls: 'Kubernetes starts the programs, so Gameday does not see their system calls: use the processes backend',
    reset: 'the filters between pods cannot reset connections: use `partition`',
    stall: 'there is no proxy between pods: use `packet_loss`, which this fault imitates',
  },
  flags: {
    heading: KUBERNETES_HEADING,
    choosing: ['--context'],
    options: kubernetesOptions,
    recorded: (flags, host) => ({
      image: imageOf(flags, host),
      overlay: overlayName(flags, host),
      startTimeout: flags.startTimeout === undefined ? undefined : durationLiteral(flags.startTimeout),
    }),
  },
  whyNoParameters: ({ kubernetes }) =>
    kubernetes === undefined
      ? 'the overlay says how the pods start: set it there'
      : "pods get only the chart's values: use the name of one, which the manifest's `parameters` must not have",
  isAskedForBy: ({ kubernetes, start, compose, elsewhere }) =>
    kubernetes !== undefined && !(start ?? compose ?? elsewhere),
  manifest: async (manifest, { overlay }, home) => (await import('./overlay.ts')).withPods(manifest, overlay, home),
  // A cluster is large enough for the scenarios that are written for the simulator.
  scenarioOptions: () => ({ simulator: false, processesMax: PODS_MAX }),
  async refusal(loaded, flags, host) {
    const { conflictOfNames, overlayMistake, targetMistake } = await import('./limits.ts');
    return targetMistake(loaded) ?? conflictOfNames(loaded.manifest) ?? overlayMistake(loaded, flags, host);
  },
  prepare: async (loaded, flags, host) => (await import('./connection.ts')).prepareRun(loaded, flags, host),
  withheldBy: async (flags, host) =>
    flags.context === undefined ? [] : (await import('./connection.ts')).withheldBy(flags, host),
  cleanUp: async (run, host) => (await import('./connection.ts')).removeLeft(run, host),
};
