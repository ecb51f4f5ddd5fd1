/** Checks and clones the TSDB of a run, so that judging leaves the original unchanged. */

import { constants } from 'node:fs';
import { copyFile, link, mkdir, mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { GamedayError } from '../../model/error.ts';

/** Names of TSDB blocks are ULIDs. */
const BLOCK = /^[0-9A-HJKMNP-TV-Z]{26}$/;

/**
 * Files that belong to the process that had the store open. Sharing the lock would keep two judges from running at
 * once.
 */
const PROCESS_FILES = new Set(['lock', 'queries.active']);

/** Throws TSDB_MISSING unless the directory holds a write-ahead log with something in it, or a block. */
export async function checkStore(directory: string): Promise<void> {
  const names = await readdir(directory).catch(() => null);
  if (names === null) {
    throw new GamedayError(
      'TSDB_MISSING',
      `there are no stored series at ${directory}: the run was stopped before Prometheus started, or its directory was cleaned; run the scenario again`,
    );
  }
  const segments = names.includes('wal') ? await readdir(join(directory, 'wal')) : [];
  const sizes = await Promise.all(segments.map(async (segment) => (await stat(join(directory, 'wal', segment))).size));
  if (names.some((name) => BLOCK.test(name)) || sizes.some((size) => size > 0)) return;
  throw new GamedayError(
    'TSDB_MISSING',
    `${directory} holds no samples (no block, and an empty write-ahead log): run the scenario again`,
  );
}

/** Makes the folder for a clone, beside the original. */
export async function cloneFolder(directory: string): Promise<{ readonly path: string; remove(): Promise<void> }> {
  const path = await mkdtemp(join(dirname(directory), '.judge-'));
  return { path, remove: () => rm(path, { recursive: true, force: true }) };
}

/**
 * Clones the TSDB. Opening a TSDB writes to it (log segments, repairs, compaction) and the judge
 * adds series, which a second judgement must not see. The large files of a block never change, so they are hard-linked.
 */
export async function cloneStore(directory: string, target: string): Promise<void> {
  try {
    await cloneTree(directory, target, false);
  } catch (cause) {
    throw new GamedayError('TSDB_CORRUPT', `cannot copy the stored series of ${directory}: ${String(cause)}`, {
      cause,
    });
  }
}

async function cloneTree(from: string, to: string, inBlock: boolean): Promise<void> {
  await mkdir(to, { recursive: true });
  for (const entry of await readdir(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (PROCESS_FILES.has(entry.name)) continue;
    if (entry.isDirectory()) await cloneTree(source, target, inBlock || BLOCK.test(entry.name));
    else if (inBlock && isImmutable(source)) await link(source, target).catch(() => copy(source, target));
    else await copy(source, target);
  }
}

function isImmutable(file: string): boolean {
  return /[/\\](?:index|chunks[/\\]\d+)$/.test(file);
}

/** Copies a file, with copy-on-write if the file system supports it. */
async function copy(source: string, target: string): Promise<void> {
  await copyFile(source, target, constants.COPYFILE_FICLONE);
}

/** Matches harmless warnings: about network drives, and about a missing snapshot that only speeds up the start. */
const HARMLESS = /filesystem is not supported|safe to delete|fast startup|chunk snapshot/i;
const DAMAGE = /attempting repair|corrupt|skipping|failed to (?:open|read|load)|loading on-disk chunks failed/i;

/**
 * Throws TSDB_CORRUPT if Prometheus' log shows a repair. Prometheus drops what it cannot read and continues, and a
 * verdict on the remaining data would be worthless.
 */
export async function checkUndamaged(logFile: string, directory: string): Promise<void> {
  const log = await readFile(logFile, 'utf8');
  const line = log
    .split('\n')
    .find((each) => /level=(?:WARN|ERROR)/.test(each) && DAMAGE.test(each) && !HARMLESS.test(each));
  if (line === undefined) return;
  throw new GamedayError(
    'TSDB_CORRUPT',
    `the stored series of ${directory} are damaged, part of the run is lost: ${line.replace(/^.*?msg=/, '')} (run the scenario again)`,
  );
}
