/**
 * Locates the folder `.gameday`, which holds runs, the clusters that `up` started and the results of drills.
 *
 * - For a user's system it is beside the manifest.
 * - For Gameday's own systems it is in the nearest folder that has a `.gameday`, a `package.json` or a `.git`. The
 * search goes upwards from the working directory and stops below the home directory. It skips a `.gameday` that another
 * user owns. If it finds nothing, the working directory is used.
 * - `GAMEDAY_DIRECTORY` names another folder for both. There, each user's system has a subfolder for its clusters and
 * drills.
 *
 * Earlier versions kept everything in Gameday's own folder. The data of a user's system is still found there.
 */

import { createHash } from 'node:crypto';
import { accessSync, constants, existsSync, mkdirSync, readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { orUndefined, realPath } from '../../basics/or_undefined.ts';
import { GamedayError } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import { AFTER_SUDO, noteWritten, tidy } from './housekeeping.ts';
import { replaceFile } from './replace_file.ts';

export const DATA_FOLDER = '.gameday';
/** Has a small record of each run and gate. */
export const HISTORY_FOLDER = 'history';
/** Has the rules and dashboards of a chart, as it was last rendered. */
export const CHART_FOLDER = 'chart';
/** The page of the last `report --against` for a run whose folder is gone. */
export const COMPARISON_FILE = 'comparison.html';
const SERVICES = join(import.meta.dirname, '../../services');
/** A folder that has one of these entries counts as a project. */
const PROJECT_MARKERS = [DATA_FOLDER, 'package.json', '.git'];
/** Lists the manifests that were used from this folder and keep their data elsewhere. */
const HOMES_FILE = 'homes.json';
/** A glob for the folders in which the commands of a system work: `<command>/<id>`, where the id begins with the time. */
export const JOB_FOLDERS = '*/????????T??????Z-*';
/** The entries that the orchestrator's own commands create in the folder. */
const ENTRIES = [
  ...['runs', 'up', 'homes', 'searches', 'gates', 'bench', 'watch', 'versions', 'scripts'],
  ...['drills.json', HOMES_FILE, HISTORY_FOLDER, CHART_FOLDER, COMPARISON_FILE],
];

interface Place {
  readonly base: string;
  readonly own?: string;
  readonly earlier: string;
  readonly isNamed: boolean;
  readonly manifestFile?: string | undefined;
  readonly usedFrom?: DataDirectory;
}

export class DataDirectory {
  /** The absolute path of the folder that holds `runs/`. */
  readonly base: string;
  /**
   * The folder that holds `up/` and `drills.json`. It differs from `base` for a user's system if `GAMEDAY_DIRECTORY` is
   * set.
   */
  readonly own: string;
  /** The folder in which an earlier version may have left runs and clusters. */
  readonly earlier: string;
  readonly #isNamed: boolean;
  readonly #manifestFile: string | undefined;
  readonly #usedFrom: DataDirectory | undefined;

  private constructor({ base, own = base, earlier, isNamed, manifestFile, usedFrom }: Place) {
    this.base = base;
    this.own = own;
    this.earlier = earlier;
    this.#isNamed = isNamed;
    this.#manifestFile = manifestFile;
    this.#usedFrom = usedFrom;
  }

  /**
   * Returns the data directory that `GAMEDAY_DIRECTORY` names.
   * @param base an absolute path
   * @param manifestFile the manifest in the working directory, if there is one
   */
  static named(base: string, manifestFile?: string): DataDirectory {
    const real = manifestFile && realPath(manifestFile);
    return new DataDirectory({ base, earlier: base, isNamed: true, manifestFile: real });
  }

  /**
   * Returns the data directory of the project around the working directory.
   * @param root Gameday's own folder
   * @param end the home directory, at which the search stops; some containers have none
   */
  static near(workingDirectory: string, root: string, end = orUndefined(homedir)): DataDirectory {
    const base = join(findProject(workingDirectory, end), DATA_FOLDER);
    return new DataDirectory({ base, earlier: join(root, DATA_FOLDER), isNamed: false });
  }

  /** Returns the data directory of a manifest's system. `path` must be absolute. */
  ofManifest(path: string): DataDirectory {
    const manifestFile = realPath(path);
    const { base, earlier } = this;
    const place = { earlier, isNamed: this.#isNamed, manifestFile, usedFrom: this.#usedFrom ?? this };
    const home = dirname(manifestFile);
    // A manifest that Gameday has written into this folder keeps its data here, and so does one that comes with Gameday.
    const staysHere = [base, SERVICES].some((folder) => manifestFile.startsWith(realPath(folder) + sep));
    if (!this.#isNamed) return new DataDirectory({ ...place, base: staysHere ? base : join(home, DATA_FOLDER) });
    const hash = createHash('sha256').update(manifestFile).digest('hex').slice(0, 8);
    return new DataDirectory({ ...place, base, own: join(base, 'homes', `${basename(home)}-${hash}`) });
  }

  /** Returns the data directories of the manifests that were used from this folder and keep their data elsewhere. */
  others(): { readonly manifestFile: string; readonly data: DataDirectory }[] {
    return this.#manifests()
      .map((manifestFile) => ({ manifestFile, data: this.ofManifest(manifestFile) }))
      .filter(({ data }) => existsSync(data.own));
  }

  /** Returns whether a run with this manifest belongs to this directory's system. */
  isOwn(manifestFile: string | undefined): boolean {
    return manifestFile !== undefined && realPath(manifestFile) === this.#manifestFile;
  }

  /** Returns whether a run with this manifest belongs to another user's system that shares `GAMEDAY_DIRECTORY`. */
  isForeign(manifestFile: string | undefined): boolean {
    if (!this.#isNamed || this.#manifestFile === undefined) return false;
    return manifestFile !== undefined && !this.isOwn(manifestFile);
  }

  /** Creates the folders and hides them from Git. Throws DATA_NOT_WRITABLE. */
  make(): void {
    for (const folder of [this.base, this.own]) makeFolder(folder);
    if (!this.#isNamed) hideFromGit(this.base);
    this.noteUse();
    const from = this.#usedFrom;
    if (this.#manifestFile !== undefined && from !== undefined) from.#remember(this.#manifestFile);
  }

  /**
   * Reports the folder as written. If `GAMEDAY_DIRECTORY` names it, only Gameday's entries are reported, since it may
   * have other files.
   */
  noteUse(): void {
    const jobs = () => globSync(`${JOB_FOLDERS}/${RUN_FILES.processes}`, { cwd: this.base }).map(dirname);
    for (const name of this.#isNamed ? [...ENTRIES, ...jobs()] : ['']) noteWritten(join(this.base, name));
  }

  #manifests(): string[] {
    try {
      const paths = JSON.parse(readFileSync(join(this.base, HOMES_FILE), 'utf8')) as readonly string[];
      return paths.map((path) => resolve(this.base, path));
    } catch {
      return []; // None yet, or a damaged file, which the next use writes again.
    }
  }

  /** Records a manifest, so that its system can be found by name, and its runs by id, from this folder. */
  #remember(manifestFile: string): void {
    const known = this.#manifests();
    if (known.includes(manifestFile) || this.ofManifest(manifestFile).own === this.own) return;
    const file = join(this.base, HOMES_FILE);
    // The paths are relative, because a project may be moved as a whole.
    const paths = [...known, manifestFile].map((path) => relative(this.base, path));
    try {
      makeFolder(this.base);
      if (!this.#isNamed) hideFromGit(this.base);
      replaceFile(file, `${JSON.stringify(paths, null, 2)}\n`);
    } catch {
      // The folder is not writable. The system can still be found by its path.
    }
  }
}

/** Returns the nearest folder that is a project, or else the working directory. */
function findProject(workingDirectory: string, end: string | undefined): string {
  for (let folder = workingDirectory; folder !== end && folder !== dirname(folder); folder = dirname(folder)) {
    const isTrusted = folder === workingDirectory || !isOwnedByOtherUser(join(folder, DATA_FOLDER));
    if (isTrusted && PROJECT_MARKERS.some((mark) => existsSync(join(folder, mark)))) return folder;
  }
  return workingDirectory;
}

/**
 * Returns whether another user owns the path. A `.gameday` names manifests that get executed, so a user who can write
 * to a parent folder must not be able to plant one.
 */
function isOwnedByOtherUser(path: string): boolean {
  const owner = statSync(path, { throwIfNoEntry: false })?.uid;
  const own = process.getuid?.();
  const isOfSudoUser = own === 0 && String(owner) === process.env.SUDO_UID;
  return owner !== undefined && owner !== own && !isOfSudoUser;
}

/**
 * Creates a folder and its parents. Throws DATA_NOT_WRITABLE.
 * @param remedy the advice in the error message
 */
export function makeFolder(
  folder: string,
  remedy = 'make it writable, or set GAMEDAY_DIRECTORY to another folder',
): void {
  try {
    makeEach(folder);
    accessSync(folder, constants.W_OK);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    // Node also reports ENOENT for a read-only disk.
    const reason = code === 'ENOENT' ? obstacle(dirname(folder)) || code : code;
    if (!['EACCES', 'EPERM', 'EROFS', 'ENOTDIR', 'EEXIST', 'ENOENT'].includes(reason)) throw error;
    const hint = reason === 'EACCES' && folder.split(sep).includes(DATA_FOLDER) ? AFTER_SUDO : undefined;
    throw new GamedayError('DATA_NOT_WRITABLE', `cannot write to ${folder} (${reason}): ${remedy}`, { hint });
  }
}

/** Creates the folders one by one. Node's `recursive` option loops forever in /proc, where none can be created. */
function makeEach(folder: string): void {
  if (!existsSync(dirname(folder))) makeEach(dirname(folder));
  try {
    mkdirSync(folder);
    noteWritten(folder, true);
  } catch (error) {
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) throw error;
  }
}

/** Returns the error code that prevents writing to the nearest existing folder, or an empty string if it is writable. */
function obstacle(folder: string): string {
  try {
    accessSync(folder, constants.W_OK);
    return '';
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' && folder !== dirname(folder) ? obstacle(dirname(folder)) : code;
  }
}

/** Adds a `.gitignore` that ignores the whole folder. */
export function hideFromGit(folder: string): void {
  const file = join(folder, '.gitignore');
  if (!existsSync(file)) tidy(`write ${file}`, () => replaceFile(file, '*\n'));
}

/** Whether Gameday has rendered the file from a chart, into the `own` folder of a data directory. */
export function isRendered(file: string): boolean {
  return new RegExp(`(^|/)(${RegExp.escape(DATA_FOLDER)}|homes/[^/]*-[0-9a-f]{8})/${CHART_FOLDER}/`).test(file);
}
