/**
 * Reads the files that a run needs: some to begin with, and every file that one of them names. The rest of the user's
 * project is nobody else's business.
 */
import { isUtf8 } from 'node:buffer';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { parse } from 'yaml';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { orUndefined, realPath } from '../../basics/or_undefined.ts';
import { knownSecrets } from '../../basics/secrets/mask.ts';
import { isSecretFile, secretCells, secretFilesOfSettings } from '../../basics/secrets/secret_files.ts';
import { helmParts } from '../inputs/kubernetes/helm.ts';
import { MANIFEST_FILE } from '../inputs/kubernetes/objects.ts';
import { isHelmChart, KUSTOMIZATIONS } from '../inputs/kubernetes/render.ts';
import { isBelow } from '../inputs/system_files.ts';
import { classPathOf, pathsIn } from './command_files.ts';
import { listFolder, nearestWith, projectTop, SKIPPED_FOLDERS } from './project_folders.ts';

type EnvironmentFile = string | { readonly path: string };

interface ComposeFile {
  readonly secrets?: Record<string, { readonly file?: string } | null>;
  readonly services?: Record<string, { readonly env_file?: EnvironmentFile | EnvironmentFile[] } | null>;
}

const FILE_BYTES_MAX = 5 * 2 ** 20;
const BYTES_MAX = 20 * 2 ** 20;
const FOLDER_FILES_MAX = 2000;
/** A larger file is data, and is not searched for the names of others. */
const FOLLOWED_BYTES_MAX = 200_000;
const OUTSIDE = 'it is outside the project';
const SECRET = 'it may contain secrets';
const OF_EVERY_MACHINE = /^\/(proc|sys|dev)\/|\/bin\/(sh|bash|env|node)$/;
/** Programs read these without naming them. */
const ENVIRONMENT_FILES = ['.env', '.env.local', '.env.test', '.env.development', '.env.production'];
const MODULE_ENDINGS = ['.js', '.ts', '.mjs', '.cjs', '.json', '/index.js', '/index.ts'];
const WITHOUT_EFFECT = /^\s*(#|\/\/|\/?\*|(import|export) type ).*|\s(#|\/\/) .*/gm;
/** A build context, or the source of a bind mount. */
const COMPOSE_FOLDER = /(?:\b(?:build|context|source)"?:[ \t]*["']?|[\s"'[](?=\.[./:]))([\w./@-]+)/g;
/** The value of `kubernetes.path` in a manifest. */
const CHART_PATHS = /\bkubernetes: *\{.*?\bpath: *(\[.*?\]|[^,}]+)/s;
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
  /** The texts of the files outside the project. Only their secrets are of use. */
  readonly outside = new Map<string, string>();
  /** The files and folders outside the manifest's folder that a command names by their absolute paths. */
  readonly ofMachine = new Set<string>();
  /** The folders of the npm packages to which the programs belong. */
  readonly packages = new Set<string>();
  readonly #home: string;
  readonly #top: string;
  readonly #scenario: string;
  readonly #folders = new Set<string>();
  #bytes = 0;

  /** @param scenario may be anywhere, and have any name */
  constructor(home: string, scenario: string) {
    this.#home = home;
    this.#top = projectTop(realPath(home));
    this.#scenario = scenario;
  }

  /** Adds a file, if it exists, and those that it names. */
  follow(file: string): void {
    const text = this.add(file);
    if (text !== undefined) this.#addImplied(file);
    if (text === undefined || text.length > FOLLOWED_BYTES_MAX || /\.md$|[.-]lock(\.json|\.yaml)?$/.test(file)) return;
    const code = text.replace(WITHOUT_EFFECT, '');
    for (const word of wordsOf(code))
      for (const name of spellings(word, file))
        for (const folder of new Set([dirname(file), this.#home])) this.#followName(folder, name);
    if (/^(#!.*sh\b|-)/.test(text) || file.endsWith('.sh')) {
      // A start script or a file of arguments continues the command.
      this.#followClassPath(code.replaceAll('\n', ' '));
      for (const jar of pathsIn(code).filter((path) => path.endsWith('.jar'))) this.#followWord(jar);
    }
    for (const word of wordsOf(CHART_PATHS.exec(code)?.[1] ?? '')) this.#addChart(resolve(this.#home, word));
    if (!/\.ya?ml$/.test(file) || !/^services:|"services":/m.test(code)) return;
    for (const name of BESIDE_COMPOSE) this.follow(join(dirname(file), name));
    for (const [, name] of code.matchAll(COMPOSE_FOLDER))
      if (!isAbsolute(name!)) this.addFolder(resolve(dirname(file), name!));
  }

  /** Adds what the words and variables of a command name. */
  followCommand(words: readonly string[]): void {
    for (const name of words.flatMap((word) => pathsIn(word.replace(/^[\w.-]+=/, '')))) this.#followWord(name);
    this.#followClassPath(words.join(' '));
  }

  /** Adds a chart's own files, and what a kustomization takes from outside it. */
  #addChart(path: string, seen = new Set<string>()): void {
    if (seen.has(path)) return;
    seen.add(path);
    const parts = isHelmChart(path) ? helmParts(path).filter((name) => name !== '') : [''];
    this.add(path);
    for (const part of parts.map((name) => join(path, name))) {
      this.add(part);
      this.addFolder(part, isBelow(part, this.#home) ? MANIFEST_FILE : undefined);
    }
    const text = KUSTOMIZATIONS.map((name) => this.files.get(join(path, name))?.text ?? '').join('\n');
    for (const word of wordsOf(text.replace(WITHOUT_EFFECT, '')))
      if (/^\.\.\/|^\.\.$/.test(word)) this.#addChart(resolve(path, word), seen);
      else this.add(join(path, word));
  }

  #followClassPath(text: string): void {
    for (const entry of classPathOf(text)) {
      const path = resolve(this.#home, entry.replace(/\*(\.jar)?$/, ''));
      const names = orUndefined(() => readdirSync(path));
      if (names === undefined) this.#followWord(entry);
      else if (entry.includes('*'))
        for (const jar of names.filter((name) => /\.jar$/i.test(name))) this.#followWord(join(path, jar));
      else if (!isBelow(this.#top, realPath(path))) this.ofMachine.add(path);
      else this.addFolder(path, path === this.#home ? /\.(class|beam|so)$/ : undefined);
    }
  }

  #followWord(name: string): void {
    if (isAbsolute(name) && !isBelow(this.#home, name)) {
      if (!OF_EVERY_MACHINE.test(name) && orUndefined(() => statSync(name).isFile())) this.ofMachine.add(resolve(name));
      return;
    }
    this.#followName(this.#home, name);
    // As in `python -m shop.main` and `uvicorn shop.main:app`.
    const module = /^(\w[\w.]*)(:\w+)?$/.exec(name)?.[1]?.replaceAll('.', '/');
    if (module !== undefined)
      for (const ending of ['.py', '/__main__.py']) this.#followName(this.#home, module + ending);
    if (/^\.(\/|$)/.test(name)) this.addFolder(resolve(this.#home, name));
  }

  /** Adds the files of a folder, without those that Git ignores. */
  addFolder(folder: string, names = /./): void {
    const key = `${folder} ${names}`;
    if (this.#folders.has(key) || !orUndefined(() => statSync(folder).isDirectory())) return;
    this.#folders.add(key);
    if (!isBelow(this.#top, realPath(folder))) return void this.leftOut.set(folder, OUTSIDE);
    const { files, hasIgnored } = listFolder(folder, FOLDER_FILES_MAX);
    if (hasIgnored) this.leftOut.set(folder, 'the files in it that Git ignores');
    if (files.length > FOLDER_FILES_MAX) this.leftOut.set(folder, `it has more than ${FOLDER_FILES_MAX} files`);
    else for (const file of files) if (names.test(file)) this.add(file);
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
    const real = realPath(file);
    const isScenario = file === this.#scenario && /\bid["']?:/.test(text);
    const hasSecretName = !isScenario && (isSecretFile(file) || isSecretFile(real));
    if (
      hasSecretName ||
      knownSecrets().known.has(text.trim()) ||
      secretCells(file, text).length > 0 ||
      /^-----BEGIN[A-Z ]* PRIVATE KEY/.test(text)
    ) {
      this.secretFiles.set(file, text);
      return leaveOut(SECRET);
    }
    if (bytes.includes(0) || !isUtf8(bytes)) return leaveOut('it is binary, so it cannot be searched for secrets');
    if (!isScenario && !isBelow(this.#top, real)) {
      this.outside.set(file, text);
      return leaveOut(OUTSIDE);
    }
    if (this.#bytes + bytes.length > BYTES_MAX) return leaveOut('the files together would exceed 20 MiB');
    this.#bytes += bytes.length;
    this.files.set(file, { text, isExecutable: (status.mode & 0o100) !== 0 });
    return text;
  }

  /** Takes out the files that another file or a command uses as secrets. Call it when all files are added. */
  withholdDeclaredSecrets(commands: string): void {
    const names = new Set(secretFilesOfSettings(commands).map((path) => basename(path)));
    for (const [file, { text }] of this.files) {
      if (text.length > FOLLOWED_BYTES_MAX || file.endsWith('.md')) continue;
      for (const name of secretFilesOfSettings(text)) names.add(basename(name));
      if (/\.ya?ml$/.test(file)) for (const name of secretFilesOfCompose(text)) names.add(name);
    }
    for (const [file, text] of this.outside) if (names.has(basename(file))) this.secretFiles.set(file, text);
    for (const [file, { text }] of this.files) {
      if (!names.has(basename(file))) continue;
      this.files.delete(file);
      this.secretFiles.set(file, text);
      this.leftOut.set(file, SECRET);
    }
  }

  /** Adds what a program needs without naming it. */
  #addImplied(file: string): void {
    const folder = dirname(file);
    if (/\.[cm]?[jt]s$/.test(file)) {
      const root = this.#addNearest(folder, 'package.json', 'package-lock.json');
      if (root !== undefined) this.packages.add(root);
    } else if (file.endsWith('.py')) {
      this.follow(join(folder, '__init__.py'));
      for (const name of ['requirements.txt', 'pyproject.toml']) this.#addNearest(folder, name);
    } else if (file.endsWith('.go')) {
      const root = this.#addNearest(folder, 'go.mod', 'go.sum');
      if (root !== undefined) this.addFolder(root, /(?<!_test)\.go$/);
    }
  }

  /** Adds the nearest file of a name and some beside it, and returns their folder. Gameday's own does not count. */
  #addNearest(folder: string, name: string, ...beside: string[]): string | undefined {
    const root = nearestWith(name, folder);
    if (root === undefined || root === PROJECT_ROOT) return undefined;
    for (const each of [name, ...beside, ...ENVIRONMENT_FILES]) this.add(join(root, each));
    return root;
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

/** Returns the words of a text that may name a file. */
function wordsOf(code: string): Set<string> {
  const quoted = [...code.matchAll(/["']([\p{L}\w ./@-]+\.\w+)["']/gu)].map((match) => match[1]!);
  // In `${folder}/server.js`, the folder is most likely that of the file.
  const words = code.replaceAll('}/', '} ./').match(/[\p{L}\w./@-]+/gu) ?? [];
  const modules = [...code.matchAll(/\bfrom ([\w.]+) import (\([^)]*|.*)/g)].flatMap(([, parent, names]) =>
    (names!.match(/\w+/g) ?? []).map((name) => `${parent}.${name}`),
  );
  return new Set([...quoted, ...words, ...modules]);
}

/**
 * Finds the files that a Compose file uses as secrets, whatever their own names say. Only base names are returned,
 * since a path may be that inside a container.
 */
function secretFilesOfCompose(text: string): string[] {
  const compose = orUndefined(() => parse(text, { merge: true, logLevel: 'silent' }) as ComposeFile | null);
  const secrets = Object.values(compose?.secrets ?? {}).map((secret) => secret?.file);
  const variables = Object.values(compose?.services ?? {})
    .flatMap((service) => service?.env_file ?? [])
    .map((file) => (typeof file === 'string' ? file : file?.path));
  // A variable in a path stands for its default.
  return [...secrets, ...variables]
    .filter((path) => typeof path === 'string')
    .map((path) => basename(path.replace(/\$\{\w+:?-(.*?)\}/g, '$1')));
}
