import { Socket } from 'node:net';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { openSession } from './session.ts';
import type { Address } from './sockets.ts';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

const OWN_PORT = 1;
const methods = { write: async () => undefined, readAll: () => ({}) };

/** Opens a session whose driver has one socket, which is never connected. `dial` gives it a further one. */
function open(connect: () => unknown) {
  let onSocket = (_: Socket, __: Address): void => undefined;
  const dial = (port = OWN_PORT) => {
    const socket = new Socket();
    onSocket(socket, { host: 'node', port });
    return socket;
  };
  const session = openSession(
    connect,
    (listener, work) => {
      onSocket = listener;
      return work();
    },
    undefined,
    (address) => 'port' in address && address.port !== OWN_PORT,
  );
  return { session, socket: dial(), dial };
}

test('a `connect` that hangs is given up, and what it returns later is closed', async () => {
  const late = Promise.withResolvers<object>();
  const { session, socket } = open(() => late.promise);
  const failure = session.catch(({ message }: Error) => message);
  await jest.advanceTimersByTimeAsync(3000);
  expect([await failure, socket.destroyed]).toEqual(['`connect` has not finished after 3 s', true]);
  const close = jest.fn();
  late.resolve({ ...methods, close });
  await jest.advanceTimersByTimeAsync(0);
  expect(close).toHaveBeenCalledTimes(1);
});

test.each([
  ['is missing', undefined],
  ['hangs', () => new Promise(() => undefined)],
  ['rejects', () => Promise.reject(new Error('closed already'))],
])('when `close` %s, the sockets are destroyed, also those of a later reconnect', async (_, close) => {
  const { session, socket, dial } = open(() => ({ ...methods, close }));
  (await session).close();
  const later = dial();
  await jest.advanceTimersByTimeAsync(500);
  expect([socket.destroyed, later.destroyed]).toEqual([true, true]);
});

test('a connection is dead once its socket has closed', async () => {
  const { session, socket } = open(() => methods);
  const { isAlive } = await session;
  expect(isAlive()).toBe(true);
  socket.emit('close');
  expect(isAlive()).toBe(false);
});

test('a driver for a whole cluster outlives another node, but not its own', async () => {
  const { session, socket, dial } = open(() => methods);
  const [second] = [dial(2), dial(3)];
  const { isAlive, isDamaged } = await session;
  second.emit('close');
  expect([isAlive(), isDamaged()]).toEqual([true, true]);
  socket.emit('close');
  expect([isAlive(), isDamaged()]).toEqual([false, false]);
});
