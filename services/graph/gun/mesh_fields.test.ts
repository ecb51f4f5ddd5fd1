/** Names each private field of GUN that `mesh.ts` uses, and shows that GUN itself still has or reads it. */
import { expect, jest, test } from '@jest/globals';
import { createLogger } from '../../kit/logger.ts';
import { graphOf } from './frames.ts';
import { greeted } from './greeting.ts';

const { gun } = await greeted(createLogger({ level: 'fatal', bindings: {} }), () => import('./mesh.ts'));

function start() {
  const dup = { s: {}, check: jest.fn((_id: string) => false), track: jest.fn((_id: string) => ({})) };
  const root = { opt: { peers: {} }, dup, on: gun.on };
  const mesh = gun.Mesh(root);
  const peer = { id: 'peer', wire: {}, batch: '', tail: 0, say: jest.fn() };
  const say = (via?: unknown) => mesh.say({ put: graphOf('sent'), _: { via: via as never, toJSON: () => undefined } });
  return { root, dup, mesh, peer, say, join: () => mesh.hi(peer as never) };
}

test("the mesh counts peers in `near`, knows them by `id`, sends with their `say`, and tells the root's `dup`", () => {
  const { root, mesh, dup, peer, say, join } = start();
  join();
  expect(mesh.near).toBe(1);
  expect(root).toHaveProperty('opt.peers.peer', peer);
  say();
  expect(peer.say).toHaveBeenCalledTimes(1);
  expect(dup.track).toHaveBeenCalledWith(JSON.parse(peer.say.mock.calls[0]![0] as string)['#']);
});

test("the mesh appends to a peer's open `batch`, counts in `tail`, and clears `wire` when the peer leaves", () => {
  const { mesh, peer, say, join } = start();
  peer.batch = '[';
  join();
  say();
  expect(peer.say).not.toHaveBeenCalled();
  expect(peer.batch).toMatch(/^\[\{.*\}$/);
  expect(peer.tail).toBe(peer.batch.length - 1);
  mesh.bye(peer as never);
  expect(peer.wire).toBeNull();
});

test('the mesh leaves out the peer in `_.via`', () => {
  const { peer, say, join } = start();
  join();
  say(peer);
  expect(peer.say).not.toHaveBeenCalled();
});
