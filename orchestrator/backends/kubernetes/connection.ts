/** What the backend does with a connection to the cluster: it prepares a run, and cleans up after one. */
import { withTimeLimit } from '../../../basics/time_limit.ts';
import { writeRecord } from '../../context/directory.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import type { Withheld } from '../../model/capabilities.ts';
import { GamedayError } from '../../model/error.ts';
import { kubernetesFacts } from '../../model/repetition.ts';
import type { Host, Source, StoredRun } from '../../run/index.ts';
import { requireContext, serverVersion, withheldIn } from './access.ts';
import { removeOwned } from './claim.ts';
import { imageOf, type KubernetesFlags } from './flags.ts';
import { Kubectl } from './kubectl.ts';
import { overlayOf } from './overlay.ts';
import { kubernetesSource } from './run.ts';

/** The default is long, because an autoscaler needs minutes to add a hundred machines. */
const START_TIMEOUT_MS = 900_000;
const REMOVAL_MS = 120_000;

export async function prepareRun(loaded: LoadedScenario, flags: KubernetesFlags, host: Host): Promise<Source> {
  const { signal } = host;
  const kubectl = await connect(flags.context, flags.namespace ?? '', host);
  const destination = {
    binary: kubectl.binary,
    context: flags.context!,
    namespace: flags.namespace,
    version: await serverVersion(kubectl, signal),
    image: imageOf(flags, host),
    allowsUnsealed: flags.allowUnsealed === true,
    startTimeoutMs: flags.startTimeout ?? START_TIMEOUT_MS,
  };
  return kubernetesSource(loaded, destination, await overlayOf(loaded, flags.overlay, host));
}

export async function withheldBy({ context, namespace }: KubernetesFlags, host: Host): Promise<Withheld[]> {
  // No namespace has this name, just as none has that of the next run.
  const kubectl = await connect(context, namespace ?? 'gameday-next', host);
  await serverVersion(kubectl, host.signal);
  return withheldIn(kubectl, host.signal);
}

export async function removeLeft({ directory, record }: StoredRun, host: Host): Promise<string | undefined> {
  if (record.kubernetes?.cleanUp === undefined) return undefined;
  const { cleanUp, owned, ...removed } = record.kubernetes;
  if (owned === undefined)
    return `not removed, since its runner may hold its results. If it is still there, \`${cleanUp}\` removes it`;
  const kubectl = await connect(removed.context, removed.namespace, host);
  const left = await removeOwned(kubectl, owned, cleanUp, withTimeLimit(host.signal, REMOVAL_MS));
  if (left !== undefined) throw new GamedayError('KUBERNETES', left);
  writeRecord(directory.path, { ...record, kubernetes: removed, backendFacts: kubernetesFacts(removed) });
  return `removed its pods from the namespace ${removed.namespace} of ${removed.context}`;
}

async function connect(context: string | undefined, namespace: string, host: Host): Promise<Kubectl> {
  const tools = await host.obtain(['kubectl']);
  const kubectl = new Kubectl(tools.get('kubectl')!.path, context, namespace);
  await requireContext(kubectl, host.signal);
  return kubectl;
}
