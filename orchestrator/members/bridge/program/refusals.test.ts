import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, test } from '@jest/globals';
import { unlessRefused } from './refusals.ts';
import type { WatchSockets } from './sockets.ts';

const host = '127.0.0.1';

async function listening(port = 0) {
  const server = createServer((socket) => socket.destroy()).listen(port, host);
  await once(server, 'listening');
  const close = () => new Promise((resolve) => server.close(resolve));
  return { port: (server.address() as AddressInfo).port, close };
}

/** A driver that dials these ports one after the other. */
function driverOf(...ports: number[]) {
  let onSocket: Parameters<WatchSockets>[0];
  const watch: WatchSockets = (listener, work) => {
    onSocket = listener;
    return work();
  };
  const driver = { attempts: 0 };
  const dialAll = async () => {
    driver.attempts += 1;
    for (const port of ports) {
      const socket = connect({ host, port });
      onSocket(socket, { host, port });
      await once(socket, 'connect');
      socket.destroy();
    }
  };
  return { driver, open: unlessRefused(watch, (watchAttempt) => watchAttempt(() => {}, dialAll)) };
}

test('the driver is not run again until the port that refused it is open', async () => {
  const { port, close } = await listening();
  await close();
  const { driver, open } = driverOf(port);
  for (let count = 0; count < 3; count++) await expect(open()).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  expect(driver.attempts).toBe(1);
  const again = await listening(port);
  await open().finally(again.close);
  expect(driver.attempts).toBe(2);
});

test('a driver that reached one node is run again, since it may learn a new way there', async () => {
  const [up, down] = [await listening(), await listening()];
  await down.close();
  const { driver, open } = driverOf(up.port, down.port);
  await Promise.allSettled([open().catch(open)]).finally(up.close);
  expect(driver.attempts).toBe(2);
});
