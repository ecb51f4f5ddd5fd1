import type { Disk } from '../storage/disk.ts';

/**
 * With less than this free the node refuses writes. It is enough for Raft's own records, for a snapshot of usual size, and for the last
 * segment of the log, which a start writes again.
 */
export const DISK_RESERVE_BYTES = 32 * 1024 * 1024;

/** Watches the space that is left, so that writes are refused while the log itself can still be written. */
export class DiskSpace {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #reserveBytes: number;
  #freeBytes: number | null = null;
  #low = false;
  #looking = false;
  /** A write to the log has found no space and is waiting for it. */
  stuck = false;

  constructor(disk: Disk, directory: string, reserveBytes: number) {
    this.#disk = disk;
    this.#directory = directory;
    this.#reserveBytes = reserveBytes;
  }

  /** Null before the first look. */
  get freeBytes(): number | null {
    return this.#freeBytes;
  }

  /** This node takes no writes. */
  get full(): boolean {
    return this.stuck || this.#low;
  }

  /** Asks the file system; the answer shows later. */
  look(): void {
    if (this.#looking) return;
    this.#looking = true;
    this.#disk
      .freeBytes(this.#directory)
      .then((free) => {
        this.#freeBytes = free;
        // A quarter more before writes are taken again, so that the answer does not flap.
        this.#low = free < this.#reserveBytes * (this.#low ? 1.25 : 1);
      })
      .catch(() => {})
      .finally(() => {
        this.#looking = false;
      });
  }
}
