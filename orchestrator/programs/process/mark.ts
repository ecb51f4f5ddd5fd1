/**
 * The mark of a node: a random number that its command hands down to every descendant, so that orphans are found, too.
 *
 * It is a variable of the environment. Programs clear that, or write their title over it (PostgreSQL, Redis, nginx). So on Linux the
 * mark is also the soft limit on file locks: the kernel has ignored that limit since 2.4.25 (getrlimit(2)), children inherit it, and
 * `/proc` shows it.
 */
import { randomInt } from 'node:crypto';
import { accessSync, constants, readFileSync, statSync } from 'node:fs';
import { delimiter, resolve } from 'node:path';

export const MARK_VARIABLE = 'GAMEDAY_NODE_MARK';

/** Marks have 15 digits, as no limit has that a person sets. */
const MARK_MIN = 10 ** 14;
const MARKS = 2 ** 47;

export function newMark(): string {
  return String(MARK_MIN + randomInt(MARKS));
}

/** Linux only. Undefined for a process that has no mark, or has ended. */
export function markOf(pid: number): string | undefined {
  const limit = /^Max file locks +(\d{15}) /m.exec(procFile(pid, 'limits'))?.[1];
  return limit ?? markIn(procFile(pid, 'environ').split('\0'));
}

/** @param environment entries of the form `NAME=value` */
export function markIn(environment: readonly string[]): string | undefined {
  return environment.find((entry) => entry.startsWith(`${MARK_VARIABLE}=`))?.slice(MARK_VARIABLE.length + 1);
}

/**
 * The words that start a command with the mark as its limit: `prlimit` sets it and becomes the command. They stay as they are where
 * that cannot be done, and for a command that cannot be started, so that the error is the command's own.
 * @param path the `PATH` that the command gets
 */
export function withMarkAsLimit(
  words: readonly string[],
  mark: string,
  { path = '', workingDirectory }: { readonly path: string | undefined; readonly workingDirectory: string },
): readonly string[] {
  if (!/^Max file locks +\S+ +unlimited/m.test(procFile(process.pid, 'limits'))) return words;
  const prlimit = findProgram('prlimit', process.env.PATH ?? '', '/');
  if (prlimit === undefined || findProgram(words[0]!, path, workingDirectory) === undefined) return words;
  return [prlimit, `--locks=${mark}:`, '--', ...words];
}

function findProgram(command: string, path: string, workingDirectory: string): string | undefined {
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

/** Empty when the process has ended, or is somebody else's. */
function procFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, 'utf8');
  } catch {
    return '';
  }
}
