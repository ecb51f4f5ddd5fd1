/** Lists this machine's TCP connections, with their processes and byte counts. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { socketInodes } from '../../../basics/port_owner.ts';

/** One end of a connection. If both ends are on this machine, the two ports identify it. */
export interface Socket {
  readonly port: number;
  readonly peerPort: number;
  /** An IP address. */
  readonly peerHost: string;
  /** False once the socket is closing. Linux lists such a socket for another minute. */
  readonly isOpen: boolean;
  /** The owning process, if it is among the requested ones. */
  readonly pid: number | undefined;
}

/** Bytes that a socket has carried since it was opened. */
export interface ByteCounts {
  readonly port: number;
  readonly received: number;
  readonly sent: number;
}

const EXEC_OPTIONS = { timeout: 5000, maxBuffer: 256 * 1024 * 1024 };
/** States in `/proc/net/tcp`. */
const ESTABLISHED = '01';
const LISTEN = '0A';

export function socketName({ port, peerPort }: Pick<Socket, 'port' | 'peerPort'>): string {
  return `${port}-${peerPort}`;
}

/** Returns the name of the other end. */
export function peerName({ port, peerPort }: Socket): string {
  return socketName({ port: peerPort, peerPort: port });
}

/**
 * Returns the machine's TCP sockets by `socketName`.
 * @param pids the processes whose sockets get a `pid`
 */
export async function readSockets(pids: readonly number[]): Promise<ReadonlyMap<string, Socket>> {
  const sockets = process.platform === 'linux' ? socketsFromProc(pids) : await socketsFromLsof(pids);
  return new Map(sockets.map((socket) => [socketName(socket), socket]));
}

/** Maps the inode of each socket of these processes to its process id. Linux only; much faster than `readSockets`. */
export function socketHolders(pids: readonly number[]): ReadonlyMap<string, number> {
  return new Map(pids.flatMap((pid) => socketInodes(pid).map((inode) => [inode, pid] as const)));
}

function socketsFromProc(pids: readonly number[]): Socket[] {
  const holders = socketHolders(pids);
  const tables = ['tcp', 'tcp6'].map((name) => textOrEmpty(`/proc/net/${name}`));
  // A row has its number, both addresses, the state, five other columns, and the inode.
  const rows = tables.join('').matchAll(/^ *\d+: \w+:(\w+) (\w+):(\w+) (\w+)(?: +\S+){5} +(\d+)/gm);
  return [...rows]
    .filter(([, , , , state]) => state !== LISTEN)
    .map(([, port, peerHost, peerPort, state, inode]) => ({
      port: Number.parseInt(port!, 16),
      peerPort: Number.parseInt(peerPort!, 16),
      peerHost: parseHost(peerHost!),
      isOpen: state === ESTABLISHED,
      pid: holders.get(inode!),
    }));
}

/** `/proc` writes an address in words of four bytes, the lowest byte first. */
function parseHost(hex: string): string {
  const bytes = Buffer.from(hex, 'hex').swap32();
  return bytes.length === 4 ? bytes.join('.') : bytes.toString('hex').replace(/.{4}(?!$)/g, '$&:');
}

async function socketsFromLsof(pids: readonly number[]): Promise<Socket[]> {
  const output = await tryRun('lsof', ['-nP', '-iTCP', '-sTCP:ESTABLISHED', '-Fpn']);
  const sockets: Socket[] = [];
  let pid: number | undefined;
  for (const line of output?.split('\n') ?? []) {
    if (line.startsWith('p')) pid = pids.find((wanted) => wanted === Number(line.slice(1)));
    const [, port, peerHost = '', peerPort] = /^n.*:(\d+)->\[?(.*?)\]?:(\d+)$/.exec(line) ?? [];
    if (port !== undefined)
      sockets.push({ port: Number(port), peerHost, peerPort: Number(peerPort), isOpen: true, pid });
  }
  return sockets;
}

/**
 * Returns the byte counts of the open sockets on these ports, by `socketName`. Undefined without `ss` (iproute2),
 * because `/proc` has no such counts.
 */
export async function readByteCounts(ports: readonly number[]): Promise<ReadonlyMap<string, ByteCounts> | undefined> {
  const output = await tryRun('ss', ['-tinH', 'state', 'established']);
  if (output === undefined) return undefined;
  const wanted = new Set(ports);
  const carried = new Map<string, ByteCounts>();
  // The first line has the queues and both addresses. The second has the counts, except those that are 0.
  for (const [, own, peer, counts] of output.matchAll(/^\d+ +\d+ +\S+:(\d+) +\S+:(\d+).*\n\s+(.*)$/gm)) {
    const port = Number(own);
    if (!wanted.has(port)) continue;
    const received = Number(/\bbytes_received:(\d+)/.exec(counts!)?.[1] ?? 0);
    // `bytes_sent` comes first. Kernels before 4.19 have only `bytes_acked`, which lags.
    const sent = Number(/\bbytes_(?:sent|acked):(\d+)/.exec(counts!)?.[1] ?? 0);
    carried.set(socketName({ port, peerPort: Number(peer) }), { port, received, sent });
  }
  return carried;
}

/** Returns the program's standard output, or undefined if the program is missing or fails. */
async function tryRun(program: string, words: readonly string[]): Promise<string | undefined> {
  const ended = await promisify(execFile)(program, words, EXEC_OPTIONS).catch(() => undefined);
  return ended?.stdout;
}
