/** Nodes as pods of a Kubernetes cluster. A runner pod makes the load and the faults, and the run is judged here. */

import { Option } from 'commander';
import { each, REAL_MEMBERS } from '../../model/capabilities.ts';
import { duration } from '../../model/flag_values.ts';
import { durationLiteral } from '../../model/units.ts';
import type { Backend } from '../../run/index.ts';
import { imageOf, imageOption, type KubernetesFlags, namespaceOption, overlayName } from './flags.ts';
import { conflictOfNames, overlayMistake, targetMistake } from './limits.ts';
import { withPods } from './overlay.ts';

const PODS_MAX = 1000;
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
    heading: 'On Kubernetes:',
    choosing: ['--context'],
    options: () => [
      new Option('--context <name>', 'kubectl context; the current context is never used'),
      namespaceOption('Namespace, which must be empty (default: a new one)'),
      imageOption(),
      new Option(
        '--overlay <folder>',
        "Chart, kustomization or manifests to deploy, or 150, 1k, 5k, 10k (default: the manifest's)",
      ),
      new Option('--start-timeout <time>', 'How long to wait for machines and pods (default: 15m)').argParser(duration),
      new Option('--allow-unsealed', 'Run even if the cluster does not enforce NetworkPolicies'),
    ],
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
  manifest: (manifest, { overlay }, home) => withPods(manifest, overlay, home),
  // A cluster is large enough for the scenarios that are written for the simulator.
  scenarioOptions: () => ({ simulator: false, processesMax: PODS_MAX }),
  refusal: (loaded, flags, host) =>
    targetMistake(loaded) ?? conflictOfNames(loaded.manifest) ?? overlayMistake(loaded, flags, host),
  // These are imported late, because they need the package `tar`.
  prepare: async (loaded, flags, host) => (await import('./connection.ts')).prepareRun(loaded, flags, host),
  withheldBy: async (flags, host) =>
    flags.context === undefined ? [] : (await import('./connection.ts')).withheldBy(flags, host),
  cleanUp: async (run, host) => (await import('./connection.ts')).removeLeft(run, host),
};
