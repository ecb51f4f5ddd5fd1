/** Handles the disks of all nodes of a run together. */
import { counted } from '../../../basics/counted.ts';
import { forAll } from '../../../basics/for_all.ts';
import { GamedayError } from '../../model/error.ts';
import { whyNoOwnDisks } from './availability.ts';
import type { Disk } from './disk.ts';
import { DiskImage } from './image.ts';

const GIBIBYTES = { default: 4, min: 0.0625, max: 1024 };

/** Returns the size of each disk. An image takes only the space that was written. */
export function diskBytes(environment: NodeJS.ProcessEnv): number {
  const given = environment.GAMEDAY_DISK_GIB;
  const gibibytes = given ? Number(given) : GIBIBYTES.default;
  if (gibibytes >= GIBIBYTES.min && gibibytes <= GIBIBYTES.max) return Math.round(gibibytes * 1024) * 2 ** 20;
  throw new GamedayError(
    'USAGE',
    `GAMEDAY_DISK_GIB is "${given}": expected a number from ${GIBIBYTES.min} to ${GIBIBYTES.max}`,
  );
}

/** Does something to the disk of each node that has one. See `forAll`. */
export async function forEachDisk(
  nodes: readonly { readonly disk?: Disk | undefined }[],
  action: (disk: Disk) => Promise<void>,
): Promise<void> {
  await forAll(
    nodes.flatMap(({ disk }) => disk ?? []),
    action,
  );
}

/**
 * Thaws the disks that a killed run has left in its folder of nodes. This comes before its processes are ended, since one that writes
 * to a frozen disk survives SIGKILL.
 */
export async function thawLeftDisks(folder: string): Promise<void> {
  await forAll(leftImages(folder), (image) => image.thaw());
}

/** Removes the disks that a killed run has left, and keeps their files. Resolves with a sentence, if there were any. */
export async function removeLeftDisks(folder: string): Promise<string | undefined> {
  const images = leftImages(folder);
  await forAll(images, (image) => image.dissolve());
  return images.length === 0 ? undefined : `removed ${counted(images.length, 'disk')}; the data are in ${folder}`;
}

function leftImages(folder: string): DiskImage[] {
  const images = DiskImage.in(folder);
  const obstacle = images.length === 0 ? undefined : whyNoOwnDisks();
  if (obstacle !== undefined) throw new GamedayError('DISK', `removing its disks ${obstacle}`);
  return images;
}
