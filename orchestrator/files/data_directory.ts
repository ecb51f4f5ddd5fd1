/**
 * Where Gameday keeps runs, the clusters that `up` started, and what drills have shown: in a folder called `.gameday`.
 *
 * - For a system of your own it is beside the manifest.
 * - For Gameday's own systems it is in the nearest folder that has a `.gameday`, a `package.json` or a `.git`. The search begins at the
 *   working directory, goes upwards and ends below the home directory. A `.gameday` of another user above it does not count. If it finds
 *   nothing, the working directory is used.
 * - `GAMEDAY_DIRECTORY` names another folder for both. In that one, each system of your own has a subfolder for its clusters and drills.
 *
 * Earlier versions kept everything in the folder of Gameday itself. What a system of your own has there is still found.
 */

import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { GamedayError } from '../model/error.ts';
import { replaceFile } from './replace_file.ts';

export const DATA_FOLDER = '.gameday';
/** A folder with one of these is a project. */
const MARKS = [DATA_FOLDER, 'package.json', '.git'];
/** The manifests that were used from here and have their data elsewhere. */
const HOMES_FILE = 'homes.json';

interface Place {
  readonly base: string;
  readonly own?: string;
  readonly earlier: string;
  readonly isNamed: boolean;
  readonly manifestFile?: string | undefined;
  readonly usedFrom?: DataDirectory;
}

export class DataDirectory {
  /** Has `runs/`; absolute. */
  readonly base: string;
  /** Has `up/` and `drills.json`. It differs from `base` for a system of your own, when `GAMEDAY_DIRECTORY` is set. */
  readonly own: string;
  /** Where an earlier version may have left runs and clusters. */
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
   * What `GAMEDAY_DIRECTORY` names; absolute.
   * @param manifestFile of the working directory, when it has one
   */
  static named(base: string, manifestFile?: string): DataDirectory {
    const real = manifestFile && realPath(manifestFile);
    return new DataDirectory({ base, earlier: base, isNamed: true, manifestFile: real });
  }

  /**
   * @param root the folder of Gameday itself
   * @param end the home directory, in which no project is looked for
   */
  static near(workingDirectory: string, root: string, end = homeDirectory()): DataDirectory {
    const base = join(projectOf(workingDirectory, end), DATA_FOLDER);
    return new DataDirectory({ base, earlier: join(root, DATA_FOLDER), isNamed: false });
  }

