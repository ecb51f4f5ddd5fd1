/** Counts TCP connections from `/proc`. A process may have 100,000 descriptors, so long lists are read in parts. */

import { readlinkSync } from 'node:fs';
import { open, readdir } from 'node:fs/promises';
import { release } from 'node:os';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { hasEnded } from './holdings.ts';

export interface Connections {
  readonly count: number;
  /** The established ones, if it is known which they are. */
  readonly ends?: readonly ConnectionEnd[];
}

/** The other end of the connection has the two swapped. Each is only for comparing. */
export interface ConnectionEnd {
  readonly own: string;
  readonly peer: string;
}

interface Row extends ConnectionEnd {
  readonly inode: string;
  readonly isEstablished: boolean;
}

type Table = ReadonlyMap<string, Row>;

const LINKS_PER_TURN = 500;
/**
 * A row of `/proc/net/tcp` has its number, both addresses, the state, five other columns, and the inode. The last four bytes of an
 * address are the same whether a socket of IPv4 or of IPv6 shows it.
 */
const TCP_ROW = /^ *\d+: \w*(\w{8}:\w+) \w*(\w{8}:\w+) (\w\w)(?: +\S+){5} +(\d+) /;
const ESTABLISHED = '01';
const LISTEN = '0A';

/** The connections of network namespaces at one moment. Members that share a namespace share one reading of it. */
export class ConnectionTables {
  readonly #tables = new Map<string, Promise<Table | undefined>>();

  /** Returns all connections in the namespace of a process. */
  async around(pid: number): Promise<Connections | undefined> {
    // Since Linux 6.10, the kernel's own count includes CLOSE_WAIT. It costs a hundredth of a table.
    const isCounted = release().localeCompare('6.10', 'en', { numeric: true }) >= 0;
    const count = isCounted ? currentIn(textOrEmpty(`/proc/${pid}/net/snmp`)) : (await this.#tableOf(pid))?.size;
    return count === undefined ? undefined : { count };
  }

  /** Returns the connections that the processes hold. They are in the namespace of the first. */
  async heldBy(pids: readonly number[]): Promise<Connections | undefined> {
    const table = await this.#tableOf(pids[0]!);
    if (table === undefined) return undefined;
    const held = new Set<Row>();
    for (const pid of pids) {
      const descriptors = await readdir(`/proc/${pid}/fd`).catch((error) => (hasEnded(error) ? [] : undefined));
      if (descriptors === undefined) return undefined;
      for (const [index, descriptor] of descriptors.entries()) {
        if (index % LINKS_PER_TURN === LINKS_PER_TURN - 1) await nextTurn();
        const target = orUndefined(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`));
        const row = table.get(target?.match(/^socket:\[(\d+)\]$/)?.[1] ?? '');
        if (row !== undefined) held.add(row);
      }
    }
    return { count: held.size, ends: [...held].filter(({ isEstablished }) => isEstablished) };
  }

  #tableOf(pid: number): Promise<Table | undefined> {
    const namespace = orUndefined(() => readlinkSync(`/proc/${pid}/ns/net`)) ?? String(pid);
    if (!this.#tables.has(namespace))
      this.#tables.set(
        namespace,
        readTable(pid).catch(() => undefined),
      );
    return this.#tables.get(namespace)!;
  }
}

/** Reads `CurrEstab` from `/proc/net/snmp`, which has a line of names and a line of values for each protocol. */
export function currentIn(snmp: string): number | undefined {
  const [names = [], values = []] = (snmp.match(/^Tcp: .*/gm) ?? []).map((line) => line.split(' '));
  const value = values[names.indexOf('CurrEstab')];
  return value === undefined ? undefined : Number(value);
}

async function readTable(pid: number): Promise<Table> {
  // An empty table costs as much as a short one.
  const hasIPv6 = /^TCP6: inuse [1-9]/m.test(textOrEmpty(`/proc/${pid}/net/sockstat6`));
  const table = new Map<string, Row>();
  for (const name of hasIPv6 ? ['tcp', 'tcp6'] : ['tcp']) {
    const file = await open(`/proc/${pid}/net/${name}`);
    for await (const line of file.readLines()) {
      const row = connectionIn(line);
      if (row !== undefined) table.set(row.inode, row);
    }
  }
  return table;
}

/** Returns undefined for a listener, and for a socket that no process holds, as in TIME_WAIT. */
export function connectionIn(line: string): Row | undefined {
  const [, own = '', peer = '', state, inode = '0'] = TCP_ROW.exec(line) ?? [];
  return state === LISTEN || inode === '0' ? undefined : { own, peer, inode, isEstablished: state === ESTABLISHED };
}
