/** Starts a program in Linux namespaces of its own, and tells whether this process was started so. */
import { readlinkSync } from 'node:fs';
import { systemProgram } from './system_programs.ts';

export type Namespace = 'network' | 'mount';

/** The file of each namespace in `/proc/self/ns`, and its flag of `unshare`. */
const KINDS = { network: { file: 'net', flag: '--net' }, mount: { file: 'mnt', flag: '--mount' } } as const;

/** Lists the namespaces that a process has left, such as `net:[4026531840]`. */
const LEFT_VARIABLE = 'GAMEDAY_LEFT_NAMESPACES';
const PROXY_VARIABLE = /^(https?|all)_proxy$/i;

/**
 * Returns the words that start a command in new namespaces. It keeps the process id. Without root it also gets a user
 * namespace, in which it keeps its user id and has all capabilities: PostgreSQL refuses the id 0.
 */
export function unshareWords(namespaces: readonly Namespace[], isRoot = process.getuid?.() === 0): string[] {
  const user = isRoot ? [] : ['--map-current-user', '--keep-caps'];
  return [systemProgram('unshare'), ...user, ...namespaces.map((kind) => KINDS[kind].flag), '--'];
}

/** Returns the command line and environment with which a command runs in namespaces for which `isInOwn` holds. */
export function inOwn(
  namespaces: readonly Namespace[],
  words: readonly string[],
  environment: NodeJS.ProcessEnv = process.env,
): { readonly words: readonly string[]; readonly environment: NodeJS.ProcessEnv } {
  const hasNetwork = namespaces.includes('network');
  const loopback = hasNetwork ? ['/bin/sh', '-c', '"$0" link set lo up && exec "$@"', systemProgram('ip')] : [];
  // No proxy can be reached from inside, and nodes would ask it for each other.
  const kept = Object.entries(environment).filter(([name]) => !hasNetwork || !PROXY_VARIABLE.test(name));
  return {
    words: [...unshareWords(namespaces), ...loopback, ...words],
    environment: { ...Object.fromEntries(kept), [LEFT_VARIABLE]: namespaces.map(current).join(' ') },
  };
}

/** Whether this process is in a namespace that Gameday has made. Only there may it change the network or mount something. */
export function isInOwn(kind: Namespace): boolean {
  const left = process.env[LEFT_VARIABLE]?.split(' ').find((name) => name.startsWith(`${KINDS[kind].file}:`));
  return left !== undefined && left !== current(kind);
}

/** Whether `inOwn` has started this process, or one of its ancestors. */
export function isInNamespaces(): boolean {
  return process.env[LEFT_VARIABLE] !== undefined;
}

function current(kind: Namespace): string {
  return readlinkSync(`/proc/self/ns/${KINDS[kind].file}`);
}
