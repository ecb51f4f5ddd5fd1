import { expect, test } from '@jest/globals';
import { loopbackPorts } from '../../programs/process/proc_net.ts';

const row = (local: string, state = '0A') => `   0: ${local} 00000000:0000 ${state} 00000000:00000000`;

test.each([
  ['127.0.0.1', [row('0100007F:4E20')], [20_000]],
  ['::1', [row('00000000000000000000000001000000:4E20')], [20_000]],
  ['127.0.0.1 as IPv6', [row('0000000000000000FFFF00000100007F:4E20')], [20_000]],
  ['its own address', [row('0A004D0A:4E20')], []],
  ['all addresses', [row('00000000:4E20'), row(`${'0'.repeat(32)}:4E21`)], []],
  ['loopback and its own address', [row('0100007F:4E20'), row('0A004D0A:4E20')], []],
  ['nothing, with a connection on loopback', [row('0100007F:4E20', '01')], []],
])('a node that listens on %s', (_, rows, hidden) => {
  expect(loopbackPorts(['  sl  local_address rem_address   st', ...rows].join('\n'))).toEqual(hidden);
});
