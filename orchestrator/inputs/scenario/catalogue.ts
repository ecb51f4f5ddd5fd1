/**
 * Lists the scenario files of a home, and resolves a word of the command line. The word may be a folder (`kv`,
 * `kv/drills`), `all`, a file's name without its ending (`kv/leader-kill`), a scenario's id, or a path.
 */

import { existsSync } from 'node:fs';
import { isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { listText } from '../../../basics/list_text.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { parseDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { ALL_ALIASES, parseYamlText, readYamlText } from './yaml_text.ts';

/** Scenario files lie at most two folders deep. */
const SCENARIO_FILES = ['*.{yaml,yml}', '*/*.{yaml,yml}', '*/*/*.{yaml,yml}'];

/** In Gameday's own home, a system's folder `scale` has the scenarios of `gameday scale`. */
const SCALE_FOLDER = /^[^/]+\/scale$/;
/** The scenarios that need root, such as `kv/as-root/power-failure`. */
const ROOT_FOLDER = /\/as-root$/;

export interface CatalogueEntry {
  /** `kv/leader-kill`. */
  readonly name: string;
  /** The file's path, relative to the home if it is inside it. */
  readonly file: string;
  /** The id, title and system come from the file if it is readable. They are checked when the scenario is loaded. */
  readonly id: string;
  readonly title: string;
  readonly system: string;
  /** The length of the load, and its length with `--ci`. Undefined if the file does not tell. */
  readonly length?: LoadLength;
  readonly ciLength?: LoadLength;
  /** Whether the file has a `simulator` section, so that it runs in virtual time. */
  readonly isSimulated: boolean;
}

/** A load without a duration makes a number of operations, as fast as the system answers. */
export type LoadLength = { readonly ms: number } | { readonly operations: number };

/** The fields of an entry that are known without reading its file. */
type Listed = Pick<CatalogueEntry, 'name' | 'file'>;

export class ScenarioCatalogue {
  readonly #home: string;
  readonly #folder: string;
  readonly #listing: string;
  readonly #entries = new Map<string, CatalogueEntry>();
  #files: readonly Listed[] | undefined;

  /**
   * @param home absolute
   * @param options.folder of the scenarios, from the home
   * @param options.listing the command that shows them, for messages
   */
  constructor(home: string, { folder = 'scenarios', listing = 'gameday list' } = {}) {
    this.#home = home;
    this.#folder = folder;
    this.#listing = listing;
  }

  /** Returns every scenario. Those in deeper folders, such as drills, come last. */
  list(): readonly CatalogueEntry[] {
    return this.#listed().map(({ file }) => this.#entry(file));
  }

  /** Returns the scenarios in a directory and in its folder `scenarios` that `list` lacks. Each is named by its path. */
  foundIn(directory: string): CatalogueEntry[] {
    const known = new Set(this.#listed().map(({ file }) => file));
    const patterns = ['*.{yaml,yml}', ...SCENARIO_FILES.map((pattern) => `scenarios/${pattern}`)];
    return globSync(patterns, { cwd: directory, ignore: '**/node_modules/**' })
      .sort()
      .flatMap((name) => {
        const path = join(directory, name);
        const file = this.#relative(path);
        if (known.has(file)) return [];
        const { system, load } = readFields(path);
        return typeof system === 'string' && load !== undefined ? { ...this.#entry(file), name } : [];
      });
  }

  /** Returns the scenarios that the words stand for, in order, each once. Throws `SCENARIO_UNKNOWN`. */
  find(words: readonly string[], workingDirectory: string): CatalogueEntry[] {
    const files = new Set(words.flatMap((word) => this.filesOf(word, workingDirectory)));
    return [...files].map((file) => this.#entry(file));
  }

  /** Returns whether the word is the name or id of a scenario. */
  has(word: string): boolean {
    return this.#listed().some((each) => this.#isNamed(each, word));
  }

  /** Returns the name that selects this file on the command line. Returns undefined if only its path does. */
  nameOf(file: string): string | undefined {
    const name = this.#nameOf(file);
    const meant = this.#listed().filter((each) => folderOf(each) === name || this.#isNamed(each, name));
    return meant.length === 1 && meant[0]!.file === file ? name : undefined;
  }

  /** Returns the files that a word stands for, as `CatalogueEntry.file` has them. Throws `SCENARIO_UNKNOWN`. */
  filesOf(word: string, workingDirectory: string): string[] {
    const filesWith = (test: (each: Listed) => boolean) =>
      this.#listed()
        .filter(test)
        .map(({ file }) => file);
    // `all` leaves out drills, which test the rules and belong to `gameday drill`, the scenarios of `gameday scale`, and those that need root.
    const isApart = (folder: string) =>
      (this.#home === PROJECT_ROOT && SCALE_FOLDER.test(folder)) || ROOT_FOLDER.test(folder);
    if (word === 'all') return filesWith((each) => !isDrill(each) && !isApart(folderOf(each)));
    const suite = filesWith((each) => folderOf(each) === word);
    if (suite.length > 0) return suite;
    const named = filesWith((each) => this.#isNamed(each, word));
    if (named.length > 1)
      throw new GamedayError(
        'SCENARIO_UNKNOWN',
        `"${word}" is the name of ${listText(named)}: give the path of one of them`,
      );
    if (named.length === 1) return named;
    // A path is relative to the working directory, or to the home, as in a run's output.
    const paths = [resolve(workingDirectory, word), resolve(this.#home, word)];
    const path = paths.find((candidate) => existsSync(candidate));
    if (/\.ya?ml$/i.test(word) && path !== undefined) return [this.#relative(path)];
    throw new GamedayError('SCENARIO_UNKNOWN', this.#unknown(word));
  }

  #listed(): readonly Listed[] {
    this.#files ??= globSync(SCENARIO_FILES, { cwd: join(this.#home, this.#folder), ignore: '**/node_modules/**' })
      .sort()
      .sort((a, b) => a.split('/').length - b.split('/').length)
      .map((path) => {
        const file = join(this.#folder, path);
        return { file, name: this.#nameOf(file) };
      });
    return this.#files;
  }

  /** Returns whether the word is the scenario's name or id. No id has a slash, so such a word needs no file to be read. */
  #isNamed({ name, file }: Listed, word: string): boolean {
    if (name === word) return true;
    return !word.includes('/') && this.#entry(file).id === word;
  }

  #unknown(word: string): string {
    if (/\.ya?ml$/i.test(word)) return `the scenario file ${word} does not exist`;
    const all = this.list();
    const suites = all.map(folderOf);
    const names = new Set([...all.flatMap((entry) => [entry.name, entry.id]), ...suites, 'all']);
    return `unknown scenario "${word}"${suggestion(word, names) || '.'} \`${this.#listing}\` shows them all`;
  }

  #relative(path: string): string {
    const inside = relative(this.#home, path);
    return inside.startsWith(`..${sep}`) || isAbsolute(inside) ? path : inside;
  }

  #nameOf(file: string): string {
    return (file.startsWith(this.#folder + sep) ? file.slice(this.#folder.length + 1) : file)
      .replace(/\.ya?ml$/i, '')
      .replaceAll('\\', '/');
  }

  #entry(file: string): CatalogueEntry {
    const entry = this.#entries.get(file) ?? this.#parsed(file);
    this.#entries.set(file, entry);
    return entry;
  }

  #parsed(file: string): CatalogueEntry {
    const name = this.#nameOf(file);
    const { id, title, system, load, ci, simulator } = readFields(resolve(this.#home, file));
    const text = (value: unknown, fallback: string) => (typeof value === 'string' ? value : fallback);
    return {
      name,
      file,
      id: text(id, name),
      title: text(title, ''),
      system: text(system, name.split('/')[0]!),
      length: loadLength({ ...load }),
      ciLength: loadLength({ ...load, ...ci?.load }),
      isSimulated: simulator !== undefined,
    };
  }
}

/** The fields of a scenario file that has not been checked. */
interface Fields extends Partial<Record<'id' | 'title' | 'system' | 'simulator', unknown>> {
  readonly load?: LoadFields;
  readonly ci?: { readonly load?: LoadFields };
}

type LoadFields = Partial<Record<'duration' | 'count' | 'size' | 'bursts', unknown>>;

function loadLength({ duration, count, size, bursts }: LoadFields): LoadLength | undefined {
  const ms = typeof duration === 'string' ? parseDuration(duration) : undefined;
  if (ms !== undefined) return { ms };
  if (duration !== undefined) return undefined;
  if (typeof size === 'number' && typeof bursts === 'number') return { operations: size * bursts };
  return typeof count === 'number' ? { operations: count } : undefined;
}

export function isDrill(entry: Listed): boolean {
  return folderOf(entry).split('/').includes('drills');
}

/** Returns the scenario's folder, such as `kv` or `kv/drills`, or `.` if it is in none. */
export function folderOf({ name }: Listed): string {
  return posix.dirname(name);
}

/**
 * Returns no fields for an unreadable file, so that other scenarios stay usable. The loader reports the error if the
 * file is selected.
 */
function readFields(path: string): Fields {
  return orUndefined(() => parseYamlText(readYamlText(path)).document?.toJS(ALL_ALIASES)) ?? {};
}
