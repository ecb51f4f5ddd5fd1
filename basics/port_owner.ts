/** Finds the process that listens on a port, so that an error message can name it. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readlinkSync } from 'node:fs';
import { orUndefined, textOrEmpty } from './or_undefined.ts';

export interface PortOwner {
  readonly pid: number;
  readonly command: string;
}

/** Returns undefined if the process belongs to another user, or if `lsof` is needed and missing. */
export function portOwner(port: number): PortOwner | undefined {
  const pid = process.platform === 'linux' ? findListenerInProc(port) : findListenerWithLsof(port);
  return pid === undefined ? undefined : { pid, command: readCommandLine(pid) };
}

const LISTEN = '0A';

function findListenerInProc(port: number): number | undefined {
  const inodes = new Set(listeningInodes(port));
  if (inodes.size === 0) return undefined;
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.map(Number).find((pid) => socketInodes(pid).some((inode) => inodes.has(inode)));
}

/** Returns the inodes of the TCP sockets that listen on the port. Linux only. */
export function listeningInodes(port: number): string[] {
  const hex = port.toString(16).toUpperCase().padStart(4, '0');
  return ['/proc/net/tcp', '/proc/net/tcp6']
    .flatMap((table) => textOrEmpty(table).split('\n'))
    .map((line) => line.trim().split(/\s+/))
    .filter((fields) => fields[1]?.endsWith(`:${hex}`) && fields[3] === LISTEN)
    .map((fields) => fields[9]!);
}

/** Returns the inodes of the sockets that a process holds. Linux only. */
export function socketInodes(pid: number): string[] {
  const inodes: string[] = [];
  for (const descriptor of orUndefined(() => readdirSync(`/proc/${pid}/fd`)) ?? []) {
    const inode = orUndefined(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`))?.match(/^socket:\[(\d+)\]$/)?.[1];
    if (inode !== undefined) inodes.push(inode);
  }
  return inodes;
}

function findListenerWithLsof(port: number): number | undefined {
  const pid = Number(output('lsof', ['-nP', `-iTCP:${port}`, '-sTCP:LISTEN', '-t']).split('\n')[0]);
  return pid > 0 ? pid : undefined;
}

function readCommandLine(pid: number): string {
  const line =
    process.platform === 'linux'
      ? textOrEmpty(`/proc/${pid}/cmdline`).replaceAll('\0', ' ')
      : output('ps', ['-o', 'command=', '-p', String(pid)]);
  return line.trim();
}

function output(command: string, words: readonly string[]): string {
  return (
    orUndefined(() => execFileSync(command, words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] })) ?? ''
  );
}
