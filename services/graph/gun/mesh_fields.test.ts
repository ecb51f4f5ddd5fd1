/** Names each private field of GUN that `mesh.ts` uses, and shows that GUN itself still has or reads it. */
import { expect, jest, test } from '@jest/globals';
import { createLogger } from '../../kit/logger.ts';
import { graphOf } from './frames.ts';
import { greeted } from './greeting.ts';

const soulOf = (text: string) => Object.keys(graphOf(text))[0]!;

const { gun } = await greeted(createLogger({ level: 'fatal', bindings: {} }), () => import('./mesh.ts'));

function start() {
  const root = gun({ WebSocket: false, localStorage: false, peers: {} })._;
  const own = { ...root, dup: root.dup };
  // GUN's own `dup` would leave a timer behind.
  const dup = { s: {}, check: jest.fn((_id: string) => false), track: jest.fn((_id: unknown) => ({})) };
  Object.assign(root, { dup });
  const mesh = gun.Mesh(root);
  const peer = { id: 'peer', wire: {}, batch: '', tail: 0, say: jest.fn() };
  return { root, own, dup, mesh, peer, join: () => mesh.hi(peer as never) };
}

test.each(['graph', 'on', 'dup.s', 'dup.check', 'dup.track'])('the root `gun._` has `%s`', (path) => {
  expect(start().own).toHaveProperty(path);
});

test.each(['hi', 'bye', 'hear', 'say'])('`Gun.Mesh(root)` has the method `%s`', (name) => {
  expect(start().mesh).toHaveProperty(name, expect.any(Function));
});

test("the mesh counts peers in `near`, knows them by `id`, sends with their `say`, and asks the root's `dup`", () => {
  const { root, mesh, dup, peer, join } = start();
  join();
  expect(mesh.near).toBe(1);
  expect(root).toHaveProperty('opt.peers.peer', peer);
  mesh.say({ put: graphOf('sent') });
  expect(peer.say).toHaveBeenCalledTimes(1);
  mesh.hear({ '#': 'message', put: graphOf('text') }, peer as never);
  expect(dup.check).toHaveBeenCalledWith('message');
  expect(dup.track).toHaveBeenCalledWith('message');
});

test("the mesh appends to a peer's open `batch`, counts in `tail`, and clears `wire` when the peer leaves", () => {
  const { mesh, peer, join } = start();
  peer.batch = '[';
  join();
  mesh.say({ put: graphOf('sent') });
  expect(peer.say).not.toHaveBeenCalled();
  expect(peer.batch).toMatch(/^\[\{.*\}$/);
  expect(peer.tail).toBe(peer.batch.length - 1);
  mesh.bye(peer as never);
  expect(peer.wire).toBeNull();
});

test("the event `put` has `put['#']`, `put[':']` and `this.to.next`, fills `graph`, and `out` has `_.via`", () => {
  const { root, mesh, peer } = start();
  const [puts, senders]: [unknown[], unknown[]] = [[], []];
  root.on('put', function (message) {
    this.to.next(message);
    puts.push(message.put);
  });
  root.on('out', (message: { _: { via?: unknown } }) => void senders.push(message._.via));
  mesh.hear({ '#': 'message', put: graphOf('text') }, peer as never);
  expect(puts).toMatchObject([{ '#': soulOf('text'), ':': 'text' }]);
  expect(Object.keys(root.graph)).toEqual([soulOf('text')]);
  expect(senders).toContain(peer);
});
