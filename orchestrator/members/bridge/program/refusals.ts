/**
 * Keeps the driver from dialling a node that is down. A driver may work for 100 ms before it finds the port closed, and a
 * bare socket finds that at once.
 */
import { errorMonitor } from 'node:events';
import { connect } from 'node:net';
import type { Address, WatchSockets } from './sockets.ts';

/** The driver gets an attempt of its own after this time, in case it would now dial another address. */
const DRIVER_EVERY_MS = 5000;
/** A dial that takes longer is not refused. */
const DIAL_MS = 200;

interface Refusal {
  readonly error: unknown;
  readonly addresses: readonly Address[];
  readonly at: number;
}

/**
 * Returns a function that runs `open`. After an attempt in which every socket was refused, it throws the same error
 * instead, for as long as all those addresses refuse.
 */
export function unlessRefused<T>(watch: WatchSockets, open: (watch: WatchSockets) => Promise<T>): () => Promise<T> {
  let last: Refusal | undefined;
  return async () => {
    if (last !== undefined && performance.now() - last.at < DRIVER_EVERY_MS) {
      // The bare sockets belong to no connection.
      const refusals = watch(ignore, () => Promise.all(last!.addresses.map(isRefused)));
      if ((await refusals).every(Boolean)) throw last.error;
    }
    last = undefined;
    let dials = 0;
    const addresses: Address[] = [];
    let isOpening = true;
    const counting: WatchSockets = (onSocket, work) =>
      watch((socket, address) => {
        dials += 1;
        if (isOpening) socket.once(errorMonitor, (error) => isRefusal(error) && addresses.push(address));
        onSocket(socket, address);
      }, work);
    try {
      return await open(counting);
    } catch (error) {
      if (dials > 0 && addresses.length === dials) last = { error, addresses, at: performance.now() };
      throw error;
    } finally {
      isOpening = false;
    }
  };
}

function isRefused(address: Address): Promise<boolean> {
  const socket = connect({ ...address, timeout: DIAL_MS });
  return new Promise<boolean>((resolve) => {
    socket.on('error', (error) => resolve(isRefusal(error)));
    for (const event of ['connect', 'timeout']) socket.once(event, () => resolve(false));
  }).finally(() => socket.destroy());
}

function isRefusal(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ECONNREFUSED';
}

function ignore(): void {}
