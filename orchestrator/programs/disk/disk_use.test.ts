import { expect, test } from '@jest/globals';
import { fromDu } from './disk_use.ts';

test('adds up the folders that du lists, and knows nothing without one', () => {
  expect(fromDu('4\t/data\n2048\t/var/lib/a 7\nFilesystem 1024-blocks\n/dev/vda 99 9 90 9% /data\n')).toBe(2052 * 1024);
  expect(fromDu('')).toBeUndefined();
});
