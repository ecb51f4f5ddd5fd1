import { Socket } from 'node:net';
import { expect, jest, test } from '@jest/globals';
import { isInReach, strayDial } from './confinement.ts';
import { type Address, watchSockets } from './sockets.ts';

const place = (host: string, port: number) => ({ index: 0, host, ports: { client: port }, dataDirectory: '' });
const plan = {
  nodes: [place('127.0.0.1', 20_001), place('10.1.0.2', 20_002)],
  backing: [place('127.0.0.1', 20_003)],
  sharedDirectory: '/run/nodes',
  tools: {},
};

/** Returns the address that the bridge sees in a call of `connect`. Nothing is dialled. */
function addressIn(words: unknown[]): Address {
  using _ = jest.spyOn(Socket.prototype, 'connect').mockReturnThis();
  const beforeDial = jest.fn<(address: Address) => void>();
  watchSockets(beforeDial);
  Reflect.apply(Socket.prototype.connect, {}, words);
  return beforeDial.mock.calls[0]![0];
}

test.each<[unknown[], boolean]>([
  [[20_001], true],
  [['20001', '127.0.0.1'], true],
  [[[{ port: 20_003 }, null]], true],
  [[{ host: '10.1.0.2', port: '20002' }], true],
  [['/run/nodes/node_0/socket'], true],
  [[{ path: '/tmp/.s.PGSQL.20001' }], true],
  [[{ port: 20_002 }], false],
  [[20_001, '10.1.0.2'], false],
  [[{ port: 20_004 }], false],
  [['/run/nodes-other/socket'], false],
  [[{ path: '/run/nodes/../socket' }], false],
  [[{ path: '/tmp/.s.PGSQL.20004' }], false],
])('connect(%j) reaches the cluster: %s', (words, isAllowed) => {
  expect(strayDial(addressIn(words), plan) === undefined).toBe(isAllowed);
});

test.each<[unknown[], boolean]>([
  [[6379], false],
  [[6379, '127.0.1.1'], false],
  [[6379, '0.0.0.0'], false],
  [['/var/run/postgresql/.s.PGSQL.5432'], false],
  [[6379, '172.18.0.3'], true],
])('connect(%j) is another host, which a container may announce: %s', (words, isOther) => {
  const reaches = ['cluster', 'other hosts', 'anywhere'] as const;
  expect(reaches.map((reach) => isInReach(addressIn(words), reach))).toEqual([false, isOther, true]);
});
