/** Lets the runs of one command build their images once. The first run's images stay, and the others give them their own tags. */

import type { SharedBuilds } from '../../context/options.ts';
import { docker } from '../../programs/docker.ts';
import { type CopyPlace, helperImage } from './copy_place.ts';
import { removeCopy } from './removal.ts';

/** @param build builds the images of the copy */
export async function obtainImages(place: CopyPlace, shared: SharedBuilds | undefined, build: () => Promise<void>) {
  const from = shared?.kept?.name;
  if (from === undefined) {
    await build();
    // The first run's folder keeps naming its copy, so `down --all` finds the images if the command is killed.
    if (shared !== undefined) shared.kept = { name: place.name, remove: () => removeCopy(place) };
    return;
  }
  const tags = await docker(['image', 'ls', '--format', '{{.Repository}}', '--filter', `reference=${from}-*`]);
  const built = tags.split('\n').filter((tag) => tag !== '' && !tag.startsWith(helperImage(from, '')));
  for (const tag of built) await docker(['tag', tag, tag.replace(from, place.name)]);
}
