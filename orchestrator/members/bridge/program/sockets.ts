/**
 * Finds the sockets that a driver opens for a connection. With them the bridge notices a dead connection before it sends a call,
 * and ends one whose `close` is missing or waits for a blocked call.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { Socket } from 'node:net';

export type Address = { readonly host: string; readonly port: number } | { readonly path: string };

type OnSocket = (socket: Socket, address: Address) => void;

/** Runs `open`, and reports each socket that it connects, also later, as a driver does that reconnects by itself. */
export type WatchSockets = <T>(onSocket: OnSocket, open: () => T) => T;

/**
 * Changes `Socket` for the whole process. Node's diagnostics channel does not tell the address, and cannot prevent a connection.
 * @param beforeDial may throw to prevent the connection
 */
export function watchSockets(beforeDial: (address: Address) => void): WatchSockets {
  const listeners = new AsyncLocalStorage<OnSocket>();
  const { connect } = Socket.prototype;
  Socket.prototype.connect = function (this: Socket, ...words: unknown[]) {
    const address = addressIn(words);
    beforeDial(address);
    listeners.getStore()?.(this, address);
    return Reflect.apply(connect, this, words) as Socket;
  };
  return (onSocket, open) => listeners.run(onSocket, open);
}

/** Returns the address in the arguments of `Socket.connect`. `net.connect` passes its own as one list. */
function addressIn(words: readonly unknown[]): Address {
  const [first, second] = words.flat();
  if (typeof first === 'object' && first !== null) {
    const { path, host, port } = first as { readonly path?: string; readonly host?: string; readonly port?: unknown };
    return path ? { path } : { host: host || 'localhost', port: Number(port) };
  }
  if (Number.isNaN(Number(first))) return { path: String(first) };
  return { host: typeof second === 'string' ? second : 'localhost', port: Number(first) };
}
