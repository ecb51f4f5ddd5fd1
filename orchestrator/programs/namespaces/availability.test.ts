import { expect, test } from '@jest/globals';
import { testOnLinux } from '../../../basics/testing/needs.ts';
import { type Machine, namespaceAvailable } from './availability.ts';
import { inOwn, unshareWords } from './own.ts';

const ABLE: Machine = {
  platform: 'linux',
  isRoot: false,
  hasCapability: () => true,
  has: () => true,
  setting: () => undefined,
  attempt: () => undefined,
};
const DENIED = 'unshare: unshare failed: Operation not permitted';

const without = (missing: string): Partial<Machine> => ({ has: (program) => program !== missing });
const failing = (part: string, complaint: string): Partial<Machine> => ({
  attempt: (words) => (words.join(' ').includes(part) ? complaint : undefined),
});
const restricted = (path: string, value: string): Partial<Machine> => ({
  setting: (asked) => (asked === path ? value : undefined),
});

test('a machine on which every attempt succeeds has namespaces', () => {
  expect(namespaceAvailable('network', ABLE)).toBe(true);
  expect(namespaceAvailable('mount', { ...ABLE, ...without('nft') })).toBe(true);
});

test.each<[string, Partial<Machine>, string]>([
  ['macOS', { platform: 'darwin' }, 'network namespaces need Linux, and this is macOS'],
  ['no nft', without('nft'), '`nft` was not found: install the package nftables'],
  ['no ip', without('ip'), '`ip` was not found: install the package iproute2'],
  ['no unshare', without('unshare'), '`unshare` was not found: install the package util-linux'],
  [
    'no root and no user namespaces',
    { ...failing('--net', DENIED), ...restricted('user/max_user_namespaces', '0') },
    'which this machine forbids: allow it until the next boot with `sudo sysctl user.max_user_namespaces=10000`',
  ],
  [
    "Ubuntu's restriction, which shows at the first use",
    {
      ...failing('link set lo up', 'RTNETLINK answers: Operation not permitted'),
      ...restricted('kernel/apparmor_restrict_unprivileged_userns', '1'),
    },
    "Ubuntu's AppArmor forbids: allow it until the next boot with `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`",
  ],
  ['a refusal without a known cause', failing('--net', DENIED), `was refused (${DENIED}): run Gameday as root`],
  ['root in a container', { isRoot: true, ...failing('--net', DENIED) }, 'a container needs `--privileged`'],
  [
    'root without NET_ADMIN',
    { isRoot: true, hasCapability: (name) => name !== 'NET_ADMIN', ...failing('lo up', DENIED) },
    'root is missing the capability NET_ADMIN: start the container with `--cap-add NET_ADMIN`',
  ],
  ['no veth', failing('veth', 'Error: Unknown device type.'), 'the kernel needs the modules bridge and veth'],
  ['no nftables in the kernel', failing('table inet', 'Not supported'), 'the family inet (Not supported)'],
])('%s: the reason says what to do', (_, change, reason) => {
  expect(namespaceAvailable('network', { ...ABLE, ...change })).toContain(reason);
});

test('only a user without root gets a user namespace, and keeps the user id in it', () => {
  expect(unshareWords(['network', 'mount'], true).slice(1)).toEqual(['--net', '--mount', '--']);
  expect(unshareWords(['network'], false).slice(1)).toEqual(['--map-current-user', '--keep-caps', '--net', '--']);
});

testOnLinux('a command in a network of its own gets no proxy', () => {
  const environment = { HTTP_PROXY: 'a', https_proxy: 'b', NO_PROXY: 'c' };
  expect(Object.keys(inOwn(['network'], ['true'], environment).environment)).toEqual([
    'NO_PROXY',
    'GAMEDAY_LEFT_NAMESPACES',
  ]);
  expect(inOwn(['mount'], ['true'], environment).environment).toMatchObject(environment);
});
