/** One connection of the user's driver, from its opening to its end. */
import type { Socket } from 'node:net';
import type { Connection } from '../../../../api/system.ts';
import { within } from '../../../../basics/within.ts';
import { checkedConnection } from './mistakes.ts';
import type { WatchSockets } from './sockets.ts';

const CONNECT_MS = 3000;
/** How long `close` may take before the sockets are destroyed. */
const CLOSE_MS = 500;

export interface Session {
  readonly connection: Connection;
  /** Returns false once a socket of the connection has closed. */
  isAlive(): boolean;
  /** Whether it is alive and has a socket. A driver that dials later, or in native code, shows none. */
  isSeenOpen(): boolean;
  /** Closes the connection. It never throws. */
  close(): void;
}

/** Rejects if `connect` throws, takes too long, or returns no connection. Nothing stays open then. */
export async function openSession(
  connect: () => unknown,
  watch: WatchSockets,
  check = checkedConnection,
): Promise<Session> {
  const sockets = new Set<Socket>();
  let state: 'opening' | 'open' | 'broken' | 'closed' = 'opening';
  const destroy = () => {
    for (const socket of sockets) socket.destroy();
  };
  const close = async (connection: Partial<Connection> | undefined) => {
    state = 'closed';
    await within(CLOSE_MS, '`close`', () => connection?.close?.()).catch(() => undefined);
    destroy();
  };
  const onSocket = (socket: Socket) => {
    // A driver that reconnects by itself must not keep a dropped connection, or send its old calls again.
    if (state === 'closed') return void process.nextTick(() => socket.destroy());
    sockets.add(socket);
    socket.once('close', () => {
      sockets.delete(socket);
      if (state === 'open') state = 'broken';
    });
  };
  const opened = watch(onSocket, async () => connect());
  try {
    const connection = check(await within(CONNECT_MS, '`connect`', () => opened));
    state = 'open';
    const isAlive = () => state === 'open';
    return {
      connection,
      isAlive,
      isSeenOpen: () => isAlive() && sockets.size > 0,
      close: () => void close(connection),
    };
  } catch (error) {
    state = 'closed';
    destroy();
    opened.then(
      (late) => close(late as Partial<Connection> | undefined),
      () => undefined,
    );
    throw error;
  }
}
