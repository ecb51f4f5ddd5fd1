/**
 * A node of the store. It speaks no HTTP: one line of JSON as a command, one as the answer. Node 0 starts as the
 * leader. A leader acknowledges a change before it passes it on, and nobody ever steps down.
 * Arguments: its data directory, its index, its defect, and `host:port` of every node.
 */
import { appendFileSync, existsSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { TransactionStep } from '../../api/connection.ts';
import { type Change, DEFECTS, type Defect, LinesStore } from './store.ts';

const [directory, index, defect, ...addresses] = process.argv.slice(2) as [string, string, Defect, ...string[]];
if (!DEFECTS.includes(defect)) throw new Error(`defect is "${defect}": expected one of ${DEFECTS.join(', ')}`);
const places = addresses.map((address) => ({ host: address.split(':')[0]!, port: Number(address.split(':')[1]) }));
const [own] = places.splice(Number(index), 1);
const logFile = join(directory, 'entries');
const leaderFile = join(directory, 'leader');
const peers = new Map<number, Socket>();
let isLeader = index === '0' || existsSync(leaderFile);

/** Changes that take effect together. With `isSnapshot` they replace all lists of a follower. */
interface Batch {
  readonly changes: readonly Change[];
  readonly isSnapshot?: true;
}

const unsaved: Change[] = [];
const store = new LinesStore(defect, (change) => unsaved.push(change));
const stored = existsSync(logFile) ? readFileSync(logFile, 'utf8').split('\n').slice(0, -1) : [];
for (const line of stored) apply(JSON.parse(line));

function apply({ changes, isSnapshot }: Batch): void {
  if (isSnapshot) store.clearLists();
  for (const change of changes) store.apply(change);
}

function save(batch: Batch): void {
  appendFileSync(defect === 'descriptor-leak' ? openSync(logFile, 'a') : logFile, `${JSON.stringify(batch)}\n`);
}

function pass(peer: Socket, batch: Batch): void {
  peer.write(`${JSON.stringify(['COPY', batch])}\n`);
}

/** Stores what clients have changed, and passes it on. */
function commit(): void {
  if (unsaved.length === 0) return;
  const batch = { changes: unsaved.splice(0) };
  save(batch);
  for (const peer of peers.values()) pass(peer, batch);
}

/** Connects to the peers that have no connection, and sends them everything. */
function reachPeers(): void {
  for (const [position, place] of places.entries()) {
    if (!isLeader || peers.has(position)) continue;
    commit();
    const peer = connect(place).resume();
    peer.on('error', () => undefined).on('close', () => peers.delete(position));
    pass(peer, { changes: store.snapshot, isSnapshot: true });
    peers.set(position, peer);
  }
}

type Command = (...given: never[]) => unknown;

const OF_LEADER: Readonly<Record<string, Command>> = {
  SET: (key: string, value: string) => store.write(key, value),
  CAS: (key: string, expected: string, value: string) => store.compareAndSet(key, expected, value),
  TRANSACT: (steps: readonly TransactionStep[]) => store.transaction(steps),
  APPEND: (name: string, message: string) => store.append(name, message),
  TAKE: (name: string) => store.take(name),
  OPEN: (account: string, balance: number) => store.openAccount(account, balance),
  TRANSFER: (from: string, to: string, amount: number) => store.transfer(from, to, amount),
};

const OF_ALL: Readonly<Record<string, Command>> = {
  COPY(given: Batch) {
    // The snapshot of a second leader lacks what this one has acknowledged since.
    if (isLeader && given.isSnapshot) return;
    const batch = { ...given, changes: given.changes.filter(([, key]) => !store.strikes('diverged', key)) };
    apply(batch);
    save(batch);
  },
  GET: (key: string) => store.read(key),
  ALL: () => Object.fromEntries(store.entries),
  MGET: (keys: readonly string[]) => keys.map((key) => store.entries.get(key) ?? null),
  LIST: (name: string) => store.readList(name),
  ROLE: () => (isLeader ? 'leader' : 'follower'),
  PROMOTE() {
    writeFileSync(leaderFile, '');
    isLeader = true;
  },
};

async function execute(line: string): Promise<{ readonly value?: unknown; readonly error?: string }> {
  const [name, ...given] = JSON.parse(line) as [string, ...never[]];
  const command = OF_ALL[name] ?? OF_LEADER[name];
  if (command === undefined) return { error: `unknown command ${name}` };
  if (name in OF_LEADER && !isLeader) return { error: 'not the leader' };
  const value = await command(...given);
  commit();
  return { value };
}

createServer({ noDelay: true }, (socket) => {
  createInterface(socket)
    .on('error', () => socket.destroy())
    .on('line', async (line) => socket.write(`${JSON.stringify(await execute(line))}\n`));
}).listen(own);
setInterval(reachPeers, 100);
