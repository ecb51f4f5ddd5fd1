/**
 * Reads the files that a run needs: some to begin with, and every file that one of them names. The rest of the user's
 * project is nobody else's business.
 */
import { isUtf8 } from 'node:buffer';
import { spawnSync } from 'node:child_process';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { globSync } from 'tinyglobby';
import { DATA_FOLDER, orUndefined } from '../files/index.ts';
import { isBelow } from '../inputs/index.ts';
import { isSecretFile } from './secret_patterns.ts';

const FILE_BYTES_MAX = 5 * 2 ** 20;
const BYTES_MAX = 20 * 2 ** 20;
const FOLDER_FILES_MAX = 2000;
/** A larger file is data, and is not searched for the names of others. */
const FOLLOWED_BYTES_MAX = 200_000;
const SKIPPED_FOLDERS = ['node_modules', '.git', '.venv', '__pycache__', DATA_FOLDER];
const MODULE_ENDINGS = ['.js', '.ts', '.mjs', '.cjs', '.json', '/index.js', '/index.ts'];
const WITHOUT_EFFECT = /^\s*(#|\/\/|\/?\*|(import|export) type ).*|\s(#|\/\/) .*/gm;
/** A build context, or the source of a bind mount. */
const COMPOSE_FOLDER = /(?:\b(?:build|context|source):[ \t]*["']?|[\s"'[](?=\.[./:]))([\w./@-]+)/g;
const BESIDE_COMPOSE = [
  '.env',
  ...['compose', 'docker-compose'].flatMap((name) => [`${name}.override.yml`, `${name}.override.yaml`]),
];

export interface NeededFile {
  readonly text: string;
  readonly isExecutable: boolean;
}

/** All paths are absolute. */
export class NeededFiles {
  readonly files = new Map<string, NeededFile>();
  /** The texts of the files that are secrets as a whole. */
  readonly secretFiles = new Map<string, string>();
  /** Why a needed file or folder is not among `files`. */
  readonly leftOut = new Map<string, string>();
  readonly #home: string;
  readonly #folders = new Set<string>();
  #bytes = 0;

  constructor(home: string) {
    this.#home = home;
  }

  /** Adds a file, if it exists, and those that it names. */
  follow(file: string): void {
    const text = this.add(file);
    if (text === undefined || text.length > FOLLOWED_BYTES_MAX || /\.md$|[.-]lock(\.json|\.yaml)?$/.test(file)) return;
    const code = text.replace(WITHOUT_EFFECT, '');
    const quoted = [...code.matchAll(/["']([\p{L}\w ./@-]+\.\w+)["']/gu)].map((match) => match[1]!);
    // In `${folder}/server.js`, the folder is most likely that of the file.
    const words = code.replaceAll('}/', '} ./').match(/[\p{L}\w./@-]+/gu) ?? [];
    for (const word of new Set([...quoted, ...words]))
      for (const name of spellings(word, file))
        for (const folder of new Set([dirname(file), this.#home])) this.#followName(folder, name);
    if (!/\.ya?ml$/.test(file) || !/^services:/m.test(code)) return;
    for (const name of BESIDE_COMPOSE) this.follow(join(dirname(file), name));
    for (const [, name] of code.matchAll(COMPOSE_FOLDER))
      if (!isAbsolute(name!)) this.addFolder(resolve(dirname(file), name!));
  }

  /** Adds what a word of a command line names in the home. */
  followWord(word: string): void {
    const name = word.replace(/^-[\w.-]+=/, '');
    this.#followName(this.#home, name);
    if (/^\.(\/|$)/.test(name)) this.addFolder(resolve(this.#home, name));
  }

  /** Adds the files of a folder, without those that Git ignores. */
  addFolder(folder: string): void {
    if (this.#folders.has(folder) || !orUndefined(() => statSync(folder).isDirectory())) return;
    this.#folders.add(folder);
    const ignore = SKIPPED_FOLDERS.map((name) => `**/${name}/**`);
    const all = globSync('**', { cwd: folder, dot: true, ignore, followSymbolicLinks: false }).sort();
    const ignored = ignoredByGit(folder, all);
    const names = all.filter((name) => !ignored.has(name) || isSecretFile(join(folder, name)));
    if (names.length < all.length) this.leftOut.set(folder, 'the files in it that Git ignores');
    if (names.length > FOLDER_FILES_MAX) this.leftOut.set(folder, `it has more than ${FOLDER_FILES_MAX} files`);
    else for (const name of names) this.add(join(folder, name));
  }

  /** Adds one file. Returns its text if it is new. */
  add(file: string): string | undefined {
    if (this.files.has(file) || this.leftOut.has(file)) return undefined;
    const status = orUndefined(() => statSync(file, { throwIfNoEntry: false }));
    if (!status?.isFile()) return undefined;
    const leaveOut = (why: string) => void this.leftOut.set(file, why);
    if (status.size > FILE_BYTES_MAX) return leaveOut('it is larger than 5 MiB');
    const bytes = orUndefined(() => readFileSync(file));
    if (bytes === undefined) return leaveOut('it could not be read');
    const text = bytes.toString();
    if (isSecretFile(file) || isSecretFile(realpathSync(file)) || /^-----BEGIN[A-Z ]* PRIVATE KEY/.test(text)) {
      this.secretFiles.set(file, text);
      return leaveOut('it may hold secrets');
    }
    if (bytes.includes(0) || !isUtf8(bytes)) return leaveOut('it is binary, so it cannot be searched for secrets');
    if (this.#bytes + bytes.length > BYTES_MAX) return leaveOut('the files together would exceed 20 MiB');
    this.#bytes += bytes.length;
    this.files.set(file, { text, isExecutable: (status.mode & 0o100) !== 0 });
    return text;
  }

  #followName(folder: string, name: string): void {
    const file = resolve(folder, name);
    if (isAbsolute(name) && !isBelow(this.#home, file)) return;
    if (
      !relative(this.#home, file)
        .split('/')
        .some((part) => SKIPPED_FOLDERS.includes(part))
    )
      this.follow(file);
  }
}

/** Returns the names of the files that a word may stand for, since an import may omit the ending. */
function spellings(word: string, file: string): string[] {
  if (file.endsWith('.py')) {
    const module = `./${word.replaceAll('.', '/')}`;
    return [word, `${module}.py`, `${module}/__init__.py`];
  }
  if (!/^\.\.?\/./.test(word)) return [word];
  return [word, word.replace(/\.js$/, '.ts'), ...MODULE_ENDINGS.map((ending) => word + ending)];
}

/** Outside a repository, and without Git, nothing is ignored. */
function ignoredByGit(folder: string, names: readonly string[]): Set<string> {
  const options = {
    cwd: folder,
    input: names.join('\0'),
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    timeout: 10_000,
  } as const;
  return new Set(spawnSync('git', ['check-ignore', '-z', '--stdin'], options).stdout?.split('\0'));
}
