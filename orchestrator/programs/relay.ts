/** Carries TCP connections to a server on loopback that their clients cannot reach themselves. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import type { Duplex } from 'node:stream';

export interface Entrance {
  readonly port: number;
  /** Stops listening. Open connections go on. */
  close(): void;
}

/** Listens, and hands each connection to `take` before anything is read from it. It does not keep the process alive. */
export async function openEntrance(host: string, port: number, take: (socket: Socket) => void): Promise<Entrance> {
  const server = createServer({ pauseOnConnect: true }, (socket) => take(socket.on('error', () => socket.destroy())));
  await once(server.listen(port, host).unref(), 'listening');
  return { port: (server.address() as AddressInfo).port, close: () => void server.close() };
}

/** Joins a connection to a port on loopback, until either side ends. */
export function relayTo(port: number, socket: Duplex): void {
  const server = connect({ port, host: '127.0.0.1', noDelay: true });
  if (socket instanceof Socket) socket.setNoDelay();
  socket.on('error', () => server.destroy()).on('close', () => server.end());
  server.on('error', () => socket.destroy());
  socket.pipe(server).pipe(socket);
}
