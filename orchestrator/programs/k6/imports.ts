/** Checks that k6 will find a load script's imports. k6 itself would fail only after the nodes have started. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, parse, relative, resolve, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { nearest } from '../../../basics/suggestion.ts';
import { K6_LIBRARY, k6Library, writeHomeLibrary } from '../../files/home_library.ts';

export interface UnresolvedImport {
  /** The importing file, relative to the home. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

interface Import {
  /** The absolute path of the importing file. */
  readonly file: string;
  readonly source: string;
  readonly at: number;
  readonly path: string;
}

/** Matches an import and captures its path. It skips `import type`, which k6 strips. */
const IMPORT = /^[ \t]*(?:import|export)\s+(?!type\s)(?:[^'";]*?\sfrom\s*)?['"]([^'"]+)['"]/gm;
/** Matches a comment, or a string literal, in which comment markers mean nothing. */
const COMMENT = /"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\.|[^`\\])*`|\/\*[\s\S]*?\*\/|\/\/[^\n]*/g;
/** Matches a file path. Any other import must be a k6 module or a URL, or k6 does not load it. */
const IS_PATH = /^\.{0,2}\//;
const K6_MODULE_OR_URL = /^(k6$|k6\/|\w+:\/\/)/;
/** Matches the import of a URL, and `require`, which may compute one. */
const URL_OR_REQUIRE = /\b(?:from|import)\s*['"]https:|\brequire\s*\(/;

/** The script of the ready-made workloads does not change, and each trial asks for its many files several times. */
const OF_WORKLOADS = join(PROJECT_ROOT, 'loadtests/workloads/main.ts');
let sourcesOfWorkloads: readonly string[] | undefined;

/**
 * Returns the unresolved imports of the script and of the files that it imports. It writes the home's k6 library if one of them
 * needs it.
 */
export async function unresolvedImports(home: string, script: string): Promise<UnresolvedImport[]> {
  const imports = collectImports(script);
  const library = join(home, K6_LIBRARY) + sep;
  if (imports.some((each) => resolveImport(each).startsWith(library))) writeHomeLibrary(home);
  const lost: UnresolvedImport[] = [];
  for (const each of imports) if (!isFound(each) && (await isKept(each))) lost.push(describe(home, each));
  return lost;
}

/** Returns the script, and each file that it imports. */
export function filesOf(script: string): string[] {
  const files = new Set<string>();
  collectImports(script, files);
  return [...files];
}

/** Returns the text of the script and of each file that it imports, without comments. */
export function sourcesOf(script: string): readonly string[] {
  const read = () => filesOf(script).map((file) => withoutComments(readFileSync(file, 'utf8')));
  if (script !== OF_WORKLOADS) return read();
  sourcesOfWorkloads ??= read();
  return sourcesOfWorkloads;
}

/** Returns whether the script may load code that `sourcesOf` does not see. */
export function mayLoadMore(script: string): boolean {
  return sourcesOf(script).some((source) => URL_OR_REQUIRE.test(source));
}

/** Returns the imports of the file and, recursively, of the files that it imports. */
function collectImports(script: string, seen = new Set<string>()): Import[] {
  if (seen.has(script) || !existsSync(script)) return [];
  seen.add(script);
  const source = readFileSync(script, 'utf8');
  const own = [...withoutComments(source).matchAll(IMPORT)].map((found) => {
    const path = found[1]!;
    return { file: script, source, at: found.index + found[0].lastIndexOf(path), path };
  });
  return [...own, ...own.flatMap((each) => (IS_PATH.test(each.path) ? collectImports(resolveImport(each), seen) : []))];
}

/** Replaces comments with spaces, so that positions stay the same. */
function withoutComments(source: string): string {
  return source.replaceAll(COMMENT, (found) => (found.startsWith('/') ? found.replaceAll(/[^\n]/g, ' ') : found));
}

function isFound(each: Import): boolean {
  return IS_PATH.test(each.path) ? existsSync(resolveImport(each)) : K6_MODULE_OR_URL.test(each.path);
}

function resolveImport({ file, path }: Import): string {
  return resolve(dirname(file), path);
}

/** Whether the import survives compilation. k6 drops an import of which only types are used. */
async function isKept({ source, path }: Import): Promise<boolean> {
  const { createJiti } = await import('jiti');
  const code = createJiti(import.meta.url, { fsCache: false }).transform({ source, ts: true });
  return code.includes(`"${path}"`) || code.includes(`'${path}'`);
}

function describe(home: string, { file, source, at, path }: Import): UnresolvedImport {
  const before = source.slice(0, at).split('\n');
  const place = { file: relative(home, file), line: before.length, column: before.at(-1)!.length + 1 };
  const what = IS_PATH.test(path) ? 'does not exist' : 'is a package, and k6 loads only files and URLs';
  return { ...place, message: `${path} ${what}${remedy(home, file, path)}` };
}

/**
 * Suggests a fix. Homes of earlier versions import the library from a clone of Gameday or from the package `gameday`.
 */
function remedy(home: string, file: string, path: string): string {
  if (!/(\/loadtests\/lib|\/\.gameday\/k6|^gameday\/k6)\/[^/]+$/.test(path))
    return IS_PATH.test(path) ? similar(home, file, path) : '';
  const name = path.split('/').at(-1)!;
  if (!k6Library().includes(name)) return `: Gameday's library has ${k6Library().join(', ')}`;
  return `: import ${relative(dirname(file), join(home, K6_LIBRARY, name))} instead; Gameday writes it`;
}

/** Suggests another script of the home with a similar name. */
function similar(home: string, file: string, path: string): string {
  const found = globSync('**/*.{js,ts}', { cwd: join(home, 'loadtests'), ignore: '**/node_modules/**' });
  const scripts = found
    .sort()
    .map((other) => resolve(home, 'loadtests', other))
    .filter((other) => other !== file);
  const byName = new Map(scripts.map((other) => [parse(other).name, other]));
  const name = nearest(parse(path).name, [...byName.keys()]);
  if (name === undefined) return '';
  return ` — did you mean "${relative(dirname(file), byName.get(name)!).replace(/^(?!\.)/, './')}"?`;
}
