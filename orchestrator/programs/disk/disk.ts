/** A node's own disk during a run, and the faults that it can have, one at a time. */
import { type Dirent, lstatSync, mkdirSync, readdirSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { messageOf } from '../../../basics/message_of.ts';
import { GamedayError } from '../../model/error.ts';
import type { DiskFault } from '../../model/overlap.ts';
import { DiskImage } from './image.ts';
import { Filler, freeze, pathOf, shutDown, syncAll } from './operations.ts';

/** A file that is written just before the power fails and never synced. Its loss proves the fault. */
const WITNESS = '.gameday-unsynced';
/** How often a full disk is filled again, since the node may delete files. */
const REFILL_MS = 100;
const FILL_ROUNDS_MAX = 10;

export interface PowerLoss {
  readonly isWitnessLost: boolean;
  readonly files: readonly FileLoss[];
}

export interface FileState {
  readonly bytes: number;
  readonly changedAt: number;
}

/** The state of each file, by its path relative to the folder. */
type FileList = ReadonlyMap<string, FileState>;

export class Disk {
  readonly #image: DiskImage;
  readonly #bytes: number;
  #synced: FileList = new Map();
  #fault: DiskFault | undefined;
  #endStall: (() => Promise<void>) | undefined;
  #thawed: Promise<unknown> = Promise.resolve();

  /** @param folder the node's data directory */
  constructor(folder: string, bytes: number) {
    mkdirSync(dirname(folder), { recursive: true });
    this.#image = new DiskImage(folder);
    this.#bytes = bytes;
  }

  get fault(): DiskFault | undefined {
    return this.#fault;
  }

  /**
   * Mounts an empty disk, or checks that its own is mounted, and waits while that is stalled. Call it before writing to the folder:
   * a synchronous write to a stalled disk would block the thread that has to end the stall.
   */
  async prepare(): Promise<void> {
    await this.#thawed;
    if (this.#image.exists) return this.#image.guarded(async () => undefined);
    await this.#image.create(this.#bytes).catch((cause: unknown) => {
      throw new GamedayError('DISK', `could not create a disk for ${this.#image.folder}: ${messageOf(cause)}`, {
        hint: '`gameday doctor` says what disk faults need',
        cause,
      });
    });
  }

  /** Makes all that was written so far durable. */
  sync(): Promise<void> {
    return this.#image.guarded(async (disk) => {
      await syncAll(disk);
      this.#synced = listFiles(pathOf(disk));
    });
  }

  /** Whether a file was written since `sync`. */
  wasWritten(): Promise<boolean> {
    return this.#image.guarded(async (disk) => hasNewWrites(this.#synced, listFiles(pathOf(disk))));
  }

  /**
   * Drops all data that has not been synced. The node's processes must be stopped first, or they would see errors that no power
   * failure causes. Returns the function that brings the disk back once those processes are gone.
   */
  async cutPower(): Promise<() => Promise<PowerLoss>> {
    const before = await this.#begin('without power', () =>
      this.#image.guarded(async (disk) => {
        const files = listFiles(pathOf(disk));
        const witness = join(pathOf(disk), WITNESS);
        await writeFile(witness, 'not synced', { flag: 'wx' });
        await shutDown(disk).catch(async (error: unknown) => {
          await rm(witness, { force: true });
          throw error;
        });
        return files;
      }),
    );
    return async () => {
      await this.#image.remount();
      this.#fault = undefined;
      return this.#image.guarded(async (disk) => {
        const after = listFiles(pathOf(disk));
        await rm(join(pathOf(disk), WITNESS), { force: true });
        return { isWitnessLost: !after.get(WITNESS)?.bytes, files: lossesBetween(before, after) };
      });
    };
  }

  /**
   * Blocks every write. Resolves with the function that ends the stall; `endStall` may end it earlier.
   * @param beforeThaw called while the writes still wait
   */
  async stall(beforeThaw?: () => void): Promise<() => Promise<void>> {
    let onThawed = () => {};
    const thaw = await this.#begin('stalled', () => {
      this.#thawed = new Promise<void>((resolve) => {
        onThawed = resolve;
      });
      return this.#image.guarded(freeze);
    }).catch((error: unknown) => {
      onThawed();
      throw error;
    });
    const end = async () => {
      try {
        beforeThaw?.();
      } finally {
        await this.#thaw(thaw).finally(onThawed);
      }
    };
    let ended: Promise<void> | undefined;
    this.#endStall = () => (ended ??= end());
    return this.#endStall;
  }

  /**
   * Ends the stall, if there is one, because a process that waits for the disk ignores signals. It never rejects: the function
   * from `stall` reports a failure.
   */
  async endStall(): Promise<void> {
    await this.#endStall?.().catch(() => undefined);
  }

  async #thaw(byHolder: () => Promise<unknown>): Promise<void> {
    try {
      await byHolder();
    } catch (error) {
      // The process that held the freeze may have been killed while the disk was frozen.
      if (!(await this.#image.thaw())) throw new Error(`something else ended the stall: ${messageOf(error)}`);
    } finally {
      this.#fault = undefined;
    }
  }

  /**
   * Allocates all free space, and any that becomes free later. Once a write has been refused, it resolves with the function that
   * frees the space.
   */
  async fill(): Promise<() => Promise<void>> {
    const filler = await this.#begin('full', () => this.#image.guarded(Filler.open));
    let refilled = Promise.resolve();
    let timer: NodeJS.Timeout | undefined;
    const free = async () => {
      clearInterval(timer);
      try {
        await refilled;
      } finally {
        await filler.close();
        this.#fault = undefined;
      }
    };
    await fillUp(filler).catch(async (error: unknown) => {
      await free();
      throw error;
    });
    timer = setInterval(() => {
      refilled = refilled.then(() => filler.grow());
      // `free` reports the failure.
      refilled.catch(() => undefined);
    }, REFILL_MS).unref();
    return free;
  }

  /** Leaves the files in a plain folder, and removes mount, loop device and image. The node's processes must be gone. */
  async remove(): Promise<void> {
    await this.#thawed;
    if (this.#image.exists) await this.#image.dissolve();
  }

  /** Like `remove`, but deletes the files too. */
  async discard(): Promise<void> {
    await this.#thawed;
    if (this.#image.exists) await this.#image.discard();
  }

  async #begin<T>(fault: DiskFault, inject: () => Promise<T>): Promise<T> {
    if (this.#fault !== undefined)
      throw new Error(
        `the disk is already ${this.#fault}, and can have only one fault at a time: move the faults apart`,
      );
    this.#fault = fault;
    try {
      return await inject();
    } catch (error) {
      this.#fault = undefined;
      throw error;
    }
  }
}

/** Fills the disk. This takes several rounds if the node frees space meanwhile. */
async function fillUp(filler: Filler): Promise<void> {
  for (let round = 0; round < FILL_ROUNDS_MAX; round += 1) {
    await filler.grow();
    if (await filler.isFull()) return;
  }
  throw new Error('the disk still accepts writes after it was filled');
}

/** Follows no symbolic link, and skips what a running node deletes meanwhile. */
function listFiles(folder: string): FileList {
  const files = new Map<string, FileState>();
  const folders = [''];
  for (const parent of folders) {
    for (const entry of readEntries(join(folder, parent))) {
      const path = join(parent, entry.name);
      if (entry.isDirectory()) folders.push(path);
      const stats = entry.isFile() ? lstatSync(join(folder, path), { throwIfNoEntry: false }) : undefined;
      if (stats !== undefined) files.set(path, { bytes: stats.size, changedAt: stats.mtimeMs });
    }
  }
  return files;
}

function readEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}

function hasNewWrites(before: FileList, now: FileList): boolean {
  return [...now].some(([path, { bytes, changedAt }]) => {
    const earlier = before.get(path);
    return earlier?.bytes !== bytes || earlier.changedAt !== changedAt;
  });
}

export interface FileLoss {
  readonly path: string;
  readonly bytes: number;
}

/** Returns the files that are shorter or gone. Lost overwrites do not show in a file's size. */
function lossesBetween(before: FileList, after: FileList): FileLoss[] {
  return [...before]
    .map(([path, { bytes }]) => ({ path, bytes: bytes - (after.get(path)?.bytes ?? 0) }))
    .filter(({ path, bytes }) => bytes > 0 || !after.has(path));
}
