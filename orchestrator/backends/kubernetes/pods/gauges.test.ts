import { expect, test } from '@jest/globals';
import { usageIn } from './gauges.ts';

const NETWORK = 'Inter-|   Receive\n face |bytes\n    lo:  500 5\n  eth0: 9000 40\n';

test.each([
  ['version 2', 'usage_usec 1500000\nuser_usec 1000000\nanon 4000\nfile 90000\nshmem 96\nanon_thp 0\n'],
  ['version 1', 'cat: cpu.stat: No such file\n1500000000\ncache 90000\nrss 4000\nshmem 96\ntotal_rss 4000\n'],
])('reads a control group of %s, without the page cache', (_, counters) => {
  expect(usageIn(counters + NETWORK)).toEqual({ cpuSeconds: 1.5, memoryBytes: 4096, receivedBytes: 9000 });
});

test('an image without a shell has no usage', () => {
  expect(usageIn('exec: "sh": executable file not found in $PATH')).toBeUndefined();
});
