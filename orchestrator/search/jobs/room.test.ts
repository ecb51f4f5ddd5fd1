import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect, test } from '@jest/globals';
import { jobsMax, READING_MS, Room, reader } from './room.ts';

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

test('trials that take a minute and fill the CPUs run two at a time', () => {
  let [running, now] = [0, 0];
  const share = () => (running === 0 ? 0.36 : 1);
  const read = () => ({ ownShare: share(), machineShare: share(), ownBytes: GIB, freeBytes: 20 * GIB });
  const room = new Room(read, () => now, 2);
  room.trialTook(60_000);
  for (; now < 30_000; now += READING_MS / 2) if (room.take(running)) running += 1;
  expect(running).toBe(2);
});

test('a reading counts the CPU time and the memory of a child process', async () => {
  const bytes = GIB / 8;
  const script = `globalThis.kept = Buffer.alloc(${bytes}, 1); console.log('filled'); process.stdin.resume();`;
  const read = reader();
  const child = spawn(process.execPath, ['-e', script]);
  await once(child.stdout, 'data');
  const withChild = read();
  child.kill();
  await once(child, 'exit');
  expect(withChild.ownBytes - read().ownBytes).toBeGreaterThan(bytes / 2);
  expect(withChild.ownShare).toBeGreaterThan(0);
});
