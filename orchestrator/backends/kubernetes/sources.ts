/** What is checked and built before the first scenario is deployed on Kubernetes. */

import type { Context } from '../../commands/cli/context.ts';
import { obtainTools } from '../../commands/cli/obtain_tools.ts';
import type { KubernetesFlags } from '../../commands/kubernetes/flags.ts';
import type { LoadedScenario } from '../../home/scenario/load.ts';
import { GamedayError } from '../../model/error.ts';
import type { SeriesSource } from '../../run/options.ts';
import { requireContext, serverVersion } from './access.ts';
import { Kubectl } from './kubectl.ts';
import { whyNotInPods } from './limits.ts';
import { buildOverlay, chooseOverlay } from './overlay.ts';
import { inKubernetes } from './run.ts';

/** An autoscaler needs minutes for a hundred machines. */
const START_TIMEOUT_MS = 900_000;

/** Where the series of each scenario come from. Makes nothing in the cluster. */
export async function kubernetesSources(
  context: Context,
  scenarios: readonly LoadedScenario[],
  flags: KubernetesFlags,
): Promise<Map<LoadedScenario, SeriesSource>> {
  for (const { scenario } of scenarios) {
    const reason = whyNotInPods(scenario);
    if (reason !== undefined) throw new GamedayError('USAGE', `${scenario.id} cannot run on Kubernetes: ${reason}`);
  }
  const { signal } = context.signals;
  const binary = (await obtainTools(context, ['kubectl'])).get('kubectl')!.path;
  const kubectl = new Kubectl(binary, flags.context, flags.namespace ?? '');
  await requireContext(kubectl, signal);
  const destination = {
    binary,
    context: flags.context!,
    namespace: flags.namespace,
    version: await serverVersion(kubectl, signal),
    image: flags.image || process.env.GAMEDAY_IMAGE || undefined,
    startTimeoutMs: flags.startTimeout ?? START_TIMEOUT_MS,
  };
  const sources = new Map<LoadedScenario, SeriesSource>();
  for (const loaded of scenarios) {
    const folder = chooseOverlay(loaded, flags.overlay, context.workingDirectory);
    sources.set(
      loaded,
      inKubernetes(loaded, destination, { folder, objects: await buildOverlay(kubectl, context.root, folder, signal) }),
    );
  }
  return sources;
}
