/** Names the copy of a project and its objects in Docker. */

import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { cacheDirectory } from '../../../tools/places.ts';
import { RUN_FILES } from '../../model/record.ts';

const NAME_FILE = 'project.txt';
/** Only a name of this form is ever removed, whatever a run directory says. */
const NAME = /^gameday-[0-9a-f]{12}$/;

export interface CopyPlace {
  readonly name: string;
  /** The folder for the copy's files. They may hold secrets, and are removed with the copy. */
  readonly folder: string;
}

/** Records the name of the run's copy, which is a new one by default, before Docker makes anything. */
export function claimCopy(runDirectory: string, name = `gameday-${randomBytes(6).toString('hex')}`): CopyPlace {
  const place = { name, folder: join(runDirectory, RUN_FILES.compose) };
  mkdirSync(place.folder, { mode: 0o700 });
  writeFileSync(join(place.folder, NAME_FILE), place.name);
  return place;
}

/** Returns the copy that a run has left behind, if any. */
export function copyLeftBy(runDirectory: string): CopyPlace | undefined {
  const folder = join(runDirectory, RUN_FILES.compose);
  const file = join(folder, NAME_FILE);
  const name = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return NAME.test(name) ? { name, folder } : undefined;
}

export function isCopyName(name: string): boolean {
  return NAME.test(name);
}

/** Returns the place for the copies of bind mounts if the original mounts the run directory, and so would see them there. */
export function placeInCache({ name }: CopyPlace): CopyPlace {
  return { name, folder: join(dirname(cacheDirectory(process.env)), name) };
}

/** The words that restrict a listing of Docker to the copy. */
export function ofCopy(name: string): string[] {
  return ['--filter', `label=com.docker.compose.project=${name}`];
}

/** The label that says where the copy's folder is, on its gateway's network. */
export const FOLDER_LABEL = 'gameday.folder';

/** The words that make a network a part of the copy, by which `down --all` finds it. */
export function labelsOf({ name, folder }: CopyPlace): string[] {
  return [`--label=com.docker.compose.project=${name}`, `--label=${FOLDER_LABEL}=${folder}`];
}

/** The name of the copy's gateway, and of the network on which it reaches the outside. */
export function gatewayName(name: string): string {
  return `${name}-gateway`;
}

/** The label of the containers that filter the packets of the copy's containers. They are no part of the Compose project. */
export function filterLabel(name: string): string {
  return `gameday.filter=${name}`;
}

/** The label of the gateway. It is removed after the containers of the copy. */
export function helperLabel(name: string): string {
  return `gameday.helper=${name}`;
}

/** The image has the prefix of the copy's images, so it is removed with them. */
export function helperImage(name: string, program: string): string {
  return `${name}-gameday-helper-${program}`;
}
