/** Reads from `/proc` what processes hold, and their limits. A process may have 100,000 descriptors, so long lists are read in parts. */

import { readlinkSync, statSync } from 'node:fs';
import { open, readdir } from 'node:fs/promises';
import { release } from 'node:os';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';

export interface Holdings {
  readonly openFds?: number | undefined;
  /** `maxFds - openFds` is what the process that is closest to its limit can still open. */
  readonly maxFds?: number | undefined;
  readonly threads?: number | undefined;
  readonly maxThreads?: number | undefined;
  readonly memoryLimitBytes?: number | undefined;
}

const LINKS_PER_TURN = 500;
/** A row of `/proc/net/tcp` has its number, both addresses, the state, five other columns, and the inode. */
const TCP_ROW = /^ *\d+: \S+ \S+ (\w\w)(?: +\S+){5} +(\d+) /;
const LISTEN = '0A';

/** The descriptors are unknown if those of one process are, as with another user's before Linux 6.2. */
export async function descriptorsOf(pids: readonly number[]): Promise<Pick<Holdings, 'openFds' | 'maxFds'>> {
  let openFds = 0;
  let headroom = Number.POSITIVE_INFINITY;
  for (const pid of pids) {
    const count = await countDescriptors(pid);
    if (count === undefined) return {};
    openFds += count;
    headroom = Math.min(headroom, (softLimit(pid, 'open files') ?? Number.POSITIVE_INFINITY) - count);
  }
  if (openFds === 0) return {};
  return { openFds, maxFds: Number.isFinite(headroom) ? openFds + headroom : undefined };
}

async function countDescriptors(pid: number): Promise<number | undefined> {
  const folder = `/proc/${pid}/fd`;
  try {
    // Since Linux 6.2, the size of the folder is the number of its entries.
    return statSync(folder).size || (await readdir(folder)).length;
  } catch (error) {
    return hasEnded(error) ? 0 : undefined;
  }
}

function hasEnded(error: unknown): boolean {
  return ['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '');
}

export function threadsOf(pids: readonly number[]): number | undefined {
  const counts = pids.map((pid) => Number(/^Threads:\s*(\d+)/m.exec(textOrEmpty(`/proc/${pid}/status`))?.[1] ?? 0));
  return counts.reduce((sum, count) => sum + count, 0) || undefined;
}

/** Returns undefined if there is no limit, or no such process. */
export function softLimit(pid: number, of: 'open files' | 'processes'): number | undefined {
  const limit = new RegExp(`^Max ${of} +(\\d+)`, 'm').exec(textOrEmpty(`/proc/${pid}/limits`))?.[1];
  return limit === undefined ? undefined : Number(limit);
}

/** The TCP connections of network namespaces at one moment. Members that share a namespace share one reading of it. */
export class ConnectionTables {
  readonly #read = new Map<string, Promise<ReadonlySet<string> | undefined>>();

  /** Counts the connections in the namespace of a process. */
  async countAround(pid: number): Promise<number | undefined> {
    if (!countsCloseWait(release())) return (await this.#inodesAround(pid))?.size;
    return establishedIn(textOrEmpty(`/proc/${pid}/net/snmp`));
  }

  /** Counts the connections that the processes hold. They are in the namespace of the first. */
  async countHeld(pids: readonly number[]): Promise<number | undefined> {
    const connections = await this.#inodesAround(pids[0]!);
    if (connections === undefined) return undefined;
    const held = new Set<string>();
    for (const pid of pids) {
      const descriptors = await readdir(`/proc/${pid}/fd`).catch((error) => (hasEnded(error) ? [] : undefined));
      if (descriptors === undefined) return undefined;
      for (const [index, descriptor] of descriptors.entries()) {
        if (index % LINKS_PER_TURN === LINKS_PER_TURN - 1) await nextTurn();
        const target = orUndefined(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`));
        const inode = target?.match(/^socket:\[(\d+)\]$/)?.[1];
        if (inode !== undefined && connections.has(inode)) held.add(inode);
      }
    }
    return held.size;
  }

  #inodesAround(pid: number): Promise<ReadonlySet<string> | undefined> {
    const namespace = orUndefined(() => readlinkSync(`/proc/${pid}/ns/net`)) ?? String(pid);
    if (!this.#read.has(namespace)) this.#read.set(namespace, readConnections(pid));
    return this.#read.get(namespace)!;
  }
}

/** Since Linux 6.10, the kernel's own count includes CLOSE_WAIT. It costs a hundredth of a table. */
function countsCloseWait(kernel: string): boolean {
  return kernel.localeCompare('6.10', 'en', { numeric: true }) >= 0;
}

/** Reads `CurrEstab` from `/proc/net/snmp`, which has a line of names and a line of values for each protocol. */
export function establishedIn(snmp: string): number | undefined {
  const [names = [], values = []] = (snmp.match(/^Tcp: .*/gm) ?? []).map((line) => line.split(' '));
  const value = values[names.indexOf('CurrEstab')];
  return value === undefined ? undefined : Number(value);
}

async function readConnections(pid: number): Promise<ReadonlySet<string> | undefined> {
  const inodes = new Set<string>();
  const read = async (table: string) => {
    const file = await open(`/proc/${pid}/net/${table}`);
    for await (const row of file.readLines()) {
      const inode = connectionIn(row);
      if (inode !== undefined) inodes.add(inode);
    }
  };
  try {
    await read('tcp');
  } catch {
    return undefined;
  }
  // An empty table costs as much as a short one.
  if (/^TCP6: inuse [1-9]/m.test(textOrEmpty(`/proc/${pid}/net/sockstat6`))) await read('tcp6').catch(() => undefined);
  return inodes;
}

/** Returns the inode of a row's socket, unless that listens or no process holds it, as in TIME_WAIT. */
export function connectionIn(row: string): string | undefined {
  const [, state, inode] = TCP_ROW.exec(row) ?? [];
  return state === LISTEN || inode === '0' ? undefined : inode;
}
