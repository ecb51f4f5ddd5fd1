/**
 * Guards every operation that harms a file system. A shutdown, freeze, fill or unmount hits whichever file system holds a path,
 * and that is the machine's own if a mount is missing. So these operations take no path, only a descriptor that was checked here.
 */
import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import { GamedayError } from '../../model/error.ts';
import { backingFile, deviceNumbers, isBackedBy, LOOP_MAJOR } from './loop_device.ts';

declare const checked: unique symbol;
/** An open folder on the loop device of one of the run's images. Only `onOwnDisk` makes one, and it is valid until the action ends. */
export type OwnDescriptor = number & { readonly [checked]: true };

/**
 * Opens the folder, checks that it lies on a loop device of the image, and gives that same descriptor to the action.
 * @param image an absolute path without symbolic links
 * @throws DISK_FOREIGN before the action is called
 */
export async function onOwnDisk<T>(
  folder: string,
  image: string,
  action: (descriptor: OwnDescriptor) => Promise<T>,
): Promise<T> {
  const refusal = (reason: string) =>
    new GamedayError('DISK_FOREIGN', `${folder} is not on the disk ${image}, so it was left alone: ${reason}`);
  const handle = await open(folder, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW).catch(
    (error: NodeJS.ErrnoException) => {
      throw refusal(`it cannot be opened as a folder (${error.code})`);
    },
  );
  try {
    const { major, minor } = deviceNumbers((await handle.stat({ bigint: true })).dev);
    if (major !== LOOP_MAJOR) throw refusal(`its device ${major}:${minor} is not a loop device`);
    const device = `/sys/dev/block/${major}:${minor}`;
    if (!(await isBackedBy(device, image))) throw refusal(`its loop device holds ${backingFile(device)}`);
    return await action(handle.fd as OwnDescriptor);
  } finally {
    await handle.close();
  }
}
