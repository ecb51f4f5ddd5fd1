import { createServer } from 'node:net';
import { describe, expect, test } from '@jest/globals';
import { startFailure } from './start_failure.ts';

/** No program can listen there. */
const NO_PORT = 0;
const flagOf = (port: number) => (port === NO_PORT ? '--peer-port' : '--port');
const listenError = (code: string, port: number, address = '127.0.0.1') =>
  Object.assign(new Error(`listen ${code}`), { code, syscall: 'listen', port, address });

describe('startFailure', () => {
  test('a port in use names who has it, and which flag chooses another', async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as { port: number };
    const message = startFailure(listenError('EADDRINUSE', port), flagOf, ' here');
    server.close();
    expect(message).toContain(`port ${port} is in use by `);
    if (process.platform === 'linux') expect(message).toContain(`process ${process.pid} (`);
    expect(message).toContain('choose another port with --port here');
  });

  test('the peer port has a flag of its own, and an owner that cannot be seen is said so', () => {
    expect(startFailure(listenError('EADDRINUSE', NO_PORT), flagOf, ' and in the manifest')).toBe(
      'port 0 is in use by another process: stop it, or choose another port with --peer-port and in the manifest',
    );
  });

  test.each([
    [
      'EACCES',
      '127.0.0.1',
      'port 8081 needs privileges that this process does not have: choose one above 1023 with --port',
    ],
    ['EADDRNOTAVAIL', '10.9.9.9', '--host 10.9.9.9 is not an address of this machine'],
  ])('%s on %s', (code, address, message) => {
    expect(startFailure(listenError(code, 8081, address), flagOf)).toBe(message);
  });

  test('anything else speaks for itself', () => {
    expect(startFailure(new Error('the directory is taken'), flagOf)).toBe('the directory is taken');
  });
});
