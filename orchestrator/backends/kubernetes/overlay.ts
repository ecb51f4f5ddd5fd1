/** The kustomization that says what a run deploys. */

import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { messageOf } from '../../../basics/message_of.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { GamedayError } from '../../model/error.ts';
import type { Kubectl } from './kubectl.ts';
import { type KubernetesObject, RUNNER } from './types.ts';

const FOLDER = 'deploy/kubernetes';

/**
 * The folder of the kustomization. The default is the largest overlay that the scenario has the nodes for, or else the system's own folder.
 * @param word the value of `--overlay`: a path, or a name in the home's `overlays/`
 */
export function chooseOverlay(
  { home, scenario, manifest }: LoadedScenario,
  word: string | undefined,
  workingDirectory: string,
): string {
  const overlays = join(home, FOLDER, 'overlays');
  const names = existsSync(overlays) ? readdirSync(overlays) : [];
  if (word !== undefined) {
    const folder = names.includes(word) ? join(overlays, word) : resolve(workingDirectory, word);
    if (existsSync(folder)) return folder;
    throw new GamedayError(
      'USAGE',
      `--overlay ${word}: expected a folder with a kustomization${names.length > 0 ? `, or one of ${names.join(', ')}` : ''}`,
    );
  }
  const nodesOf = (name: string) => Number(name.replace(/k$/, '000'));
  const [sized] = names
    .filter((name) => manifest.hosting && nodesOf(name) <= scenario.nodes)
    .sort((a, b) => nodesOf(b) - nodesOf(a));
  const folder = sized === undefined ? join(home, FOLDER, 'systems', manifest.name) : join(overlays, sized);
  if (existsSync(folder)) return folder;
  throw new GamedayError(
    'USAGE',
    `${manifest.name} has no pods: put a kustomization into ${folder}, or name one with --overlay`,
  );
}

/** Builds the overlay's objects, and adds Gameday's runner if it has none. Throws USAGE. */
export async function buildOverlay(
  kubectl: Kubectl,
  root: string,
  folder: string,
  signal: AbortSignal,
): Promise<KubernetesObject[]> {
  const build = async (path: string) => {
    const text = await kubectl.run(['kustomize', path], { signal }).catch((error: unknown) => {
      signal.throwIfAborted();
      throw new GamedayError('USAGE', `${path} cannot be built: ${messageOf(error)}`);
    });
    // Kubernetes writes YAML 1.1.
    return parseAllDocuments(text, { version: '1.1' }).map((document) => document.toJS() as KubernetesObject);
  };
  const objects = await build(folder);
  if (objects.some(({ kind, metadata }) => kind === 'PodTemplate' && metadata.name === RUNNER)) return objects;
  return [...(await build(join(root, FOLDER, 'base'))).filter(({ metadata }) => metadata.name === RUNNER), ...objects];
}
