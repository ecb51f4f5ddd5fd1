/** The DNS server of the copy. No query for a blocked name leaves it. */

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import packets, { type Answer, type OptAnswer } from 'dns-packet';
import type { Route } from './names.ts';

export interface DnsOptions {
  /** Asks the cluster's DNS, as `resolve` of `node:dns` does. */
  resolve(name: string, type: string): Promise<unknown[]>;
  route(name: string): Route;
  /** Resolves when the pods may connect to these addresses of an allowed host, which were found under the name `asked`. */
  open(host: string, asked: string, addresses: readonly string[]): Promise<void>;
  blocked(client: string, host: string): void;
}

const CODES = { failure: 2, noSuchName: 3 };
const TTL_SECONDS = 5;
const UDP_BYTES = 512;
/** A client asks for AAAA along with A, which is one attempt. */
const COUNTED = ['A', 'SRV', 'TXT', 'MX'];
const RELAYED = [...COUNTED, 'AAAA', 'PTR', 'CNAME'];

/** Resolves when it listens, by UDP and TCP. */
export async function serveDns(
  place: { port: number; host?: string },
  options: DnsOptions,
): Promise<{ close(): void }> {
  const tcp = createServer((socket) => serveConnection(socket, options));
  await once(tcp.listen(place), 'listening');
  // Node has chosen IPv6 if the pod has it.
  const own = tcp.address() as { family: string; address: string };
  const udp = createSocket({ type: own.family === 'IPv6' ? 'udp6' : 'udp4', recvBufferSize: 2 ** 22 });
  udp.on('message', async (query, from) => {
    const response = await answer(query, from.address, true, options).catch(() => undefined);
    if (response !== undefined) udp.send(response, from.port, from.address, () => undefined);
  });
  await once(udp.bind(place.port, own.address), 'listening');
  return { close: () => void tcp.close(() => udp.close()) };
}

/** Each message follows its length. */
function serveConnection(socket: Socket, options: DnsOptions): void {
  let rest = Buffer.alloc(0);
  const reply = (bytes: Buffer) => socket.write(Buffer.concat([Buffer.of(bytes.length >> 8, bytes.length), bytes]));
  socket.on('error', () => undefined);
  socket.on('data', (data: Buffer) => {
    for (rest = Buffer.concat([rest, data]); rest.length >= 2 && rest.length >= 2 + rest.readUInt16BE();) {
      const end = 2 + rest.readUInt16BE();
      answer(rest.subarray(2, end), socket.remoteAddress ?? '', false, options).then(reply, () => socket.destroy());
      rest = rest.subarray(end);
    }
  });
}

async function answer(query: Buffer, client: string, isUdp: boolean, options: DnsOptions): Promise<Buffer> {
  const { id, questions = [], additionals = [] } = packets.decode(query);
  const { name, type } = questions[0]!;
  const route = options.route(name.toLowerCase());
  if (route.host !== undefined && route.asks.length === 0 && COUNTED.includes(type))
    options.blocked(client.replace(/^::ffff:/, ''), route.host);
  const found = await lookUp(route, type, options).catch(() => CODES.failure);
  const flags = packets.RECURSION_DESIRED | packets.RECURSION_AVAILABLE | (typeof found === 'number' ? found : 0);
  const answers = typeof found === 'number' ? [] : found.map((data) => ({ type, name, ttl: TTL_SECONDS, data }));
  const response = packets.encode({ type: 'response', id, flags, questions, answers: answers as Answer[] });
  const bytesMax = (additionals.find((each) => each.type === 'OPT') as OptAnswer)?.udpPayloadSize ?? UDP_BYTES;
  if (isUdp && response.length > bytesMax)
    return packets.encode({ type: 'response', id, flags: flags | packets.TRUNCATED_RESPONSE, questions });
  return response;
}

/** Resolves with the data of the records, or with an error code. */
async function lookUp({ asks, host }: Route, type: string, { resolve, open }: DnsOptions): Promise<unknown[] | number> {
  for (const name of asks) {
    if (!RELAYED.includes(type)) return [];
    const records = (await resolve(name, type).catch((error: NodeJS.ErrnoException) => {
      if (error.code !== 'ENOTFOUND' && error.code !== 'ENODATA') throw error;
      return error.code === 'ENODATA' ? [] : undefined;
    })) as Record<string, unknown>[] | undefined;
    if (records === undefined) continue;
    if (host !== undefined && ['A', 'AAAA'].includes(type)) await open(host, name, records.map(String));
    // Node and dns-packet have different names for these fields.
    if (type === 'SRV') return records.map((record) => ({ ...record, target: record.name }));
    return type === 'MX' ? records.map((record) => ({ ...record, preference: record.priority })) : records;
  }
  return CODES.noSuchName;
}
