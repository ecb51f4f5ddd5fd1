import { createServer } from 'node:net';
import { expect } from '@jest/globals';
import { portOwner } from './port_owner.ts';
import { testOnLinux } from './testing/needs.ts';

testOnLinux('names the process that listens on a port, and nobody once it has stopped', async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  expect(portOwner(port)).toEqual({ pid: process.pid, command: expect.stringMatching(/\S/) });
  await new Promise((resolve) => server.close(resolve));
  expect(portOwner(port)).toBeUndefined();
});
