import { expect, test } from '@jest/globals';
import { Grid } from './grid.ts';
import { TunnelEntry, TunnelExit } from './tunnel.ts';

const SECRET = Buffer.from('the votes of a process');

function tunnel() {
  const entry = new TunnelEntry(1);
  const exit = new TunnelExit(1, entry.key);
  expect(entry.takeReceipt(exit.receipt())).toBe(true);
  return { entry, exit };
}

test('a forwarder cannot read, change, cut, repeat or reorder a packet', () => {
  const { entry, exit } = tunnel();
  const [first, second] = [entry.seal(SECRET), entry.seal(SECRET)];
  expect([first.includes(SECRET), first.equals(second)]).toEqual([false, false]);
  const changed = Buffer.from(first).fill(first[5]! ^ 1, 5, 6);
  const ofAnother = new TunnelEntry(1).seal(SECRET);
  for (const wrong of [changed, first.subarray(0, -1), first.subarray(0, 3), second, ofAnother])
    expect(exit.open(wrong)).toBeNull();
  expect(SECRET.equals(exit.open(first)!)).toBe(true);
  expect(exit.open(first)).toBeNull();
});

test('after a lost packet no receipt comes, and a forwarder cannot make one up', () => {
  const { entry, exit } = tunnel();
  const question = () => [entry.check(), entry.check(), entry.check()].at(-1)!;
  expect(exit.open(question())).toHaveLength(0);
  const receipt = exit.receipt();
  expect(entry.takeReceipt(receipt)).toBe(true);
  entry.seal(SECRET);
  const second = question();
  expect(exit.open(second)).toBeNull();
  expect([receipt, second].map((packet) => entry.takeReceipt(packet))).toEqual([false, false]);
  expect([entry.check(), entry.isLate, entry.check(), entry.isLate]).toEqual([null, false, null, true]);
});

test.each([2, 7, 16, 33, 50])('any two of %i processes are neighbours, or have one in common', (processes) => {
  const grid = new Grid(processes);
  const all = Array.from({ length: processes }, (_, process) => process);
  for (const from of all) {
    const far = all.filter((to) => !grid.areNeighbours(from, to));
    expect(processes - 1 - far.length).toBeLessThanOrEqual(grid.neighboursMax);
    for (const to of far) {
      const common = all.filter((each) => grid.areNeighbours(from, each) && grid.areNeighbours(each, to));
      expect(common.length).toBeGreaterThan(0);
      expect(grid.forwarders(from, to).toSorted((a, b) => a - b)).toEqual(common);
    }
  }
});
