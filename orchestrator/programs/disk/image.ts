/** The image of a node's disk: a sparse file with ext4 beside the data directory, on which it is mounted through a loop device. */
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, mkdirSync, readdirSync, realpathSync } from 'node:fs';
import { open, rename, rm, rmdir } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readFrom } from '../../files/growing_file.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { type OwnDescriptor, onOwnDisk } from './guard.ts';
import { loopDeviceOf } from './loop_device.ts';
import { BLOCK_BYTES, copyOut, pathOf, shutDown, thaw, unmount } from './operations.ts';
import { runProgram } from './system_programs.ts';

export const IMAGE_ENDING = '.ext4';
const MODE = 0o600;
/**
 * The flags of `mkfs.ext4`. No blocks are reserved for root, so a full disk is full for every user. Nothing is zeroed, so the
 * image stays sparse.
 */
const FORMAT = ['-q', '-F', '-m0', `-b${BLOCK_BYTES}`, '-E', 'lazy_itable_init=1,lazy_journal_init=1,nodiscard'];
const MOUNT_OPTIONS = 'nosuid,nodev,noinit_itable';
/** The place of the label in an image of ext4. */
const LABEL = { position: 1144, length: 16 };
const DETACHED_MS_MAX = 5000;
const POLL_MS = 5;

export class DiskImage {
  /** The node's data directory. */
  readonly folder: string;
  readonly file: string;

  /** The folder's parent must exist. */
  constructor(folder: string) {
    this.folder = join(realpathSync(dirname(folder)), basename(folder));
    this.file = this.folder + IMAGE_ENDING;
  }

  /** Returns the images that root has made in this folder. One that came with a download or a clone is never mounted. */
  static in(parent: string): DiskImage[] {
    if (!lstatSync(parent, { throwIfNoEntry: false })?.isDirectory()) return [];
    const isMadeHere = (name: string) => {
      const file = join(parent, name);
      const stats = lstatSync(file);
      const isOfRoot = stats.isFile() && stats.uid === 0 && (stats.mode & 0o777) === MODE;
      // Only root can read the label. Other users skip that check, since they cannot mount the image anyway.
      const label = () => readFrom(file, LABEL.position, LABEL.length).toString();
      return isOfRoot && (process.geteuid?.() !== 0 || label() === labelFor(file));
    };
    return readdirSync(parent)
      .filter((name) => name.endsWith(IMAGE_ENDING) && isMadeHere(name))
      .map((name) => new DiskImage(join(parent, basename(name, IMAGE_ENDING))));
  }

  get exists(): boolean {
    return existsSync(this.file);
  }

  /** Runs the action if this image is mounted on the folder. See `onOwnDisk`. */
  guarded<T>(action: (disk: OwnDescriptor) => Promise<T>): Promise<T> {
    return onOwnDisk(this.folder, this.file, action);
  }

  /** Makes an empty file system, and mounts it. Leaves no image if that fails. */
  async create(bytes: number): Promise<void> {
    const file = await open(this.file, 'wx', MODE);
    try {
      await file.truncate(bytes).finally(() => file.close());
      await runProgram('mkfs.ext4', [...FORMAT, '-L', labelFor(this.file), this.file]);
      await this.#mount();
    } catch (error) {
      await rm(this.file);
      throw error;
    }
    // Programs such as `initdb` refuse a folder that is not empty.
    await this.guarded((disk) => rmdir(join(pathOf(disk), 'lost+found')));
  }

  /** Closes the file system, which drops all that it has in memory, and opens it again from the image. */
  async remount(): Promise<void> {
    if (await this.#isMounted()) await this.guarded(unmount);
    await this.#untilDetached();
    await this.#mount();
  }

  /** Thaws the disk of a killed run, whose mount may be in another namespace, or gone. Resolves with whether it was frozen. */
  async thaw(): Promise<boolean> {
    if (await this.#isMounted()) return this.guarded(thaw);
    if ((await loopDeviceOf(this.file)) === undefined) return false;
    await this.#mount();
    return this.guarded((disk) => thaw(disk).finally(() => unmount(disk)));
  }

  /** Turns the disk into a plain folder with the same files. The image is deleted last, so that this can be repeated after a crash. */
  async dissolve(): Promise<void> {
    const isUnpacked = !(await this.#isMounted()) && existsSync(this.folder) && readdirSync(this.folder).length > 0;
    if (!isUnpacked) {
      const copy = `${this.folder}.copy`;
      await this.remount();
      await this.guarded(async (disk) => {
        try {
          await rm(copy, { recursive: true, force: true });
          await copyOut(disk, copy);
        } finally {
          await unmount(disk);
        }
      });
      await this.#untilDetached();
      await rename(copy, this.folder);
    }
    await rm(this.file);
  }

  /** Removes the disk with its files, without the time that writing and copying them would take. */
  async discard(): Promise<void> {
    if (await this.#isMounted()) await this.guarded((disk) => shutDown(disk).finally(() => unmount(disk)));
    await this.#untilDetached();
    await rm(this.file);
  }

  #isMounted(): Promise<boolean> {
    return this.guarded(async () => true).catch((error: unknown) =>
      hasCode(error, 'DISK_FOREIGN') ? false : Promise.reject(error),
    );
  }

  /** `mount` uses the loop device that the image has, or else attaches one that detaches itself after the last unmount. */
  async #mount(): Promise<void> {
    mkdirSync(this.folder, { recursive: true });
    if (!lstatSync(this.folder).isDirectory() || readdirSync(this.folder).length > 0)
      throw new GamedayError('DISK', `${this.folder} is not an empty folder, so no disk is mounted on it`);
    await runProgram('mount', ['-t', 'ext4', '-o', `loop,${MOUNT_OPTIONS}`, this.file, this.folder]);
  }

  async #untilDetached(): Promise<void> {
    const deadline = performance.now() + DETACHED_MS_MAX;
    for (let device = await loopDeviceOf(this.file); device !== undefined; device = await loopDeviceOf(this.file)) {
      if (performance.now() > deadline) {
        throw new GamedayError('DISK', `the disk of ${this.folder} (${device}) is still in use`, {
          hint: 'stop the process that has a file open there, and run `gameday down --all` as root',
        });
      }
      await delay(POLL_MS);
    }
  }
}

/**
 * Returns a label that ties an image to its file. A copy from an archive can have the same owner and mode, but not the same inode
 * and creation time.
 */
function labelFor(file: string): string {
  const { ino, birthtimeNs } = lstatSync(file, { bigint: true });
  return createHash('sha256').update(`${ino} ${birthtimeNs}`).digest('hex').slice(0, LABEL.length);
}
