/** Finds the folder that `--overlay` names, or the default one. */

import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { GamedayError } from '../../model/error.ts';

export const FOLDER = 'deploy/kubernetes';

/** The default is the largest overlay that the scenario has the nodes for, or else the system's own folder. */
export function chooseOverlay(
  { home, scenario, manifest }: LoadedScenario,
  word: string | undefined,
  workingDirectory: string,
): string {
  if (word !== undefined) return folderOf(word, home, workingDirectory);
  const nodesOf = (name: string) => Number(name.replace(/k$/, '000'));
  const [sized] = overlayNames(home)
    .filter((name) => manifest.hosting && nodesOf(name) <= scenario.nodes)
    .sort((a, b) => nodesOf(b) - nodesOf(a));
  const folder = join(home, FOLDER, sized === undefined ? join('systems', manifest.name) : join('overlays', sized));
  if (existsSync(folder)) return folder;
  throw new GamedayError(
    'USAGE',
    `${manifest.name} has no pods: name your chart or manifests in the manifest's \`kubernetes\`, or with --overlay`,
  );
}

/** @param word a path, or a name in the home's `overlays/` */
export function folderOf(word: string, home: string, workingDirectory: string): string {
  const names = overlayNames(home);
  const folder = names.includes(word) ? join(home, FOLDER, 'overlays', word) : resolve(workingDirectory, word);
  if (existsSync(folder)) return folder;
  throw new GamedayError(
    'USAGE',
    `--overlay ${word}: expected a chart, a kustomization or manifests${names.length > 0 ? `, or one of ${names.join(', ')}` : ''}`,
  );
}

function overlayNames(home: string): string[] {
  const overlays = join(home, FOLDER, 'overlays');
  return existsSync(overlays) ? readdirSync(overlays) : [];
}
