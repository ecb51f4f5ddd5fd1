import { expect, test } from '@jest/globals';
import { connectionIn, currentIn } from './proc_net.ts';

const row = (ends: string, state: string, inode: number) =>
  `   3: ${ends} ${state} 00000000:00000000 00:00000000 00000000  1000        0 ${inode} 1 0000000000000000 20 4 30 10 -1`;
const ENDS = '0100007F:1F90 0100007F:C350';

test('a connection that only the peer has closed is open, and a listener or one in TIME_WAIT is not', () => {
  expect(connectionIn(row(ENDS, '01', 77))).toMatchObject({ inode: '77', isEstablished: true });
  expect(connectionIn(row(ENDS, '08', 77))).toMatchObject({ inode: '77', isEstablished: false });
  expect(connectionIn(row(ENDS, '0A', 77))).toBeUndefined();
  expect(connectionIn(row(ENDS, '06', 0))).toBeUndefined();
  expect(connectionIn('  sl  local_address rem_address   st tx_queue rx_queue')).toBeUndefined();
});

test('a server on IPv6 and its client on IPv4 show the same ends', () => {
  const mapped = '0000000000000000FFFF00000100007F';
  const server = connectionIn(row(`${mapped}:C350 ${mapped}:1F90`, '01', 78))!;
  expect(connectionIn(row(ENDS, '01', 77))).toMatchObject({ own: server.peer, peer: server.own });
});

test("reads the kernel's count of connections", () => {
  expect(currentIn('Ip: Forwarding\nIp: 1\nTcp: MaxConn CurrEstab InSegs\nTcp: -1 12 900\nUdp: InErrors\n')).toBe(12);
  expect(currentIn('')).toBeUndefined();
});
