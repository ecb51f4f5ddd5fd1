/**
 * The files of a home for a system of your own, made from `templates/`, the home of a system called `mysystem`. What changes on the way
 * is the name, and how nodes are started or where they run. No file names a path outside of the home.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { makeFolder } from '../../files/data_directory.ts';

export interface HomeOptions {
  readonly name: string;
  /** How a node is started: program and arguments, in the home. Neither this nor `targets`: as the template says. */
  readonly command?: readonly string[];
  /** Base URLs of nodes that run already. */
  readonly targets?: readonly string[];
}

export interface HomeFile {
  /** From the home. */
  readonly path: string;
  readonly text: string;
}

const TEMPLATES = join(import.meta.dirname, 'templates');
const TEMPLATE_NAME = 'mysystem';
/** `// #region command`: only where nodes are started. `// #region targets`: only where they run already. */
const REGION = /^ *\/\/ #region (\w+)\n([\s\S]*?)^ *\/\/ #endregion\n(\n?)/gm;

/** Every file of the home, in the order in which a person reads them. */
export function homeFiles(options: HomeOptions): HomeFile[] {
  return globSync('**/*.*', { cwd: TEMPLATES })
    .map((path) => path.replaceAll(sep, '/'))
    .sort((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1))
    .map((path) => {
      const target = path
        .replaceAll(TEMPLATE_NAME, options.name)
        .replaceAll(titleOf(TEMPLATE_NAME), titleOf(options.name));
      const text = readFileSync(join(TEMPLATES, path), 'utf8');
      return {
        path: target,
        text: path === 'system.ts' ? manifest(named(text, options.name), options) : named(text, options.name),
      };
    });
}

/** Those of the files that are there already, as paths from the home. */
export function inTheWay(directory: string, files: readonly HomeFile[]): string[] {
  return files.map(({ path }) => path).filter((path) => existsSync(join(directory, path)));
}

/** Never overwrites: rejects what is there already with EEXIST. */
export function writeHome(directory: string, files: readonly HomeFile[]): void {
  for (const { path, text } of files) {
    makeFolder(dirname(join(directory, path)), 'make it writable, or choose another directory');
    writeFileSync(join(directory, path), text, { flag: 'wx' });
  }
}

/** `my-system` → `MySystem`: how the names of its alerts begin. */
export function titleOf(name: string): string {
  return name.replaceAll(/(^|-)([a-z0-9])/g, (_, _dash, letter: string) => letter.toUpperCase());
}

const NAME = /^[a-z][a-z0-9-]{0,39}$/;

/** The nearest name that a system can have; `name` itself when it can have that one. */
export function nearestName(name: string): string {
  if (NAME.test(name)) return name;
  const words = name.replaceAll(/([a-z0-9])([A-Z])/g, '$1-$2').toLowerCase();
  const plain = words.replaceAll(/[^a-z0-9]+/g, '-').replaceAll(/^[^a-z]+|-+$/g, '');
  return plain.slice(0, 40).replace(/-+$/, '') || TEMPLATE_NAME;
}

/** What a person reads first comes first. */
function rank(path: string): number {
  const order = ['README', 'system', 'loadtests/', 'scenarios/', 'rules/', 'runbooks/'];
  const place = order.findIndex((start) => path.startsWith(start));
  return place < 0 ? order.length : place;
}

function named(text: string, name: string): string {
  return text.replaceAll(TEMPLATE_NAME, name).replaceAll(titleOf(TEMPLATE_NAME), titleOf(name));
}

function manifest(text: string, { command, targets }: HomeOptions): string {
  const kept = targets === undefined ? 'command' : 'targets';
  const whole = text.replace(REGION, (_, region: string, body: string, blank: string) =>
    region === kept ? body + blank : '',
  );
  if (targets !== undefined) {
    const count = Math.max(9, targets.length);
    return whole
      .replace(/targets: \[.*\]/, () => `targets: [${targets.map(quoted).join(', ')}]`)
      .replace(/nodes: \{.*\}/, `nodes: { default: ${targets.length}, min: 1, max: ${count} }`);
  }
  const [program, ...parameters] = command ?? [];
  if (program === undefined) return whole;
  return whole
    .replace(/command: '.*'/, () => `command: ${quoted(program)}`)
    .replace(/arguments: \[.*\]/, () => `arguments: [${parameters.map(quoted).join(', ')}]`);
}

function quoted(text: string): string {
  return `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'").replaceAll('\n', '\\n')}'`;
}
