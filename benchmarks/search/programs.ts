/** Obtains all programs before the first search, so that no build takes the processor from one. */
import { messageOf } from '../../basics/message_of.ts';
import { loadManifestFile } from '../../orchestrator/inputs/manifest/file.ts';
import { programsOf } from '../../orchestrator/inputs/manifest/programs.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { parameterValues } from '../../orchestrator/model/parameters.ts';
import { variableOf } from '../../tools/catalogue.ts';
import { obtain } from '../../tools/obtain.ts';
import { obtainPrograms } from '../../tools/programs/obtain.ts';
import type { Subject } from './plan.ts';

/** Returns the variables with which every contender runs the k6 of this Gameday. */
export async function sharedEnvironment(signal: AbortSignal): Promise<Record<string, string>> {
  const k6 = (await obtain(['k6'], { signal })).get('k6')!;
  return { [variableOf('k6')]: k6.path, GAMEDAY_GRAFANA: 'off' };
}

/** Returns why the subject cannot be searched, if so. The programs go into the tool cache, where an older Gameday finds them too. */
export async function prepare(
  subject: Subject,
  { root, signal, onProgress }: BenchContext,
): Promise<string | undefined> {
  let isAnnounced = false;
  const announce = ({ step }: { readonly step: string }) => {
    if (step === 'ready' || isAnnounced) return;
    isAnnounced = true;
    onProgress(`installing the programs for ${subject.id}`);
  };
  try {
    const { manifest } = await loadManifestFile(subject.manifest, root);
    const options = { signal, onProgress: announce };
    await obtainPrograms(programsOf(manifest, parameterValues(manifest, subject.parameters)), options);
    if (manifest.links !== undefined) await obtain(['toxiproxy-server'], options);
    return undefined;
  } catch (error) {
    signal.throwIfAborted();
    return messageOf(error);
  }
}
