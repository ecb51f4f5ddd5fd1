/** Reserves free ports on loopback, and holds them until they are needed. */
import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';

/**
 * The range lies below the ephemeral ports of Linux (32768) and macOS (49152), so only another listener can take a port
 * between its release and the node's bind. If that happens, the node is started on other ports.
 */
const LOWEST = 20_000;
const HIGHEST = 30_000;
const ATTEMPTS = 200;

/** Says which of several processes of one command this is, such as `2/4`. */
export const JOB_VARIABLE = 'GAMEDAY_JOB';

/** Each job has a part of the range. Otherwise it might take the port of another's killed node, and get its peers' messages. */
function randomPort(): number {
  const [, job = 1, jobs = 1] = /^(\d+)\/(\d+)$/.exec(process.env[JOB_VARIABLE] ?? '')?.map(Number) ?? [];
  const size = Math.floor((HIGHEST - LOWEST) / jobs);
  return LOWEST + (job - 1) * size + randomInt(size);
}

export class PortReservation {
  readonly ports: readonly number[];
  readonly #servers: readonly Server[];

  constructor(servers: readonly Server[]) {
    this.#servers = servers;
    this.ports = servers.map(boundPort);
  }

  async release(): Promise<void> {
    await Promise.all(this.#servers.map((server) => new Promise((resolve) => server.close(resolve))));
  }
}

export async function reservePorts(count: number): Promise<PortReservation> {
  const servers: Server[] = [];
  for (let attempt = 0; servers.length < count; attempt += 1) {
    const server = await tryListen(randomPort());
    if (server !== undefined) servers.push(server);
    else if (attempt >= ATTEMPTS) {
      await new PortReservation(servers).release();
      throw new Error(
        `${count} free ports are needed between ${LOWEST} and ${HIGHEST} on 127.0.0.1, and only ${servers.length} were found`,
      );
    }
  }
  return new PortReservation(servers);
}

/** Finds a free port for a program that is about to start, without holding it. */
export async function freePort(): Promise<number> {
  const reservation = await reservePorts(1);
  await reservation.release();
  return reservation.ports[0]!;
}

export async function isPortFree(port: number): Promise<boolean> {
  const server = await tryListen(port);
  if (server === undefined) return false;
  await new PortReservation([server]).release();
  return true;
}

async function tryListen(port: number): Promise<Server | undefined> {
  const server = createServer();
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE' || error.code === 'EACCES') resolve(undefined);
      else reject(error);
    });
    server.listen({ port, host: '127.0.0.1', exclusive: true }, () => resolve(server));
  });
}

function boundPort(server: Server): number {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('a TCP server without a port');
  return address.port;
}
