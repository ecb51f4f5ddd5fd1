import { expect, test } from '@jest/globals';
import type { Machine } from './namespaces/availability.ts';
import { loopbackLossAvailable } from './nftables.ts';

const ABLE: Machine = {
  platform: 'linux',
  isRoot: true,
  hasCapability: () => true,
  has: () => true,
  setting: () => undefined,
  attempt: () => undefined,
};

test("packet loss is tried in a namespace, and not on the machine's loopback", () => {
  const tried: string[] = [];
  expect(loopbackLossAvailable({ ...ABLE, attempt: (words) => void tried.push(words.join(' ')) })).toBe(true);
  expect(tried).toEqual([expect.stringMatching(/^\S*unshare --net -- \S*nft table .*numgen/s)]);
});

test.each<[string, Partial<Machine>, string]>([
  ['on another system', { platform: 'darwin' }, 'packet loss needs Linux, and this is darwin'],
  ['without root', { isRoot: false }, 'needs root'],
  ['in a container', { hasCapability: () => false }, '`--cap-add SYS_ADMIN --cap-add NET_ADMIN`'],
  ['without nft', { has: () => false }, 'install the package nftables'],
  ['on a kernel without it', { attempt: () => 'Not supported' }, 'nft_numgen: Not supported'],
])('packet loss is not available %s, and says why', (_, change, reason) => {
  expect(loopbackLossAvailable({ ...ABLE, ...change })).toContain(reason);
});
