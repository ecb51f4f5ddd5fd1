/**
 * The thread of the proxy through which the run's Prometheus scrapes a team's targets. It leads each address to a port
 * on loopback, and refuses every address that it was not given.
 */
import { createServer, request as httpRequest, type IncomingMessage, type ServerResponse } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { parentPort, workerData } from 'node:worker_threads';

/** For each `host:port`, the ports on loopback of the containers that have this name. */
export type Routes = ReadonlyMap<string, number[]>;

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

async function forward(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { hostname, port, pathname, search } = new URL(request.url!);
  const socket = await reach(`${hostname}:${port || 80}`);
  if (response.destroyed) return void socket.destroy();
  response.once('close', () => socket.destroy());
  const options = { method: request.method, path: pathname + search, headers: request.headers };
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = httpRequest({ ...options, createConnection: () => socket }, resolve);
    sent.on('error', () => reject(new Error('Nothing Answers At This Port')));
    request.pipe(sent);
  });
  // Each connection to a container serves one request, whatever Prometheus does with its connection to the proxy.
  const { connection: _, 'keep-alive': __, ...headers } = answer.headers;
  response.writeHead(answer.statusCode!, headers);
  answer.on('error', () => response.destroy()).pipe(response);
}

/** Carries a connection with TLS, which Prometheus itself verifies. */
async function tunnel(address: string, client: Duplex): Promise<void> {
  const socket = await reach(address);
  if (client.destroyed) return void socket.destroy();
  client.once('close', () => socket.destroy());
  socket.once('close', () => client.destroy());
  client.write('HTTP/1.1 200 OK\r\n\r\n');
  client.pipe(socket).pipe(client);
}

type Failure = Error & { readonly status?: number };

const server = createServer((request, response) => {
  forward(request, response).catch(({ status = 502, message }: Failure) => response.writeHead(status, message).end());
});
server.on('connect', (request, client) => {
  client.on('error', () => client.destroy());
  tunnel(request.url!, client).catch(({ status = 502, message }: Failure) =>
    client.end(`HTTP/1.1 ${status} ${message}\r\n\r\n`),
  );
});
// A connection that the proxy closed just as Prometheus reused it would count as a failed scrape.
server.keepAliveTimeout = 0;
server.listen(0, '127.0.0.1', () => parentPort!.postMessage((server.address() as AddressInfo).port));
