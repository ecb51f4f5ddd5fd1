import { expect, test } from '@jest/globals';
import { jobsMax, READING_MS, Room } from './room.ts';

const GIB = 2 ** 30;

/** Returns how many trials run in the end on two cores, if each has this share and this memory. */
function settled({ share = 0.1, bytes = 0.1 * GIB, othersShare = 0, totalBytes = 20 * GIB }): number {
  let [running, now] = [0, 0];
  const read = () => ({
    ownShare: share * running,
    machineShare: Math.min(1, othersShare + share * running),
    ownBytes: bytes * running,
    freeBytes: totalBytes - bytes * running,
  });
  const room = new Room(read, () => now, 2);
  for (; now < 60_000; now += READING_MS / 2) if (room.take(running)) running += 1;
  return running;
}

test('cheap trials fill the CPUs, and costly ones get few beside them', () => {
  expect(settled({ share: 0.1 })).toBe(10);
  expect(settled({ share: 0.6 })).toBe(3);
});

test('a machine that others keep busy gets a few', () => expect(settled({ othersShare: 1, share: 0.02 })).toBe(4));

test('memory for two more trials stays free', () => expect(settled({ bytes: GIB, totalBytes: 6 * GIB })).toBe(4));

test('the most jobs follow the cores and the memory', () => {
  expect([jobsMax(2, 64 * GIB), jobsMax(64, 2 * GIB), jobsMax(64, 640 * GIB)]).toEqual([16, 4, 64]);
});
