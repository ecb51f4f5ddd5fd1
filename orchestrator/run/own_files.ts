/**
 * The files of a system that its reports need: dashboards, runbooks and published figures. A run of a user's system keeps
 * copies, so that it can be opened and reported where the system is not, as after a download from CI.
 */
import { copyFileSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, sep } from 'node:path';
import { DATA_FOLDER } from '../files/data_directory.ts';
import { RUNBOOKS } from '../inputs/project.ts';
import type { RunRecord } from '../model/record.ts';
import type { RunDirectory } from './directory.ts';

/** The folder of the copies in the run directory. */
export const OWN_FILES_FOLDER = 'system';

type Origin = Pick<RunRecord, 'system' | 'home' | 'files' | 'manifestFile'>;

/** Absolute paths. */
export interface OwnFiles {
  /** Only those that exist. */
  readonly dashboards: readonly string[];
  /** A folder, which may not exist. */
  readonly runbooks: string;
  readonly reference: string | undefined;
}

/** The files in the system's home if the run was made there, otherwise the run's copies. */
export function ownFilesOf(root: string, record: Origin, directory: RunDirectory): OwnFiles {
  const files = chosenFiles(root, record, directory);
  return { ...files, dashboards: files.dashboards.filter((file) => existsSync(file)) };
}

function chosenFiles(root: string, record: Origin, directory: RunDirectory): OwnFiles {
  const { manifestFile, home } = record;
  if (isDownloaded(record, directory))
    return manifestFile === undefined ? originalsBelow(record, root) : copiesOf(record, directory.path);
  if (manifestFile !== undefined && !existsSync(manifestFile)) return copiesOf(record, directory.path);
  return originalsOf(record, home && existsSync(home) ? home : root);
}

/** Whether the run may be a stranger's. Its record must then not choose among the files of this machine. */
export function isDownloaded({ home }: Origin, { path, isOutside }: RunDirectory): boolean {
  return isOutside === true && (home === undefined || dirname(path) !== join(home, DATA_FOLDER, 'runs'));
}

/** The files of one of Gameday's own systems, without those outside Gameday's folder. */
function originalsBelow(record: Origin, root: string): OwnFiles {
  const { dashboards, runbooks, reference } = originalsOf(record, root);
  return {
    dashboards: dashboards.filter((file) => isBelow(root, file)),
    runbooks: isBelow(root, runbooks) ? runbooks : join(root, RUNBOOKS),
    reference: reference && isBelow(root, reference) ? reference : undefined,
  };
}

/** Whether a path lies in the folder. It does not follow links. */
export function isBelow(folder: string, path: string): boolean {
  return relative(folder, path).split(sep)[0] !== '..';
}

/** An older record has no `files`, because its system was one of Gameday's own. */
function originalsOf({ system, files }: Origin, home: string): OwnFiles {
  const dashboards = files === undefined ? [`grafana/dashboards/${system}.json`] : (files.dashboards ?? []);
  return {
    dashboards: dashboards.map((file) => join(home, file)),
    runbooks: join(home, files?.runbooks ?? RUNBOOKS),
    reference: files?.reference && join(home, files.reference),
  };
}

function copiesOf({ files }: Origin, runDirectory: string): OwnFiles {
  const folder = join(runDirectory, OWN_FILES_FOLDER);
  return {
    // Two dashboards may have one name in different folders.
    dashboards: (files?.dashboards ?? []).map((file, place) =>
      join(folder, 'dashboards', `${place}-${basename(file)}`),
    ),
    runbooks: join(folder, 'runbooks'),
    reference: files?.reference && join(folder, basename(files.reference)),
  };
}

/** Copies the files of a user's system into the run directory. Gameday's own systems come with every installation. */
export function keepOwnFiles(record: Origin, runDirectory: string): void {
  if (record.manifestFile === undefined || record.home === undefined) return;
  const from = originalsOf(record, record.home);
  const to = copiesOf(record, runDirectory);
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
 * The system's home on this machine. For a run from elsewhere it is found by the end of the manifest's path:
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
