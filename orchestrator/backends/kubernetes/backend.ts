/** Nodes as pods of a Kubernetes cluster. A runner pod makes the load and the faults, and the run is judged here. */

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { InvalidArgumentError, Option } from 'commander';
import { withTimeLimit } from '../../../kit/time_limit.ts';
import { GamedayError } from '../../model/error.ts';
import { kubernetesFacts } from '../../model/repetition.ts';
import { durationLiteral } from '../../model/units.ts';
import type { Backend, Host } from '../../run/backend.ts';
import { writeRecord } from '../../run/directory.ts';
import { duration } from '../flag_values.ts';
import { requireContext, serverVersion } from './access.ts';
import { removeOwned } from './claim.ts';
import { Kubectl } from './kubectl.ts';
import { conflictOfFaults, needOfOwnDisks, unreadParameters, unsentFile } from './limits.ts';
import { inPods } from './manifest.ts';
import { NETWORK_CHAOS_KINDS } from './network_chaos.ts';
import { buildOverlay, chooseOverlay } from './overlay.ts';

export interface KubernetesFlags {
  readonly context?: string;
  readonly namespace?: string;
  readonly image?: string;
  readonly overlay?: string;
  /** Milliseconds. */
  readonly startTimeout?: number;
}

/** An autoscaler needs minutes for a hundred machines. */
const START_TIMEOUT_MS = 900_000;
const PODS_MAX = 1000;
const REMOVAL_MS = 120_000;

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
  refusal: (loaded) =>
    loaded.manifest.connect === undefined
      ? (needOfOwnDisks(loaded) ?? unreadParameters(loaded) ?? unsentFile(loaded) ?? conflictOfFaults(loaded.scenario))
      : "its pods have no bridge for the manifest's `connect`: run it with processes",

  async prepare(loaded, flags, host) {
    const { signal } = host;
    const kubectl = await connect(flags.context, flags.namespace ?? '', host);
    const destination = {
      binary: kubectl.binary,
      context: flags.context!,
      namespace: flags.namespace,
      version: await serverVersion(kubectl, signal),
      image: imageOf(flags, host),
      startTimeoutMs: flags.startTimeout ?? START_TIMEOUT_MS,
    };
    const folder = chooseOverlay(loaded, flags.overlay, host.workingDirectory);
    const objects = await buildOverlay(kubectl, host.root, folder, signal);
    const { kubernetesSource } = await import('./run.ts');
    return kubernetesSource(loaded, destination, { folder, objects });
  },

  async cleanUp({ directory, record }, host) {
    if (record.kubernetes?.cleanUp === undefined) return undefined;
    const { cleanUp, owned, ...removed } = record.kubernetes;
    if (owned === undefined)
      return `not removed, since its runner may hold its results. If it is still there, \`${cleanUp}\` removes it`;
    const kubectl = await connect(removed.context, removed.namespace, host);
    const left = await removeOwned(kubectl, owned, cleanUp, withTimeLimit(host.signal, REMOVAL_MS));
    if (left !== undefined) throw new GamedayError('KUBERNETES', left);
    writeRecord(directory.path, { ...record, kubernetes: removed, backendFacts: kubernetesFacts(removed) });
    return `removed its pods from the namespace ${removed.namespace} of ${removed.context}`;
  },
};

async function connect(context: string | undefined, namespace: string, host: Host): Promise<Kubectl> {
  const tools = await host.obtain(['kubectl']);
  const kubectl = new Kubectl(tools.get('kubectl')!.path, context, namespace);
  await requireContext(kubectl, host.signal);
  return kubectl;
}

function imageOf({ image }: KubernetesFlags, { environment }: Host): string | undefined {
  return image || environment.GAMEDAY_IMAGE || undefined;
}

/** The absolute path if `--overlay` names a folder here, otherwise the name. */
function overlayName({ overlay }: KubernetesFlags, { workingDirectory }: Host): string | undefined {
  if (overlay === undefined) return undefined;
  const folder = resolve(workingDirectory, overlay);
  return existsSync(folder) ? folder : overlay;
}

export function imageOption(): Option {
  return new Option('--image <image>', 'Image of deploy/Dockerfile (default: $GAMEDAY_IMAGE)');
}

export function namespaceOption(description: string): Option {
  return new Option('--namespace <name>', description).argParser((text) => {
    if (/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(text)) return text;
    throw new InvalidArgumentError('Expected at most 63 lower-case letters, digits and dashes.');
  });
}
