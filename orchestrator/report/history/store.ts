/** The folder `history/` of a data directory. Each record is a file of its own, so that caches merge and no two commands write the same file. */
import { lstatSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { jsonOrUndefined, orUndefined } from '../../../basics/or_undefined.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { HISTORY_FOLDER, makeFolder } from '../../files/data_directory.ts';
import { tidy, tidyAway } from '../../files/housekeeping.ts';
import { replaceFile } from '../../files/replace_file.ts';
import { type HistoryEntry, isEntry } from './entry.ts';

/** The folders of a data directory that have reports. */
export const ROOMS = ['runs', 'gates', 'searches'] as const;
export type Room = (typeof ROOMS)[number];

/** Beyond this number the oldest records are deleted. */
export const ENTRIES_MAX = 10_000;
/** A larger file is not read. */
const BYTES_MAX = 2 ** 20;
const FILE_NAME = /^\d{8}T\d{6}Z-.*\.json$/;

/** @param folder that of a run or a gate: `<data directory>/runs/<id>` */
export function entryFileOf(folder: string): string {
  return join(dirname(dirname(folder)), HISTORY_FOLDER, `${basename(folder)}.json`);
}

/** Returns the paths of the records in a data directory, the oldest first. */
export function entryFiles(base: string): string[] {
  const folder = join(base, HISTORY_FOLDER);
  const names = (orUndefined(() => readdirSync(folder)) ?? []).filter((name) => FILE_NAME.test(name));
  return names.sort().map((name) => `${folder}/${name}`);
}

/** Returns `newer` for the file of a later release, and undefined for one that is missing or damaged. */
export function readEntry(file: string): HistoryEntry | 'newer' | undefined {
  const stats = orUndefined(() => lstatSync(file));
  const stored = stats?.isFile() && stats.size <= BYTES_MAX ? jsonOrUndefined<{ version: number }>(file) : undefined;
  // The name of the file is that of the folder, by which links and commands find the run.
  if (isEntry(stored)) return { ...stored, id: basename(file, '.json') };
  return typeof stored?.version === 'number' && stored.version > 1 ? 'newer' : undefined;
}

/** A record that is made again without the run's series knows no members, so it keeps those of the earlier one. */
export function withKnownMembers(entry: HistoryEntry, before: ReturnType<typeof readEntry>): HistoryEntry {
  if (entry.members.length > 0 || typeof before !== 'object') return entry;
  return { ...entry, members: before.members, memoryBytes: before.memoryBytes, othersShare: before.othersShare };
}

/** Masks and writes the record of the run or gate in this folder. A failure is only a warning, and returns false. */
export function keepEntry(folder: string, make: () => HistoryEntry | undefined): boolean {
  const file = entryFileOf(folder);
  return tidy(`write ${file}`, () => {
    const [entry, before] = [make(), readEntry(file)];
    if (entry === undefined || before === 'newer') return;
    makeFolder(dirname(file));
    replaceFile(file, `${JSON.stringify(mask(withKnownMembers(entry, before)))}\n`);
    tidyAway(...entryFiles(dirname(dirname(file))).slice(0, -ENTRIES_MAX));
  });
}