  /** For the system of a manifest; its path is absolute. */
  ofManifest(path: string): DataDirectory {
    const manifestFile = realPath(path);
    const { base, earlier } = this;
    const place = { earlier, isNamed: this.#isNamed, manifestFile, usedFrom: this.#usedFrom ?? this };
    const home = dirname(manifestFile);
    if (!this.#isNamed) return new DataDirectory({ ...place, base: join(home, DATA_FOLDER) });
    const hash = createHash('sha256').update(manifestFile).digest('hex').slice(0, 8);
    return new DataDirectory({ ...place, base, own: join(base, 'homes', `${basename(home)}-${hash}`) });
  }

  /** Of the manifests that were used from here and have their data elsewhere. */
  others(): { readonly manifestFile: string; readonly data: DataDirectory }[] {
    return this.#manifests()
      .map((manifestFile) => ({ manifestFile, data: this.ofManifest(manifestFile) }))
      .filter(({ data }) => existsSync(data.own));
  }

  /** Whether a run is of the system of your own that this is about. */
  isOwn(manifestFile: string | undefined): boolean {
    return manifestFile !== undefined && realPath(manifestFile) === this.#manifestFile;
  }

  /** Whether a run is of another system of your own, which has the same `GAMEDAY_DIRECTORY`. */
  isForeign(manifestFile: string | undefined): boolean {
    if (!this.#isNamed || this.#manifestFile === undefined) return false;
    return manifestFile !== undefined && !this.isOwn(manifestFile);
  }

  /** Makes the folders, and keeps them out of Git. @throws DATA_NOT_WRITABLE */
  make(): void {
    for (const folder of [this.base, this.own]) makeFolder(folder);
    if (!this.#isNamed) hideFromGit(this.base);
    const from = this.#usedFrom;
    if (this.#manifestFile !== undefined && from !== undefined) from.#remember(this.#manifestFile);
  }

  #manifests(): string[] {
    try {
      const paths = JSON.parse(readFileSync(join(this.base, HOMES_FILE), 'utf8')) as readonly string[];
      return paths.map((path) => resolve(this.base, path));
    } catch {
      return []; // None yet, or a damaged file, which the next use writes again.
    }
  }

  /** So that the system is found by its name, and its runs by their ids, from where it was used. */
  #remember(manifestFile: string): void {
    const known = this.#manifests();
    if (known.includes(manifestFile) || this.ofManifest(manifestFile).own === this.own) return;
    const file = join(this.base, HOMES_FILE);
    // Relative, since a project may be moved as a whole.
    const paths = [...known, manifestFile].map((path) => relative(this.base, path));
    try {
      mkdirSync(this.base, { recursive: true });
      if (!this.#isNamed) hideFromGit(this.base);
      replaceFile(file, `${JSON.stringify(paths, null, 2)}\n`);
    } catch {
      // A folder that cannot be written to: the system is still found by its path.
    }
  }
}

/** The nearest folder that is a project, else the working directory. */
function projectOf(workingDirectory: string, end: string | undefined): string {
  for (let folder = workingDirectory; folder !== end && folder !== dirname(folder); folder = dirname(folder)) {
    const isTrusted = folder === workingDirectory || !isOfAnother(join(folder, DATA_FOLDER));
    if (isTrusted && MARKS.some((mark) => existsSync(join(folder, mark)))) return folder;
  }
  return workingDirectory;
}

/** What it names is run: another user, who can write to a folder above, must not choose it. */
function isOfAnother(path: string): boolean {
  const owner = statSync(path, { throwIfNoEntry: false })?.uid;
  return owner !== undefined && owner !== process.getuid?.();
}

/** Without links, so that a file has one name. */
function realPath(file: string): string {
  return existsSync(file) ? realpathSync(file) : file;
}

/** Undefined for a user without one, as in some containers. */
function homeDirectory(): string | undefined {
  try {
    return homedir();
  } catch {
    return undefined;
  }
}

/** Makes a folder and those above it. @param remedy for a user who cannot write there @throws DATA_NOT_WRITABLE */
export function makeFolder(
  folder: string,
  remedy = 'make it writable, or set GAMEDAY_DIRECTORY to another folder',
): void {
  try {
    makeEach(folder);
    accessSync(folder, constants.W_OK);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    // Node says this of a disk that is read-only, too.
    const reason = code === 'ENOENT' ? obstacle(dirname(folder)) || code : code;
    if (!['EACCES', 'EPERM', 'EROFS', 'ENOTDIR', 'EEXIST', 'ENOENT'].includes(reason)) throw error;
    throw new GamedayError('DATA_NOT_WRITABLE', `cannot write to ${folder} (${reason}): ${remedy}`);
  }
}

/** One after the other: Node's `recursive` never ends in /proc, which has no place for a folder. */
function makeEach(folder: string): void {
  if (!existsSync(dirname(folder))) makeEach(dirname(folder));
  try {
    mkdirSync(folder);
  } catch (error) {
    if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) throw error;
  }
}

/** Why nothing can be made in the nearest folder that there is; empty when something can. */
function obstacle(folder: string): string {
  try {
    accessSync(folder, constants.W_OK);
    return '';
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    return code === 'ENOENT' && folder !== dirname(folder) ? obstacle(dirname(folder)) : code;
  }
}

/** As many tools do with a folder of theirs in a user's project. */
export function hideFromGit(folder: string): void {
  const file = join(folder, '.gitignore');
  if (!existsSync(file)) writeFileSync(file, '*\n');
}
