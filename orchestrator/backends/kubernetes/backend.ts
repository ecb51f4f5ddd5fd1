/** Nodes as pods of a Kubernetes cluster. A runner pod makes the load and the faults, and the run is judged here. */

import { Option } from 'commander';
import { duration } from '../../model/flag_values.ts';
import { durationLiteral } from '../../model/units.ts';
import type { Backend } from '../../run/index.ts';
import { imageOf, imageOption, type KubernetesFlags, namespaceOption, overlayName } from './flags.ts';
import { conflictOfFaults, needOfOwnDisks, unreadParameters, unsentFile } from './limits.ts';
import { inPods } from './manifest.ts';
import { NETWORK_CHAOS_KINDS } from './network_chaos.ts';

const PODS_MAX = 1000;
export const kubernetes: Backend<KubernetesFlags> = {
  name: 'kubernetes',
  description: 'Deploys the nodes as pods. Chaos Mesh injects the faults of the network.',
  features: ['load', 'realNodes', 'remoteWrite'],
  faults: [
    'kill',
    'pause',
    'restart',
    ...NETWORK_CHAOS_KINDS,
    'message_loss',
    'message_duplication',
    'message_reordering',
    'disk_full',
    'slow_fsync',
    'lying_fsync',
    'clock_skew',
    'misbehave',
    'operate',
    'silence',
  ],
  faultAdvice: {
    upgrade: 'all pods run one image',
    reset: 'Chaos Mesh cannot reset connections',
    stall: 'use `packet_loss`, which it stands in for',
    torn_write: 'Kubernetes starts the node again at once',
    flipped_bit: 'a damaged node cannot be replaced there',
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
  refusal(loaded) {
    if (loaded.manifest.connect !== undefined)
      return "its pods have no bridge for the manifest's `connect`: run it with processes";
    return (
      needOfOwnDisks(loaded) ?? unreadParameters(loaded) ?? unsentFile(loaded) ?? conflictOfFaults(loaded.scenario)
    );
  },
  // These are imported late, because they need the package `tar`.
  prepare: async (loaded, flags, host) => (await import('./connection.ts')).prepareRun(loaded, flags, host),
  cleanUp: async (run, host) => (await import('./connection.ts')).removeLeft(run, host),
};
