/**
 * The thread of the proxy through which the run's Prometheus scrapes a team's targets. It leads each address to a port
 * on loopback, and refuses every address that it was not given. It passes responses on as bytes, so that only
 * Prometheus decides which of them it can read.
 */
import { createServer, type IncomingMessage } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { parentPort, workerData } from 'node:worker_threads';
import { finalStatusLine } from '../../../basics/status_line.ts';

/** For each `host:port`, the ports on loopback of the containers that have this name. */
export type Routes = ReadonlyMap<string, number[]>;

/** Go's default limit for the head of a response. */
const HEAD_BYTES_MAX = 10 << 20;

const routes = workerData as Routes;

/** Connects to the container that answered last, or else to the next one that runs, as a client of Docker's DNS would. */
async function reach(address: string): Promise<Socket> {
  const ports = routes.get(address.toLowerCase());
  if (ports === undefined) throw Object.assign(new Error('Not A Target Of This Run'), { status: 403 });
  for (const port of [...ports]) {
    const socket = connect(port, '127.0.0.1');
    const isOpen = await new Promise((resolve) => {
      socket.once('connect', () => resolve(true));
      socket.on('error', () => resolve(false));
    });
    if (!isOpen) continue;
    ports.sort((a, b) => Number(b === port) - Number(a === port));
    return socket;
  }
  throw new Error('Container Does Not Run');
}

/** Connects to the address for as long as the client stays. */
async function reachFor(client: Socket, address: string): Promise<Socket> {
  const target = await reach(address);
  if (client.destroyed) target.destroy();
  client.once('close', () => target.destroy());
  return target;
}

async function forward(request: IncomingMessage): Promise<void> {
  const { hostname, port } = new URL(request.url!);
  const target = await reachFor(request.socket, `${hostname}:${port || 80}`);
  target.write(headOf(request), 'latin1');
  request.pipe(target, { end: false });
  await relayResponse(target, request.socket);
}

/** Returns the head that Prometheus would send without a proxy. `URL` is of no use here, since it normalises the path. */
function headOf({ method, url, rawHeaders }: IncomingMessage): string {
  const path = url!.replace(/^\w+:\/\/[^/?]*\/?/, '/');
  const headers = rawHeaders.map((text, index) => (index % 2 === 0 ? `${text}: ` : `${text}\r\n`));
  return `${method} ${path} HTTP/1.1\r\n${headers.join('')}\r\n`;
}

/**
 * Adds `Connection: close` to the response, since Prometheus would otherwise use the connection for other targets. Rejects if
 * no response begins.
 */
function relayResponse(target: Socket, client: Socket): Promise<void> {
  return new Promise((resolve, reject) => {
    let received = Buffer.alloc(0);
    target.once('close', () => reject(new Error('Nothing Answers At This Port')));
    target.on('data', function findStatus(chunk: Buffer) {
      received = Buffer.concat([received, chunk]);
      const line = finalStatusLine(received);
      if (line === undefined) {
        if (received.length > HEAD_BYTES_MAX) target.destroy();
        return;
      }
      target.off('data', findStatus);
      const added = Buffer.from('Connection: close\r\n');
      client.write(Buffer.concat([received.subarray(0, line.end), added, received.subarray(line.end)]));
      relay(target, client);
      resolve();
    });
  });
}

/** Passes a reset on as a reset, after all earlier bytes. A page without a length would otherwise seem complete. */
function relay(target: Socket, client: Socket): void {
  target.pipe(client);
  target.once('error', () => {
    if (client.writable) client.write('', () => client.destroyed || client.resetAndDestroy());
  });
}

/** Carries a connection with TLS, which Prometheus itself verifies. */
async function tunnel({ url, socket: client }: IncomingMessage): Promise<void> {
  const target = await reachFor(client, url!);
  client.write('HTTP/1.1 200 OK\r\n\r\n');
  client.pipe(target);
  // The client's last bytes must still be read, or its end would go unnoticed.
  target.once('close', () => client.unpipe(target).resume());
  relay(target, client);
}

type Failure = Error & { readonly status?: number };

function serve(request: IncomingMessage): void {
  const client = request.socket;
  client.on('error', () => client.destroy());
  const served = request.method === 'CONNECT' ? tunnel(request) : forward(request);
  served.catch(({ status = 502, message }: Failure) =>
    client.end(`HTTP/1.1 ${status} ${message}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`),
  );
}

const server = createServer({ maxHeaderSize: HEAD_BYTES_MAX }, serve).on('connect', serve);
server.listen(0, '127.0.0.1', () => parentPort!.postMessage((server.address() as AddressInfo).port));
