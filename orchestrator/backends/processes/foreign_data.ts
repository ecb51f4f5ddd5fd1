/** Refuses a command that names the data folder of a server that already runs on this machine. Only Linux shows such folders. */

import { constants, lstatSync, readdirSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import type { NodeCommand } from '../../../api/system.ts';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { GamedayError } from '../../model/error.ts';
import { listeningPorts } from '../../programs/process/listening.ts';
import { markOf } from '../../programs/process/mark.ts';

const ABSOLUTE_PATH = /(?<![\w./:])\/[^\s"',;:]+/g;
/** Interpreters run many different servers, so their name does not identify one. */
const INTERPRETER = /^(node|bun|deno|npm|npx|java|dotnet|python|ruby|perl|php|sh|bash|env)[\d.]*$/;
/** Linux cuts the name of a process to this length. */
const NAME_LENGTH_MAX = 15;
const STICKY = 0o1000;

interface OwnFolders {
  readonly home: string;
  readonly dataDirectory: string;
}

/**
 * A folder counts as a server's if a process that Gameday did not start works in it, and either a pid file there names it
 * (PostgreSQL), or it is the command's program and listens on a port (Redis, NATS).
 * @throws PROCESS_START
 */
export function refuseForeignData(name: string, command: NodeCommand, { home, dataDirectory }: OwnFolders): void {
  if (process.platform !== 'linux') return;
  const folders = pathsIn(command, dataDirectory).filter((path) => isFolder(path) && !isWithin(realPath(home), path));
  if (folders.length === 0) return;
  const pidsByFolder = new Map(folders.map((folder) => [folder, pidsInFiles(folder)]));
  for (const pid of readdirSync('/proc').map(Number).filter(Number.isInteger)) {
    const program = textOrEmpty(`/proc/${pid}/comm`).trim();
    const isSame = isSameProgram(program, command);
    const isNamedIn = (folder: string) => pidsByFolder.get(folder)!.includes(pid);
    const suspects = folders.filter((each) => isSame || isNamedIn(each));
    if (suspects.length === 0 || markOf(pid) !== undefined) continue;
    const folder = suspects.find((each) => worksIn(pid, each));
    if (folder === undefined) continue;
    if (!isNamedIn(folder) && (listeningPorts([pid]) ?? []).length === 0) continue;
    throw new GamedayError(
      'PROCESS_START',
      `cannot start ${name}: ${folder} holds the data of a server that is already running (${program}, process ${pid})`,
      { hint: 'keep the data in `node.dataDirectory`, and make sure that no other server uses that folder' },
    );
  }
}

/** Whether the folder is the process' working directory, or holds a file other than a log that it has open for writing. */
function worksIn(pid: number, folder: string): boolean {
  if (orUndefined(() => readlinkSync(`/proc/${pid}/cwd`)) === folder) return true;
  // A folder such as /tmp holds the files of many programs.
  if (statSync(folder).mode & STICKY) return false;
  const descriptors = orUndefined(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  return descriptors.some((descriptor) => {
    const link = `/proc/${pid}/fd/${descriptor}`;
    const file = orUndefined(() => (lstatSync(link).mode & constants.S_IWUSR ? readlinkSync(link) : '')) ?? '';
    return Number(descriptor) > 2 && isWithin(file, folder) && !file.endsWith('.log');
  });
}

function isWithin(path: string, folder: string): boolean {
  return (path + sep).startsWith(join(folder, sep));
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}

/** The existing paths that the command names in its arguments, variables and files, with symbolic links resolved. */
function pathsIn({ arguments: words, environment = {}, files = {} }: NodeCommand, dataDirectory: string): string[] {
  const texts = [...words, ...Object.values(environment), ...Object.values(files)].map(String);
  const paths = texts.flatMap((text) => [
    ...(text.startsWith('/') ? [text] : []),
    ...(text.match(ABSOLUTE_PATH) ?? []),
  ]);
  return [dataDirectory, ...paths].map(realPath).filter((path) => path !== '');
}

function pidsInFiles(folder: string): number[] {
  const files = globSync('*.pid', { cwd: folder, absolute: true, deep: 1 });
  return files.map((file) => Number.parseInt(textOrEmpty(file), 10));
}

function isSameProgram(program: string, { command }: NodeCommand): boolean {
  return !INTERPRETER.test(program) && program === basename(command).slice(0, NAME_LENGTH_MAX);
}

function realPath(path: string): string {
  return orUndefined(() => realpathSync(path)) ?? '';
}
