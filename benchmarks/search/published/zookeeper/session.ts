/** A session with one ZooKeeper server, in its own protocol: frames of big-endian numbers and of texts that begin with their length. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

export const CALLS = { create: 1, delete: 2, getData: 4, setData: 5, getChildren: 8, ping: 11 } as const;
export const NO_NODE = -101;
export const NODE_EXISTS = -110;

const PING_ID = -2;
const SESSION_TIMEOUT_MS = 600_000;

type Field = number | string;

export interface Reply {
  /** 0, or ZooKeeper's code of the error. */
  readonly code: number;
  readonly body: Buffer;
}

export interface Session {
  call(type: number, ...fields: Field[]): Promise<Reply>;
  close(): void;
}

function encoded(field: Field): Buffer {
  if (typeof field === 'string') return Buffer.concat([encoded(Buffer.byteLength(field)), Buffer.from(field)]);
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(field);
  return bytes;
}

function frameOf(fields: readonly Field[]): Buffer {
  const body = Buffer.concat(fields.map(encoded));
  return Buffer.concat([encoded(body.length), body]);
}

/** The first `count` texts of `bytes`. */
export function textsIn(bytes: Buffer, count: number): string[] {
  let end = 0;
  return Array.from({ length: count }, () => {
    const start = end + 4;
    end = start + Math.max(0, bytes.readInt32BE(end));
    return bytes.toString('utf8', start, end);
  });
}

/** A server answers in the order of the requests. */
function exchangeOver(socket: Socket): (fields: readonly Field[]) => Promise<Buffer> {
  const waiting: { resolve(frame: Buffer): void; reject(error: Error): void }[] = [];
  const closed = () => new Error('the server has closed the connection');
  let unread = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk]);
    while (unread.length >= 4 && unread.length >= 4 + unread.readInt32BE(0)) {
      const end = 4 + unread.readInt32BE(0);
      waiting.shift()?.resolve(unread.subarray(4, end));
      unread = unread.subarray(end);
    }
  });
  socket.on('error', () => socket.destroy());
  socket.on('close', () => {
    for (const { reject } of waiting.splice(0)) reject(closed());
  });
  return (fields) =>
    new Promise((resolve, reject) => {
      if (socket.destroyed) return reject(closed());
      waiting.push({ resolve, reject });
      socket.write(frameOf(fields));
    });
}

/** Rejects while the server is not part of a quorum. */
export async function openSession(host: string, port: number): Promise<Session> {
  const socket = connect({ host, port, noDelay: true });
  await once(socket, 'connect');
  const exchange = exchangeOver(socket);
  // The protocol's version, the last transaction seen (64 bits), the timeout, no earlier session (64 bits) and no password.
  await exchange([0, 0, 0, SESSION_TIMEOUT_MS, 0, 0, '\0'.repeat(16)]);
  let calls = 0;
  return {
    async call(type, ...fields) {
      const frame = await exchange([type === CALLS.ping ? PING_ID : ++calls, type, ...fields]);
      // The header has the id of the call, a transaction (64 bits) and the code.
      return { code: frame.readInt32BE(12), body: frame.subarray(16) };
    },
    close: () => socket.destroy(),
  };
}

/** What the command `srvr` says of the server: `leader`, `follower` or `standalone`. */
export async function modeOf(host: string, port: number): Promise<string> {
  const socket = connect({ host, port });
  socket.write('srvr');
  const answer = Buffer.concat(await socket.toArray()).toString();
  const mode = /^Mode: (\w+)/m.exec(answer)?.[1];
  if (mode === undefined) throw new Error('the server is not part of a quorum');
  return mode;
}
