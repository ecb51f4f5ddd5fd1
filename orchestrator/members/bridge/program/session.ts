/** One connection of the user's driver, from its opening to its end. */
import type { Socket } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import type { Connection } from '../../../../api/system.ts';
import { within } from '../../../../basics/within.ts';
import { checkedConnection } from './mistakes.ts';
import type { Address, WatchSockets } from './sockets.ts';

const CONNECT_MS = 3000;
/** How long `close` may take before the sockets are destroyed. */
const CLOSE_MS = 500;

export interface Session {
  readonly connection: Connection;
  /** Returns false once the connection has lost its node, or its last socket. */
  isAlive(): boolean;
  /** Whether it is alive but has lost a socket, as a driver for a whole cluster does when any node dies. */
  isDamaged(): boolean;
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
  isOfOther: (address: Address) => boolean = () => false,
): Promise<Session> {
  const sockets = new Map<Socket, Address>();
  let hasLostSocket = false;
  let state: 'opening' | 'open' | 'broken' | 'closed' = 'opening';
  const destroy = () => {
    for (const socket of sockets.keys()) socket.destroy();
  };
  const close = async (connection: Partial<Connection> | undefined) => {
    state = 'closed';
    await within(CLOSE_MS, '`close`', () => connection?.close?.()).catch(() => undefined);
    destroy();
  };
  const onSocket = (socket: Socket, address: Address) => {
    // A driver that reconnects by itself must not keep a dropped connection, or send its old calls again.
    if (state === 'closed') return void process.nextTick(() => socket.destroy());
    sockets.set(socket, address);
    socket.once('close', () => {
      sockets.delete(socket);
      if (state !== 'open') return;
      hasLostSocket = true;
      const left = [...sockets].filter(([other]) => !other.connecting && !other.destroyed);
      if (!left.some(([, other]) => isOfOther(address) || isDeepStrictEqual(other, address))) state = 'broken';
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
      isDamaged: () => isAlive() && hasLostSocket,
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
