import { expect, test } from '@jest/globals';
import { whyNoCallWatcher } from './availability.ts';

const LINUX = { platform: 'linux', architecture: 'x64', release: '6.1.0-18-amd64' };

test.each([
  [
    { platform: 'darwin', release: '23.4.0' },
    'needs Linux, and this is macOS: run it in a virtual machine or a container',
  ],
  [{ architecture: 's390x' }, 'needs x86-64 or arm64, and this is s390x: run it on another machine'],
  [{ release: '5.15.0-91' }, 'needs Linux 5.19 or later, and this is 5.15.0-91: run it on a newer kernel'],
  [{ release: '5.19-rc1', architecture: 'arm64' }, undefined],
  [{}, undefined],
])('with %j the watcher %s', (change, reason) => {
  expect(whyNoCallWatcher({ ...LINUX, ...change })).toBe(reason);
});
