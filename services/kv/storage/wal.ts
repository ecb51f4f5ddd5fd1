import { assert, fail } from '../../../basics/assert.ts';
import { BinaryWriter } from '../../../basics/binary.ts';
import type { HardState, LogIndex } from '../core/raft/types.ts';
import { type Disk, type DiskFile, replaceFile } from './disk.ts';
import { DiskFullError, isDiskFull } from './errors.ts';
import { type LogWrite, RECORD_BYTES_MAX, writeRecord } from './wal_record.ts';
import { type ReplayedLog, replay } from './wal_replay.ts';
import { encodeSegmentHeader, segmentName } from './wal_segment.ts';

export interface WalOptions {
  readonly clusterId: string;
  /** A segment that has reached this size is followed by a new one. */
  readonly segmentBytes: number;
}

/** A segment grows by this much at a time, with zeros. An fdatasync of bytes that the file has already need not write its size and blocks. */
const GROWTH_BYTES = 64 * 1024;

interface Segment {
  readonly sequence: number;
  readonly path: string;
  maxIndex: LogIndex;
}

/** The file position that must be durable before `index` is. */
interface Mark {
  readonly file: DiskFile;
  readonly end: number;
  readonly index: LogIndex;
}

/**
 * The write-ahead log of a node: entries and hard state, in segments.
 *
 * One call of `append` is one record, one write and one fdatasync, and the next one begins only after it: so whatever a crash leaves
 * unfinished is the last record alone, and a bad record with a valid one behind it is damage.
 */
export class WriteAheadLog {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #options: WalOptions;
  /** Oldest first; the last one is written to. */
  readonly #segments: Segment[];
  readonly #writer = new BinaryWriter(64 * 1024);
  /** Null only before the first segment exists. */
  #file: DiskFile | null;
  #recordNext: number;
  #hardState: HardState | null;
  #lastIndex: LogIndex;
  #durableIndex: LogIndex;
  #marks: Mark[] = [];
  /** Whether zeros follow the last record, up to a multiple of `GROWTH_BYTES`. */
  #isGrown = false;
  #writing = false;

  private constructor(disk: Disk, directory: string, options: WalOptions, at: Opened) {
    this.#disk = disk;
    this.#directory = directory;
    this.#options = options;
    this.#segments = at.segments;
    this.#file = at.file;
    this.#recordNext = at.recordNext;
    this.#hardState = at.log.hardState;
    this.#lastIndex = at.log.entries.at(-1)?.index ?? at.log.base ?? 0;
    this.#durableIndex = this.#lastIndex;
  }

  /**
   * Replays the log, and writes its last segment into a new file, without an unfinished last write. Only that segment may hold what is
   * not durable: the last record, if the process ended before its fdatasync returned or because it failed. Another fdatasync of the same
   * file would not help, since a failed one leaves pages that the kernel takes for written.
   * @returns the log and `tornBytes`, the size of the write that was cut off
   * @throws StorageCorruptError DataDirectoryError
   */
  static async open(
    disk: Disk,
    directory: string,
    options: WalOptions,
  ): Promise<{ log: WriteAheadLog; replayed: ReplayedLog; tornBytes: number }> {
    await disk.makeDirectory(directory);
    const found = await replay(disk, directory, options.clusterId);
    if (found.unfinished !== null) {
      await disk.remove(found.unfinished);
      await disk.syncDirectory(directory);
    }
    const segments = found.segments.map(({ sequence, path, maxIndex }) => ({ sequence, path, maxIndex }));
    const last = found.segments.at(-1);
    let file: DiskFile | null = null;
    if (last !== undefined) {
      await replaceFile(disk, directory, segmentName(last.sequence), found.tail);
      file = await disk.open(last.path, 'write');
    }
    const log = new WriteAheadLog(disk, directory, options, {
      segments,
      file,
      recordNext: found.recordNext,
      log: found.log,
    });
    return { log, replayed: found.log, tornBytes: last?.tornBytes ?? 0 };
  }

  /** Bytes in the segment that is written to. */
  get activeBytes(): number {
    return this.#file?.size ?? 0;
  }

  get segmentCount(): number {
    return this.#segments.length;
  }

  /**
   * Greatest index that the disk itself has reported durable: from the sizes that completed fdatasync calls covered, not from what
   * this class believes to have done.
   */
  durableIndex(): LogIndex {
    while (this.#marks.length > 0 && this.#marks[0]!.file.syncedSize >= this.#marks[0]!.end) {
      this.#durableIndex = this.#marks.shift()!.index;
    }
    return this.#durableIndex;
  }

