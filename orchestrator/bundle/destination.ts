/** Makes a folder or an archive appear as a whole, or not at all. */
import { createWriteStream, lstatSync, openAsBlob } from 'node:fs';
import { mkdir, mkdtemp, open, rename, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { orUndefined } from '../../basics/or_undefined.ts';
import { noteWritten, tidyAway } from '../files/housekeeping.ts';
import { GamedayError } from '../model/error.ts';
import { filesIn } from './run_files.ts';

const ARCHIVE = /\.(zip|tar|tar\.gz|tgz)$/i;
const OTHER_FORMAT = /\.(gz|bz2|xz|zst|7z|rar|md|html|json)$/i;

/** @throws USAGE */
export function checkDestination(path: string): void {
  if (orUndefined(() => lstatSync(path)) !== undefined)
    throw new GamedayError('USAGE', `--bundle: ${path} already exists: remove it, or choose another path`);
  if (!ARCHIVE.test(path) && OTHER_FORMAT.test(path))
    throw new GamedayError(
      'USAGE',
      `--bundle ${basename(path)}: expected a folder, or a .zip, .tar.gz, .tgz or .tar file`,
    );
}

/**
 * Lets `fill` write into a temporary folder beside `path`, and then moves or packs that.
 * @throws USAGE, RUN_DISK_FULL, DATA_NOT_WRITABLE
 */
export async function writeWhole<T>(
  path: string,
  signal: AbortSignal,
  fill: (folder: string) => Promise<T>,
): Promise<T> {
  let scratch: string | undefined;
  try {
    await mkdir(dirname(path), { recursive: true });
    scratch = await mkdtemp(join(dirname(path), '.gameday-bundle-'));
    const folder = join(
      scratch,
      basename(path)
        .replace(ARCHIVE, '')
        .replace(/^[.@]*/, '') || 'finding',
    );
    await mkdir(folder);
    const result = await fill(folder);
    const made = ARCHIVE.test(path) ? await pack(folder, join(scratch, basename(path)), signal) : folder;
    signal.throwIfAborted();
    checkDestination(path);
    await rename(made, path);
    noteWritten(path);
    return result;
  } catch (error) {
    signal.throwIfAborted();
    throw explained(error, path);
  } finally {
    if (scratch !== undefined) tidyAway(scratch);
  }
}

async function pack(folder: string, archive: string, signal: AbortSignal): Promise<string> {
  if (/\.zip$/i.test(archive)) {
    await using file = await open(archive, 'wx');
    await zip(folder, new WritableStream({ write: (chunk) => file.writeFile(chunk, { signal }) }));
    return archive;
  }
  const { create } = await import('tar');
  const packed = create({ cwd: dirname(folder), gzip: /gz$/i.test(archive), portable: true }, [basename(folder)]);
  await pipeline(packed, createWriteStream(archive), { signal });
  return archive;
}

async function zip(folder: string, output: WritableStream): Promise<void> {
  const { BlobReader, ZipWriter } = await import('@zip.js/zip.js');
  const writer = new ZipWriter(output, { useWebWorkers: false });
  for (const name of filesIn(folder)) {
    const file = join(folder, name);
    const executable = ((await stat(file)).mode & 0o100) !== 0;
    await writer.add(`${basename(folder)}/${name}`, new BlobReader(await openAsBlob(file)), { executable });
  }
  await writer.close();
}

function explained(error: unknown, path: string): unknown {
  const { code, syscall, message } = error as NodeJS.ErrnoException;
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return new GamedayError(
      'RUN_DISK_FULL',
      `no space left for ${path}: free up space there, or choose a path on another disk`,
    );
  return syscall === undefined ? error : new GamedayError('DATA_NOT_WRITABLE', `could not write ${path}: ${message}`);
}
