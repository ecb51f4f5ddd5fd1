/**
 * The copy's DNS. Each outside name gets a made-up address, by which the gateway knows the name again when a container connects. So
 * no query leaves the machine unless the manifest allows its name, and a proxy starts even if it names a host that it never calls.
 */

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import packets, { type Packet } from 'dns-packet';

/** The made-up addresses are from the range that is reserved for benchmarks. */
const PREFIX = '198.19';
const NAMES_MAX = 65_000;
/** Any outside address would do, since the gateway answers on port 53 of all. */
export const DNS_SERVER = `${PREFIX}.255.53`;
const NO_SUCH_NAME = 3;
const FORWARD_MS = 4000;

export class OutsideNames {
  readonly #addresses = new Map<string, string>();
  readonly #names = new Map<string, string>();

  addressOf(name: string): string {
    if (!this.#addresses.has(name)) {
      const number = (this.#addresses.size % NAMES_MAX) + 1;
      const address = `${PREFIX}.${number >> 8}.${number & 255}`;
      this.#addresses.set(name, address);
      this.#names.set(address, name);
    }
    return this.#addresses.get(name)!;
  }

  /** Returns any other address as it is. */
  nameOf(address: string): string {
    return this.#names.get(address) ?? address;
  }
}

/** An IPv4 address, no record of that type, no such name, or a server that is to answer. */
export type Lookup = { readonly address: string } | 'nothing' | 'no such name' | { readonly server: string };

/** Returns the response to a query. Rejects if that is malformed, or if the server does not answer. */
export async function answerQuery(query: Buffer, lookUp: (name: string, type: string) => Lookup): Promise<Buffer> {
  const { id, questions = [] } = packets.decode(query);
  const { name, type } = questions[0]!;
  const found = lookUp(name.toLowerCase(), type);
  if (typeof found === 'object' && 'server' in found) return forward(query, found.server);
  const flags = packets.RECURSION_DESIRED | packets.RECURSION_AVAILABLE | (found === 'no such name' ? NO_SUCH_NAME : 0);
  const answers: Packet['answers'] =
    typeof found === 'object' ? [{ type: 'A', name, ttl: 60, data: found.address }] : [];
  return packets.encode({ type: 'response', id, flags, questions, answers });
}

async function forward(query: Buffer, server: string): Promise<Buffer> {
  const socket = createSocket(isIPv6(server) ? 'udp6' : 'udp4').unref();
  socket.send(query, 53, server);
  const response = once(socket, 'message', { signal: AbortSignal.timeout(FORWARD_MS) });
  return (await response.finally(() => socket.close()))[0];
}