  /**
   * Makes all of `writes` durable, atomically, as one record.
   * @throws DiskFullError nothing was written and the same call may be made again; any other error leaves the log unusable
   */
  async append(writes: readonly LogWrite[]): Promise<void> {
    assert(!this.#writing, 'append: the previous write has not finished');
    this.#writing = true;
    try {
      if (this.#file === null || this.#file.size >= this.#options.segmentBytes) await this.#rotate();
      this.#writer.clear();
      writeRecord(this.#writer, this.#recordNext, writes);
      if (this.#writer.length > RECORD_BYTES_MAX) fail(`append: ${this.#writer.length} bytes in one record`);
      await this.#write(this.#file!, this.#writer.view());
      this.#mark(this.#file!, writes);
      await this.#file!.datasync();
      this.#recordNext += 1;
      for (const { hardState } of writes) this.#hardState = hardState ?? this.#hardState;
    } finally {
      this.#writing = false;
    }
  }

  /** Removes segments that hold only entries up to `index`; the caller has a durable snapshot of the state at or after it. */
  async compact(index: LogIndex): Promise<void> {
    while (this.#segments.length > 1 && this.#segments[0]!.maxIndex <= index) {
      await this.#disk.remove(this.#segments[0]!.path);
      // One at a time: were two removals reordered by a crash, a gap would be left that looks like damage.
      await this.#disk.syncDirectory(this.#directory);
      this.#segments.shift();
    }
  }

  async close(): Promise<void> {
    await this.#file?.close();
    this.#file = null;
  }

  async #write(file: DiskFile, data: Uint8Array): Promise<void> {
    const end = file.size;
    try {
      await file.append(data, this.#zerosAfter(end, end + data.length));
    } catch (error) {
      // Remove the partial write before anything else is appended after it.
      this.#isGrown = false;
      await file.truncate(end);
      throw isDiskFull(error) ? new DiskFullError(file.path, error) : error;
    }
  }

  /** How many zeros follow a record. They end at the size of a full segment, so only the last segment has any. */
  #zerosAfter(start: number, end: number): number {
    const grown = Math.ceil(end / GROWTH_BYTES) * GROWTH_BYTES;
    const hasRoom = this.#isGrown && grown - GROWTH_BYTES < start;
    this.#isGrown = true;
    return hasRoom ? 0 : Math.max(0, Math.min(grown, this.#options.segmentBytes) - end);
  }

  /** Remembers up to where the file must be durable for these entries, and that a replaced suffix is not durable any more. */
  #mark(file: DiskFile, writes: readonly LogWrite[]): void {
    this.durableIndex();
    for (const { entries, reset } of writes) {
      if (reset !== undefined) this.#lastIndex = reset.index;
      if (entries.length === 0) continue;
      this.#durableIndex = Math.min(this.#durableIndex, entries[0]!.index - 1);
      this.#lastIndex = entries.at(-1)!.index;
      const active = this.#segments.at(-1)!;
      active.maxIndex = Math.max(active.maxIndex, this.#lastIndex);
    }
    this.#marks.push({ file, end: file.size, index: this.#lastIndex });
  }

  /** Starts a new segment. It opens with the hard state, so that all segments before it can be removed. */
  async #rotate(): Promise<void> {
    const sequence = (this.#segments.at(-1)?.sequence ?? 0) + 1;
    const path = `${this.#directory}/${segmentName(sequence)}`;
    const hardState = this.#hardState ?? { term: 0, vote: null, commit: 0 };
    const record = new BinaryWriter();
    writeRecord(record, this.#recordNext, [{ hardState, entries: [] }]);
    const header = encodeSegmentHeader({ clusterId: this.#options.clusterId, sequence, recordFirst: this.#recordNext });
    const file = await this.#create(path, Buffer.concat([header, record.view()]));
    await this.#file?.close();
    this.#file = file;
    this.#isGrown = false;
    this.#recordNext += 1;
    this.#segments.push({ sequence, path, maxIndex: 0 });
  }

  async #create(path: string, data: Uint8Array): Promise<DiskFile> {
    let file: DiskFile | null = null;
    try {
      file = await this.#disk.open(path, 'create');
      await file.append(data);
    } catch (error) {
      await file?.close();
      await this.#disk.remove(path);
      throw isDiskFull(error) ? new DiskFullError(path, error) : error;
    }
    await file.datasync();
    await this.#disk.syncDirectory(this.#directory);
    return file;
  }
}

interface Opened {
  readonly segments: Segment[];
  readonly file: DiskFile | null;
  readonly recordNext: number;
  readonly log: ReplayedLog;
}
