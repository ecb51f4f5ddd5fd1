/** Finds the ports on which processes listen, in whichever network namespace they are. */

import { readdirSync, readFileSync, readlinkSync } from 'node:fs';

/** The tables of `/proc/PID/net`, each with the state of a socket that waits for clients. */
const TABLES = { tcp: '0A', tcp6: '0A', udp: '07', udp6: '07' };

/**
 * Returns the TCP and UDP ports, or undefined if they cannot be seen: outside Linux, or without the right to inspect the
 * processes.
 * @param wanted ends the search once it is found: for each table, the kernel walks the sockets of the whole machine
 */
export function listeningPorts(pids: readonly number[], wanted?: number): number[] | undefined {
  if (process.platform !== 'linux') return undefined;
  const ports = new Set<number>();
  try {
    for (const pid of pids)
      for (const port of readPorts(pid)) {
        if (port === wanted) return [port];
        ports.add(port);
      }
  } catch {
    return undefined;
  }
  return [...ports].sort((a, b) => a - b);
}

function* readPorts(pid: number): Iterable<number> {
  const descriptors = unlessGone(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  const open = descriptors.map((descriptor) => unlessGone(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`)));
  if (!open.some((target) => target?.startsWith('socket:'))) return;
  for (const [table, waiting] of Object.entries(TABLES)) {
    const lines = unlessGone(() => readFileSync(`/proc/${pid}/net/${table}`, 'utf8'))?.split('\n') ?? [];
    yield* lines
      .map((line) => line.trim().split(/\s+/))
      .filter(([, , , state, , , , , , inode]) => state === waiting && open.includes(`socket:[${inode}]`))
      .map(([, address]) => Number.parseInt(address!.split(':')[1]!, 16));
  }
}

/** Returns the result of `read`, or undefined if the process or the descriptor has ended meanwhile. */
function unlessGone<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) return undefined;
    throw error;
  }
}
