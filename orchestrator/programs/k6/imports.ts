/** Reads a load script with the files that it imports, and checks that k6 can load them. k6 itself would fail only after the nodes have started. */

import { existsSync } from 'node:fs';
import { dirname, join, parse, relative, resolve, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { isFile } from '../../../basics/or_undefined.ts';
import { nearest } from '../../../basics/suggestion.ts';
import { K6_LIBRARY, k6Library, writeHomeLibrary } from '../../files/home_library.ts';
import { type Code, type Import, isTypeScript, joinCode, readCode } from '../../files/javascript/code.ts';
import type { Problem } from '../../model/problems.ts';

/** Matches a file path. Any other import must be a k6 module or a URL, or k6 does not load it. */
const IS_PATH = /^\.{0,2}\//;
const K6_MODULE_OR_URL = /^(k6$|k6\/|\w+:\/\/)/;
const LIBRARY_SOURCE = join(PROJECT_ROOT, 'loadtests/lib') + sep;

/**
 * Returns the syntax errors and the unresolved imports of the script and of the files that it imports. It writes the home's k6
 * library if one of them needs it.
 */
export function scriptProblems(home: string, script: string): Problem[] {
  const library = join(home, K6_LIBRARY) + sep;
  // Gameday's library has no such mistakes, and parsing it would delay the command.
  const isOwn = (each: Import) => ![library, LIBRARY_SOURCE].some((folder) => resolveImport(each).startsWith(folder));
  const read = (isFollowed: typeof isOwn) => joinCode([...follow(script, isFollowed)].map(readCode));
  if (read(isOwn).imports.some((each) => resolveImport(each).startsWith(library))) writeHomeLibrary(home);
  // k6 may never reach a `require`, so the file behind it can hold anything.
  const { imports, syntaxErrors } = read((each) => isOwn(each) && !each.isCall);
  const broken = syntaxErrors.map((each) => ({ ...each, message: `syntax error: ${each.message}` }));
  const lost = imports
    .filter((each) => !isFound(each) && isLoaded(each))
    .map((each) => ({ ...each, message: whyLost(home, each) }));
  return [...broken, ...lost].map(({ file, line, column, message }) => ({
    severity: 'error',
    file: relative(home, file),
    line,
    column,
    message,
  }));
}

/** Returns the script, and each file that it imports. */
export function filesOf(script: string): string[] {
  return [...follow(script)];
}

/** Whether the script or a file that it imports has this name. It parses no more files than it must. */
export function usesName(script: string, name: string): boolean {
  for (const file of follow(script)) if (readCode(file).names.includes(name)) return true;
  return false;
}

function* follow(file: string, isFollowed = (_: Import) => true, seen = new Set<string>()): Iterable<string> {
  if (seen.has(file) || !isFile(file)) return;
  seen.add(file);
  yield file;
  for (const each of readCode(file).imports)
    if (IS_PATH.test(each.path) && isFollowed(each)) yield* follow(resolveImport(each), isFollowed, seen);
}

/** Returns what the script and the files that it imports hold. */
export function codeOf(script: string): Code {
  return joinCode(filesOf(script).map(readCode));
}

export function importsModule({ imports }: Code, pattern: RegExp): boolean {
  return imports.some(({ path }) => pattern.test(path));
}

/** Returns whether the script may hold or load code that `codeOf` does not see. `require` may compute a URL. */
export function mayLoadMore(script: string): boolean {
  const code = codeOf(script);
  return code.unread.length > 0 || importsModule(code, /^https:/) || code.calls.some(({ name }) => name === 'require');
}

function isFound(each: Import): boolean {
  return IS_PATH.test(each.path) ? isFile(resolveImport(each)) : K6_MODULE_OR_URL.test(each.path);
}

function resolveImport({ file, path }: Import): string {
  return resolve(dirname(file), path);
}

/** Whether k6 is sure to load the import. From TypeScript, it drops one of which only types are used. */
function isLoaded({ file, isCall, names }: Import): boolean {
  if (isCall) return false;
  return !isTypeScript(file) || names.length === 0 || names.some((name) => readCode(file).names.includes(name));
}

function whyLost(home: string, each: Import): string {
  const { file, path } = each;
  if (!IS_PATH.test(path)) return `${path} is a package, and k6 loads only files and URLs`;
  if (existsSync(resolveImport(each))) return `${path} is a folder: import a file in it`;
  return `${path} does not exist${remedy(home, file, path)}`;
}

/** Suggests a fix for a path that does not exist. */
function remedy(home: string, file: string, path: string): string {
  const isOfLibrary = resolve(dirname(file), dirname(path)) === resolve(home, K6_LIBRARY);
  return isOfLibrary ? `: Gameday's library has ${k6Library().join(', ')}` : similar(home, file, path);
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
