/**
 * The mark of a node is a random number that all descendants of its command inherit, so that even orphans are found.
 *
 * It is an environment variable. Some programs clear their environment or overwrite it with their title (PostgreSQL,
 * Redis, nginx). So on Linux the mark is also the soft limit on file locks: the kernel has ignored that limit since
 * 2.4.25 (getrlimit(2)), children inherit it, and `/proc` shows it.
 */
import { randomInt } from 'node:crypto';
import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';
import { textOrEmpty } from '../../../basics/or_undefined.ts';

export const MARK_VARIABLE = 'GAMEDAY_NODE_MARK';

/** Marks have 15 digits, so that they cannot be mistaken for a real limit. */
const MARK_MIN = 10 ** 14;
const MARKS = 2 ** 47;

export function newMark(): string {
  return String(MARK_MIN + randomInt(MARKS));
}

/** Returns the mark of a process, on Linux only. Undefined if it has none or has ended. */
export function markOf(pid: number): string | undefined {
  const limit = /^Max file locks +(\d{15}) /m.exec(textOrEmpty(`/proc/${pid}/limits`))?.[1];
  return limit ?? markIn(textOrEmpty(`/proc/${pid}/environ`).split('\0'));
}

/** Finds the mark among environment entries of the form `NAME=value`. */
export function markIn(environment: readonly string[]): string | undefined {
  return environment.find((entry) => entry.startsWith(`${MARK_VARIABLE}=`))?.slice(MARK_VARIABLE.length + 1);
}

/**
 * Prefixes a command line with `prlimit`, which sets the mark as the limit and then executes the command. The line is
 * unchanged if that is not possible, or if the command cannot be started, so that the error names the command.
 * @param path the `PATH` that the command gets
 */
export function withMarkAsLimit(
  words: readonly string[],
  mark: string,
  { path = '', workingDirectory }: { readonly path: string | undefined; readonly workingDirectory: string },
): readonly string[] {
  if (process.platform !== 'linux') return words;
  if (!/^Max file locks +\S+ +unlimited/m.test(textOrEmpty('/proc/self/limits'))) return words;
  const prlimit = findProgram('prlimit', process.env.PATH ?? '', '/');
  if (prlimit === undefined || findProgram(words[0]!, path, workingDirectory) === undefined) return words;
  return [prlimit, `--locks=${mark}:`, '--', ...words];
}

/** Returns the file that would be executed for the command, or undefined if there is none. */
export function findProgram(command: string, path: string, workingDirectory: string): string | undefined {
  const folders = command.includes('/') ? [''] : path.split(delimiter);
  return folders.map((folder) => resolve(workingDirectory, folder, command)).find(isProgram);
}

function isProgram(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
