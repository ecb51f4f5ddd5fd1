/**
 * Lets an account reach chosen paths below folders that it may not enter, such as `/root`. Its command gets a mount namespace
 * in which each such folder is an empty one that has only these paths. Nothing changes for other processes.
 */
import { lstatSync, readlinkSync, type Stats, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { Owner } from '../../files/owned_tree.ts';
import { shellWord } from '../../model/shell_word.ts';
import { hasCapability } from '../../programs/capabilities.ts';
import { isInOwn } from '../../programs/namespaces/own.ts';
import { findProgram } from '../../programs/process/mark.ts';

/** A folder that the account may not enter, and the paths that stay visible in the empty folder that is mounted over it. */
export interface Cover {
  readonly folder: string;
  readonly paths: readonly string[];
}

/** A path may lead through this many symbolic links, as in the kernel. */
const LINKS_MAX = 40;

export function isClosed(stats: Stats, { uid, gid }: Owner): boolean {
  const bit = stats.uid === uid ? 0o100 : stats.gid === gid ? 0o010 : 0o001;
  return stats.isDirectory() && (stats.mode & bit) === 0;
}

/**
 * Returns the covers that make the paths reachable, outer ones first. There are none if the account already reaches them.
 * @param paths absolute paths; missing ones and folders that the account may not enter are ignored
 */
export function coversFor(paths: readonly string[], account: Owner): Cover[] {
  const wanted = new Set(paths.flatMap((path) => resolveWithLinks(path, account)));
  const covers = new Map<string, string[]>();
  for (const path of [...wanted].sort()) {
    let cover: string | undefined;
    for (const folder of foldersAbove(path)) {
      if (wanted.has(folder)) cover = undefined;
      else if (cover === undefined && isClosed(statSync(folder), account)) cover = folder;
    }
    if (cover !== undefined) covers.set(cover, [...(covers.get(cover) ?? []), path]);
  }
  return [...covers]
    .map(([folder, inside]) => ({ folder, paths: inside }))
    .sort((a, b) => a.folder.length - b.folder.length);
}

/** Returns the ancestors of a path, from the root down. */
export function foldersAbove(path: string): string[] {
  return path === dirname(path) ? [] : [...foldersAbove(dirname(path)), dirname(path)];
}

/**
 * Resolves a path, and returns the symbolic links on the way and its end. It stops at anything that the account owns, since a node
 * may have put a link there.
 */
function resolveWithLinks(path: string, account: Owner): string[] {
  const links: string[] = [];
  const rest = path.split(sep);
  let place: string = sep;
  while (rest.length > 0 && links.length < LINKS_MAX) {
    const next = join(place, rest.shift()!);
    const stats = statsOf(next);
    if (stats === undefined) return [];
    if (stats.uid === account.uid) return stats.isSymbolicLink() ? links : [...links, next];
    if (stats.isSymbolicLink()) {
      links.push(next);
      const target = readlinkSync(next);
      rest.unshift(...target.split(sep));
      if (isAbsolute(target)) place = sep;
    } else place = next;
  }
  return isClosed(statSync(place), account) ? links : [...links, place];
}

/** Like `lstatSync`, but returns undefined for any error, as for a text that is no path. */
export function statsOf(path: string): Stats | undefined {
  return orUndefined(() => lstatSync(path));
}

/** Whether this process may mount covers. Root in an unprivileged container may not. */
export function mayCover(): boolean {
  return hasCapability('SYS_ADMIN');
}

/** Returns the words that run a command behind the covers, with the same process id. */
export function behindCovers(covers: readonly Cover[], workingDirectory: string, words: readonly string[]): string[] {
  if (covers.length === 0) return [...words];
  const mount = `${shellWord(program('mount'))} --no-mtab --no-canonicalize`;
  const script = [...covers.flatMap((cover) => mountCommands(cover, mount)), `cd ${shellWord(workingDirectory)}`];
  // The new namespace must lose a disk when the run unmounts it, or the disk would stay in use.
  const sharing = isInOwn('mount') ? inShell([`${mount} --make-rshared /`]) : [];
  return [...sharing, program('unshare'), '--mount', '--propagation=slave', '--', ...inShell(script), ...words];
}

/**
 * Returns the shell commands that mount a cover. The shell's working directory is the covered folder, so it still reaches the
 * original files.
 */
function mountCommands({ folder, paths }: Cover, mount: string): string[] {
  const folders = paths.map((path) => (lstatSync(path).isDirectory() ? path : dirname(path)));
  const show = (path: string) => {
    const [stats, target] = [lstatSync(path), shellWord(path)];
    if (stats.isSymbolicLink()) return [`${shellWord(program('ln'))} -s -- ${shellWord(readlinkSync(path))} ${target}`];
    const source = shellWord(join('/proc/self/cwd', relative(folder, path)));
    return [...(stats.isDirectory() ? [] : [`: >${target}`]), `${mount} --rbind ${source} ${target}`];
  };
  return [
    `cd ${shellWord(folder)}`,
    `${mount} -t tmpfs -o mode=755,nosuid,nodev gameday ${shellWord(folder)}`,
    `(umask 022 && ${shellWord(program('mkdir'))} -p ${folders.map(shellWord).join(' ')})`,
    ...paths.flatMap(show),
  ];
}

/**
 * Runs the lines in Bash, which passes on variables with names such as `node.name`, while dash drops them. With `-p`, Bash reads
 * no start-up file.
 */
function inShell(lines: readonly string[]): string[] {
  const bash = program('bash');
  const shell = isAbsolute(bash) ? [bash, '-p'] : ['/bin/sh'];
  return [...shell, '-ec', [...lines, 'exec "$@"'].join('\n'), 'gameday'];
}

function program(name: string): string {
  return findProgram(name, `/usr/bin:/bin:${process.env.PATH ?? ''}`, '/') ?? name;
}
