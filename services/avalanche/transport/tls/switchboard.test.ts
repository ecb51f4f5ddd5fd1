import { expect, test } from '@jest/globals';
import { Grid } from './grid.ts';
import type { PeerLink } from './peer_link.ts';
import { headOf, KIND } from './protocol.ts';
import { Switchboard } from './switchboard.ts';
import { TunnelEntry, TunnelExit } from './tunnel.ts';

/** Process 0 of nine in three rows, which never gets through with a frame, and cannot reach process 2. */
function busySwitchboard(grid: Grid | null = new Grid(9)) {
  const seen = { taken: 0, sentTo: [] as number[] };
  const linkTo = (process: number) =>
    ({ isOpen: process !== 2, waitingBytes: 0, send: () => seen.sentTo.push(process) }) as unknown as PeerLink;
  const switchboard = new Switchboard({
    process: 0,
    grid,
    neighbours: new Map([1, 2, 3, 6].map((process) => [process, linkTo(process)])),
    farPeers: new Map(),
    onFrame() {
      seen.taken += 1;
      return new Promise(() => {});
    },
  });
  const take = (from: number, kind: number, named: number, rest: Uint8Array) =>
    switchboard.take(from, Buffer.concat([headOf(kind, named), rest]));
  const sendInNewTunnel = (sender: number, forwarder: number) => {
    const entry = new TunnelEntry(forwarder);
    take(sender, KIND.key, forwarder, entry.key);
    take(forwarder, KIND.forwarded, sender, entry.seal(Buffer.from('frame')));
  };
  return { seen, take, sendInNewTunnel };
}

test('new keys bring no further frames past a busy receiver', () => {
  const { seen, sendInNewTunnel } = busySwitchboard();
  for (let count = 0; count < 3; count++) sendInNewTunnel(4, 1);
  expect(seen.taken).toBe(1);
});

test('a tunnel needs a grid, and a common neighbour as its forwarder', () => {
  const [inMesh, inGrid] = [busySwitchboard(null), busySwitchboard()];
  inMesh.sendInNewTunnel(4, 1);
  for (const forwarder of [2, 4]) inGrid.sendInNewTunnel(4, forwarder);
  expect([inMesh.seen.taken, inGrid.seen.taken]).toEqual([0, 0]);
});

test('packets are passed on only between a row and a column', () => {
  const { seen, take } = busySwitchboard();
  for (const from of [1, 4, 6]) take(from, KIND.forward, 3, Buffer.from('packet'));
  expect(seen.sentTo).toEqual([3]);
});

test('a receipt is passed on only from a receiver that the forwarder can reach', () => {
  const { seen, take } = busySwitchboard();
  const receipt = new TunnelExit(0, new TunnelEntry(0).key).receipt();
  take(1, KIND.forward, 3, receipt);
  take(2, KIND.forward, 6, receipt);
  expect(seen.sentTo).toEqual([3]);
});
