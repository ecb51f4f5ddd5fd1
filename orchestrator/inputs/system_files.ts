/**
 * The files of a system that its reports need: dashboards, runbooks and published figures. A run of a user's system keeps
 * copies, so that it can be opened and reported where the system is not, as after a download from CI.
 */
import { copyFileSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { DATA_FOLDER, isRendered } from '../files/data_directory.ts';
import type { RunRecord } from '../model/record.ts';
import { RUNBOOKS } from '../model/runbook_text.ts';

/** The folder of the copies in the run directory. */
export const OWN_FILES_FOLDER = 'system';

type Origin = Pick<RunRecord, 'home' | 'files' | 'manifestFile'>;

export interface RunLocation {
  /** The absolute path of the run directory. */
  readonly path: string;
  /** Set if the run lies in none of the known data directories, as a download does. */
  readonly isOutside?: true;
}

/** All paths are absolute. */
export interface OwnFiles {
  /** The dashboard files that exist. */
  readonly dashboards: readonly string[];
  /** A folder, which may not exist. */
  readonly runbooks: string;
  readonly reference: string | undefined;
}

/** Returns the files in the system's home if the run was made there, otherwise the run's copies. */
export function ownFilesOf(root: string, record: Origin, directory: RunLocation): OwnFiles {
  const files = chosenFiles(root, record, directory);
  return { ...files, dashboards: files.dashboards.filter((file) => existsSync(file)) };
}

function chosenFiles(root: string, record: Origin, directory: RunLocation): OwnFiles {
  const { manifestFile, home } = record;
  if (isDownloaded(record, directory))
    return manifestFile === undefined ? originalsBelow(record, root) : copiedFiles(record, directory.path);
  if (manifestFile !== undefined && !existsSync(manifestFile)) return copiedFiles(record, directory.path);
  const originals = originalFiles(record, home && existsSync(home) ? home : root);
  const { dashboards: copies } = copiedFiles(record, directory.path);
  // The dashboards of a chart are files only after a command has rendered it, which in a new checkout none has.
  return {
    ...originals,
    dashboards: originals.dashboards.map((file, place) => (isRendered(file) ? copies[place]! : file)),
  };
}

/**
 * Returns whether the run may come from someone else. Paths in its record are then not trusted to name files of this
 * machine.
 */
export function isDownloaded({ home }: Origin, { path, isOutside }: RunLocation): boolean {
  return isOutside === true && (home === undefined || dirname(path) !== join(home, DATA_FOLDER, 'runs'));
}

/** Returns the files of one of Gameday's own systems, without those outside Gameday's folder. */
function originalsBelow(record: Origin, root: string): OwnFiles {
  const { dashboards, runbooks, reference } = originalFiles(record, root);
  return {
    dashboards: dashboards.filter((file) => isBelow(root, file)),
    runbooks: isBelow(root, runbooks) ? runbooks : join(root, RUNBOOKS),
    reference: reference && isBelow(root, reference) ? reference : undefined,
  };
}

/** Returns whether a path lies in the folder. It does not follow links. */
export function isBelow(folder: string, path: string): boolean {
  return relative(folder, path).split(sep)[0] !== '..';
}

/** Returns the files in the system's home. */
function originalFiles({ files }: Origin, home: string): OwnFiles {
  return {
    dashboards: (files.dashboards ?? []).map((file) => join(home, file)),
    runbooks: join(home, files.runbooks ?? RUNBOOKS),
    reference: files.reference && join(home, files.reference),
  };
}

function copiedFiles({ files }: Origin, runDirectory: string): OwnFiles {
  const folder = join(runDirectory, OWN_FILES_FOLDER);
  return {
    // Two dashboards may have one name in different folders.
    dashboards: (files.dashboards ?? []).map((file, place) => join(folder, 'dashboards', `${place}-${basename(file)}`)),
    runbooks: join(folder, 'runbooks'),
    reference: files.reference && join(folder, basename(files.reference)),
  };
}

/** Copies the files of a user's system into the run directory. Gameday's own systems come with every installation. */
export function keepOwnFiles(record: Origin, runDirectory: string): void {
  if (record.manifestFile === undefined || record.home === undefined) return;
  const from = originalFiles(record, record.home);
  const to = copiedFiles(record, runDirectory);
  for (const [place, file] of from.dashboards.entries()) copy(file, to.dashboards[place]!);
  if (from.reference !== undefined) copy(from.reference, to.reference!);
  const names = existsSync(from.runbooks) ? readdirSync(from.runbooks) : [];
  for (const name of names.filter((each) => each.endsWith('.md')))
    copy(join(from.runbooks, name), join(to.runbooks, name));
}

function copy(from: string, to: string): void {
  try {
    mkdirSync(dirname(to), { recursive: true });
    copyFileSync(from, to);
  } catch {
    // The report leaves out a file that it cannot read, and `gameday check` names it.
  }
}

/**
 * Returns the system's home on this machine. For a run from elsewhere it is found by the end of the manifest's path:
 * `/home/runner/work/shop/gameday/system.ts` is `gameday/system.ts` in the working directory.
 */
export function homeHere(root: string, { home, manifestFile }: Origin, workingDirectory: string): string | undefined {
  if (manifestFile === undefined) return home !== undefined && existsSync(home) ? home : root;
  if (existsSync(manifestFile)) return home ?? dirname(manifestFile);
  const parts = manifestFile.split(sep);
  const candidates = parts.map((_, first) => join(workingDirectory, ...parts.slice(first)));
  const found = candidates.find((file) => existsSync(file));
  return found && dirname(found);
}
