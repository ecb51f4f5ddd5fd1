/** Removes the copy of a project: all that Docker has made for it, and its files. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { tidyAway } from '../../files/housekeeping.ts';
import { GamedayError } from '../../model/error.ts';
import { shellWord } from '../../model/shell_word.ts';
import { docker } from '../../programs/docker.ts';
import { type CopyPlace, filterLabel, helperLabel, ofCopy, placeInCache } from './copy_place.ts';
import { removeCopies } from './mounts/foreign_files.ts';
import { copiesIn } from './mounts/own_mounts.ts';

/** Docker may still finish a request of a command that was killed, so what is left is listed again. */
const ROUNDS_MAX = 5;
/** A filter that has ended is removed by Docker itself, and `docker rm` does not wait for that. */
const FILTER_REMOVAL_MS = 500;

type Kind = readonly [listing: readonly string[], removal: string];

/** For each kind of Docker's objects, the words that list those of the copy, and those that remove them. */
function kindsOf(name: string, keepsImages: boolean): Kind[] {
  const kinds: Kind[] = [
    [['ps', '--all', '--quiet', '--filter', `label=${filterLabel(name)}`], 'rm --force'],
    [['ps', '--all', '--quiet', ...ofCopy(name)], 'rm --force --volumes'],
    [['ps', '--all', '--quiet', '--filter', `label=${helperLabel(name)}`], 'rm --force'],
    [['network', 'ls', '--quiet', ...ofCopy(name)], 'network rm'],
    [['volume', 'ls', '--quiet', ...ofCopy(name)], 'volume rm'],
    [['image', 'ls', '--format', '{{.Repository}}:{{.Tag}}', '--filter', `reference=${name}-*`], 'rmi'],
  ];
  return kinds.filter(([, removal]) => !(keepsImages && removal === 'rmi'));
}

/**
 * Removes containers, networks, volumes and built images. If that fails, or the images are kept, the folder stays for
 * `down --all`.
 * @throws COMPOSE
 */
export async function removeCopy({ name, folder }: CopyPlace, { keepsImages = false } = {}): Promise<void> {
  const kinds = kindsOf(name, keepsImages);
  let complaints = '';
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    complaints = await removeDetached(kinds);
    const left = await Promise.all(kinds.map(([listing]) => docker(listing)));
    if (left.join('').trim() === '') return removeFiles({ name, folder }, keepsImages);
  }
  const hint = 'try again with `gameday down --all`';
  throw new GamedayError('COMPOSE', `could not remove all of the Compose project ${name}: ${complaints}`, { hint });
}

/** Removes only the filters, which belong to one run. Returns whether they are gone. */
export async function removeFilters(name: string): Promise<boolean> {
  const kind = kindsOf(name, true)[0]!;
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    await removeDetached([kind]).catch(() => undefined);
    if ((await docker(kind[0]).catch(() => 'unknown')).trim() === '') return true;
    await delay(FILTER_REMOVAL_MS);
  }
  return false;
}

/** Files that remain must not cost the verdict: `tidyAway` warns of them, and the folder stays for `down --all`. */
async function removeFiles(place: CopyPlace, keepsFolder: boolean): Promise<void> {
  const inCache = placeInCache(place);
  for (const each of [place, inCache]) await removeCopies(each).catch(() => undefined);
  const copies = [copiesIn(place.folder), inCache.folder].filter((path) => existsSync(path));
  if (tidyAway(...copies) === copies.length && !keepsFolder) tidyAway(place.folder);
}

/**
 * Removes everything from a shell of its own. The shell outlives an interrupted run if Docker needs more than a few seconds.
 * @returns what Docker wrote to stderr
 */
async function removeDetached(kinds: readonly Kind[]): Promise<string> {
  const steps = kinds.map(
    ([listing, removal]) =>
      `found=$(docker ${listing.map(shellWord).join(' ')}); [ -z "$found" ] || docker ${removal} $found`,
  );
  const shell = spawn('/bin/sh', ['-c', steps.join('\n')], {
    env: process.env,
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const [complaints] = await Promise.all([text(shell.stderr), once(shell, 'close')]);
  return complaints.trim();
}
