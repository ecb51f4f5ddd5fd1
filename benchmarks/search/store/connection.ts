/** A client of one node. It sends a line of JSON, and gets one back. */
import { once } from 'node:events';
import { createConnection } from 'node:net';
import { createInterface } from 'node:readline';
import type { Connection, NodePlace } from '../../../api/system.ts';

interface Waiter {
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** `signal` ends the connection. */
export async function open({ host, ports }: NodePlace, signal?: AbortSignal) {
  const socket = createConnection({ host, port: ports.client!, noDelay: true, signal });
  await once(socket, 'connect');
  const waiting: Waiter[] = [];
  const fail = (error: Error) => {
    for (const waiter of waiting.splice(0)) waiter.reject(error);
  };
  socket.on('error', fail).on('close', () => fail(new Error('the connection was closed')));
  const lines = createInterface({ input: socket }).on('error', fail);
  lines.on('line', (line) => {
    // A node that dies in the middle of an answer leaves a part of a line.
    if (socket.readableEnded) return;
    const { result, error } = JSON.parse(line) as { result: unknown; error?: string };
    if (error === undefined) waiting.shift()?.resolve(result);
    else waiting.shift()?.reject(new Error(error));
  });
  const ask = <Result>(operation: string, fields: object = {}) =>
    new Promise<Result>((resolve, reject) => {
      waiting.push({ resolve, reject });
      socket.write(`${JSON.stringify({ operation, ...fields })}\n`, (error) => error && fail(error));
    });
  return { ask, close: () => socket.destroy() };
}

export async function connect(node: NodePlace) {
  const { ask, close } = await open(node);
  return {
    write: (key, value) => ask('put', { key, value }),
    delete: (key) => ask('delete', { key }),
    compareAndSet: (key, expected, value) => ask<boolean>('compare-and-set', { key, expected, value }),
    read: (key) => ask<string | null>('get', { key }),
    readAll: () => ask<Record<string, string>>('dump'),
    state: () => ask<{ appliedIndex: number; hash: string }>('hash'),
    role: () => ask<string>('role'),
    close,
  } satisfies Connection;
}
