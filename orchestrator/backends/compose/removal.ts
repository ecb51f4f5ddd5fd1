/** Names the copy of a project, and removes all that Docker has made for it. */

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { GamedayError, shellWord } from '../../model/index.ts';
import { docker } from '../../programs/index.ts';

/** This folder stays in the run directory for as long as any object of the copy may exist. */
const FOLDER = 'compose';
const NAME_FILE = 'project.txt';
/** Only a name of this form is ever removed, whatever a run directory says. */
const NAME = /^gameday-[0-9a-f]{12}$/;
/** Docker may still finish a request of a command that was killed, so what is left is listed again. */
const ROUNDS_MAX = 5;

export interface CopyPlace {
  readonly name: string;
  /** The folder for the copy's files. They may hold secrets, and are removed with the copy. */
  readonly folder: string;
}

/** Chooses a new name, and records it before Docker makes anything. */
export function claimCopy(runDirectory: string): CopyPlace {
  const place = { name: `gameday-${randomBytes(6).toString('hex')}`, folder: join(runDirectory, FOLDER) };
  mkdirSync(place.folder, { mode: 0o700 });
  writeFileSync(join(place.folder, NAME_FILE), place.name);
  return place;
}

/** Returns the copy that a run has left behind, if any. */
export function copyLeftBy(runDirectory: string): CopyPlace | undefined {
  const folder = join(runDirectory, FOLDER);
  const file = join(folder, NAME_FILE);
  const name = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return NAME.test(name) ? { name, folder } : undefined;
}

/** The words that restrict a listing of Docker to the copy. */
export function ofCopy(name: string): string[] {
  return ['--filter', `label=com.docker.compose.project=${name}`];
}

/** The label of the containers that Gameday runs next to those of the copy. They are no part of the Compose project. */
export function filterLabel(name: string): string {
  return `gameday.filter=${name}`;
}

type Kind = readonly [listing: readonly string[], removal: string];

/** For each kind of Docker's objects, the words that list those of the copy, and those that remove them. */
function kindsOf(name: string, keepsImages: boolean): Kind[] {
  const kinds: Kind[] = [
    [['ps', '--all', '--quiet', '--filter', `label=${filterLabel(name)}`], 'rm --force'],
    [['ps', '--all', '--quiet', ...ofCopy(name)], 'rm --force --volumes'],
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
    if (left.join('').trim() === '') return keepsImages ? undefined : rmSync(folder, { recursive: true, force: true });
  }
  const hint = 'try again with `gameday down --all`';
  throw new GamedayError('COMPOSE', `could not remove all of the Compose project ${name}: ${complaints}`, { hint });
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
