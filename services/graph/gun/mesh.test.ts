import { EventEmitter } from 'node:events';
import { afterEach, expect, jest, test } from '@jest/globals';
import { WebSocket } from 'ws';
import { createLogger } from '../../kit/logger.ts';
import { graphOf, readFrames } from './frames.ts';
import { greeted } from './greeting.ts';

const { Mesh } = await greeted(createLogger({ level: 'fatal', bindings: {} }), () => import('./mesh.ts'));

afterEach(() => {
  jest.restoreAllMocks();
});

class Socket extends EventEmitter {
  readonly readyState = WebSocket.OPEN;
  readonly bufferedAmount = 0;
  readonly sent: string[] = [];

  send(raw: string): void {
    this.sent.push(raw);
  }

  get puts(): unknown[] {
    return this.sent.flatMap((raw) => readFrames(raw).admitted).map(({ put }) => put);
  }
}

function meshOf(peers: number) {
  const heard: string[] = [];
  const mesh = new Mesh({ onText: (text) => heard.push(text), onRefused: () => {} });
  const sockets = Array.from({ length: peers }, () => new Socket());
  for (const socket of sockets) mesh.join(socket as unknown as WebSocket);
  return { mesh, heard, sockets };
}

test('texts leave at once, also in a row and large ones, and no timer is started', () => {
  const { mesh, sockets } = meshOf(1);
  // GUN keeps functions of its own on setTimeout.
  const ofGun = { ...setTimeout };
  const timers = Object.assign(jest.spyOn(globalThis, 'setTimeout'), ofGun);
  const texts = ['one', 'two', 'x'.repeat(200_000), 'three'];
  for (const text of texts) mesh.send(text);
  expect(sockets[0]!.puts).toEqual(texts.map((text) => graphOf(text)));
  expect(timers).not.toHaveBeenCalled();
});

test.each([1, 2, 3])('among %i peers a message is heard once, and passed on once to each of the others', (peers) => {
  const { heard, sockets } = meshOf(peers);
  const raw = JSON.stringify({ '#': 'id', put: graphOf('a text') });
  for (const socket of sockets) socket.emit('message', raw);
  expect(heard).toEqual(['a text']);
  expect(sockets.map(({ puts }) => puts)).toEqual(sockets.map((_, place) => (place === 0 ? [] : [graphOf('a text')])));
});

test('a message on the wire is as GUN writes it, and one that comes back is not heard', () => {
  const { mesh, heard, sockets } = meshOf(1);
  mesh.send('a text');
  const [raw] = sockets[0]!.sent;
  expect(JSON.parse(raw!)).toEqual({ '#': expect.stringMatching(/^\w{9}$/), put: graphOf('a text') });
  sockets[0]!.emit('message', raw);
  expect(heard).toEqual([]);
});

test('an id is known for nine seconds at least, and forgotten after eighteen of other messages', () => {
  let nowMs = 0;
  jest.spyOn(performance, 'now').mockImplementation(() => nowMs);
  const { heard, sockets } = meshOf(1);
  const deliver = (id: string) => sockets[0]!.emit('message', JSON.stringify({ '#': id, put: graphOf(id) }));
  const knownAt = (ms: number) => {
    nowMs = ms;
    deliver(`at${ms}`);
    deliver('id');
    return heard.at(-1) !== 'id';
  };
  expect(knownAt(8999)).toBe(false);
  expect([9000, 17_999, 18_000].map(knownAt)).toEqual([true, true, false]);
});
