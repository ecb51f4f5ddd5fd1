import { expect, test } from '@jest/globals';
import { FarPeer } from './far_peer.ts';
import type { PeerLink, PeerLinkOptions } from './peer_link.ts';
import { headOf, KIND } from './protocol.ts';

/** A connected far peer with the forwarders 1 and 2. `heads` has the head of each key that it has sent. */
function connected(openAtFirst: readonly number[]) {
  const forwarders = [1, 2].map((process) => ({ place: { process }, isOpen: openAtFirst.includes(process) }));
  const heads: Uint8Array[] = [];
  let report: PeerLinkOptions['onState'];
  const peer = new FarPeer({
    process: 3,
    forwarders: forwarders as unknown as PeerLink[],
    dial(onState) {
      report = onState;
      return { send: (_key: Uint8Array, head: Uint8Array) => heads.push(head) } as unknown as PeerLink;
    },
    onState() {},
  });
  peer.dial();
  report!(true, null);
  return { peer, heads, forwarders };
}

test.each([
  { openAtFirst: [1, 2], used: 1, other: 2 },
  { openAtFirst: [1], used: 1, other: 2 },
  { openAtFirst: [2], used: 2, other: 1 },
])('the other forwarder replaces one that is given up, if $openAtFirst were open at first', (example) => {
  const { peer, heads, forwarders } = connected(example.openAtFirst);
  for (const forwarder of forwarders) forwarder.isOpen = true;
  peer.avoid(example.used);
  expect(heads).toEqual([headOf(KIND.key, example.used), headOf(KIND.key, example.other)]);
});

test('the only forwarder gets a second try, and then the connection is used', () => {
  const { peer, heads } = connected([1]);
  for (let count = 0; count < 2; count++) peer.avoid(1);
  expect(heads).toEqual([headOf(KIND.key, 1), headOf(KIND.key, 1)]);
  expect([peer.isOpen, peer.forwarder]).toEqual([true, undefined]);
});
