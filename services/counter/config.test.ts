import { expect, test } from '@jest/globals';
import { parseCounterConfig } from './config.ts';

const needed = ['--node-id', '1', '--port', '7101'];

test('servers, names and defaults', () => {
  const parsed = parseCounterConfig([...needed, '--nats', 'nats://a:4222, b:4223'], {});
  expect(parsed).toMatchObject({ kind: 'config' });
  if (parsed.kind !== 'config') return;
  const { config } = parsed;
  expect(config).toMatchObject({
    servers: ['a:4222', 'b:4223'],
    stream: 'counters',
    durability: 'stream',
    adminToken: null,
  });
  expect(config.dataDirectory).toMatch(/\/data\/counter_1$/);
});

test.each([
  [['--stream', 'a.b'], {}, '--stream "a.b": requires letters, digits, - and _'],
  [['--stream', '>'], {}, '--stream ">": requires letters'],
  [['--nats', 'me:secret@host'], {}, '--nats: requires HOST:PORT'],
  [['--nats-user', 'me'], {}, '--nats-user and --nats-password must be set together'],
  [['--faults'], {}, '--faults enables the admin endpoint, which requires --admin-token'],
  [['--durability', 'none'], {}, 'requires one of "stream", "local"'],
  [['--durabilty', 'local'], {}, 'unknown flag --durabilty: did you mean --durability?'],
])('refuses %j', (argv, environment, message) => {
  const parsed = parseCounterConfig([...needed, ...argv], environment);
  expect(parsed).toMatchObject({ kind: 'invalid', message: expect.stringContaining(message) });
  // A password is never shown.
  expect(JSON.stringify(parsed)).not.toContain('secret');
});
