/** Counts TCP connections from `/proc`. A process may have 100,000 descriptors, so long lists are read in parts. */

import { readlinkSync } from 'node:fs';
import { open, readdir } from 'node:fs/promises';
import { release } from 'node:os';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { orUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { hasEnded } from './holdings.ts';
import { type ConnectionEnd, connectionIn, currentIn, type Row } from './proc_net.ts';

export interface Connections {
  readonly count: number;
  /** The established ones, if it is known which they are. */
  readonly ends?: readonly ConnectionEnd[];
}

type Table = ReadonlyMap<string, Row>;

const LINKS_PER_TURN = 500;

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
