/** Chooses what a run deploys: the team's chart, or a kustomization with a StatefulSet for each group. */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ParameterValues } from '../../../api/system.ts';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { type Rendered, renderChart } from '../../inputs/kubernetes/render.ts';
import { chartWith, idleValues } from '../../inputs/kubernetes/values.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { groupsOf } from '../../model/groups.ts';
import { named } from '../../model/kubernetes.ts';
import type { WithValues } from '../../model/parameters.ts';
import { setOf } from './layout.ts';
import { inChart, inPods, type WithChart } from './manifest.ts';
import { chooseOverlay, FOLDER, folderOf } from './overlay_folder.ts';

export interface Overlay extends Rendered {
  /** The folder or the first file, absolute. */
  readonly folder: string;
}

/**
 * Returns the manifest against which scenarios are checked. Throws USAGE.
 * @param word the value of `--overlay`
 */
export async function withPods(
  manifest: WithValues,
  word: string | undefined,
  home: string,
): Promise<WithChart & WithValues> {
  if (home === PROJECT_ROOT) return inPods(manifest);
  const given = word === undefined ? undefined : folderOf(word, home, process.cwd());
  const own = join(home, FOLDER, 'systems', manifest.name);
  const path = given ?? manifest.kubernetes?.path ?? (existsSync(own) ? own : undefined);
  if (path === undefined) return inPods(manifest);
  const kubernetes = { ...manifest.kubernetes, path };
  const chart = await renderChart(kubernetes, home);
  const hasSet = ({ name }: { name: string }) =>
    ['StatefulSet', 'Service'].every((kind) => named(chart.objects, kind, setOf(manifest, name)));
  const isSizedByScenario = manifest.kubernetes === undefined && groupsOf(manifest).every(hasSet);
  if (isSizedByScenario) return inPods(manifest);
  const withValues = async (values: ParameterValues) => ({
    ...(await withPods({ ...manifest, kubernetes: chartWith(kubernetes, values) }, undefined, home)),
    files: (await manifest.filesWith?.(values)) ?? manifest.files,
    idleValues: await idleValues(kubernetes, values, home),
  });
  return { ...inChart({ ...manifest, kubernetes }, chart), withValues };
}

/** Throws USAGE. */
export async function overlayOf(
  loaded: LoadedScenario,
  word: string | undefined,
  { workingDirectory, signal }: { readonly workingDirectory: string; readonly signal: AbortSignal },
): Promise<Overlay> {
  const { chart, kubernetes }: WithChart = loaded.manifest;
  if (chart !== undefined) return { ...chart, folder: resolve(loaded.home, [kubernetes!.path].flat()[0]!) };
  const folder = chooseOverlay(loaded, word, workingDirectory);
  return { ...(await renderChart({ path: folder }, loaded.home, signal)), folder };
}
