import { expect, test } from '@jest/globals';
import type { Strain } from '../../model/bridge.ts';
import { bottleneckOf, delayOf, isOnlyFull } from './bottleneck.ts';

const LOAD = { from: 10_000, to: 30_000 };
const strainOf = (given: Partial<Strain>): Strain => ({ stalls: [], busy: [], crowded: [], connections: 64, ...given });
const span = (from: number, lengthMs: number) => ({ from, to: from + lengthMs });

test.each<[Partial<Strain>, RegExp]>([
  [{ stalls: [span(11_000, 20), span(12_000, 1500)] }, /event loop was blocked for 1\.5 s/],
  [{ busy: [span(12_000, 4000)] }, /fully busy for 4 s/],
  [{ crowded: [span(12_000, 3000)] }, /for 3 s calls waited .* GAMEDAY_BRIDGE_CONNECTIONS \(now 64\)/],
])('%j is a bottleneck', (given, text) => expect(bottleneckOf(strainOf(given), LOAD)).toMatch(text));

test('bursts, and strain before the load, are none', () => {
  const given = { stalls: [span(5000, 5500)], busy: [span(12_000, 2000)], crowded: [span(12_000, 900)] };
  expect(bottleneckOf(strainOf(given), LOAD)).toBeUndefined();
});

test('short stalls explain a missed latency objective only if they are long for it, and many', () => {
  const stalls = Array.from({ length: 10 }, (_, second) => span(11_000 + second * 1000, 150));
  expect(delayOf(strainOf({ stalls }), LOAD, 100)).toMatch('held up 5 % of the calls for more than 50 ms');
  expect(delayOf(strainOf({ stalls }), LOAD, 300)).toBeUndefined();
  expect(delayOf(strainOf({ stalls: stalls.slice(0, 1) }), LOAD, 100)).toBeUndefined();
  expect(delayOf(strainOf({ stalls }), LOAD, Number.POSITIVE_INFINITY)).toBeUndefined();
});

test('a bridge is only full if it was a bottleneck and never stood still', () => {
  const busy = [span(12_000, 4000)];
  const strains = [{ busy }, { crowded: busy }, { busy, stalls: [span(20_000, 1500)] }, {}];
  expect(strains.map((given) => isOnlyFull(strainOf(given), LOAD))).toEqual([true, true, false, false]);
});

test.each<[object, RegExp]>([
  [{ runningMs: 150, starvedMs: 1300, openings: 1 }, /it waited for a free CPU .* 1\.3 s, .* 150 ms, .* 1 connection/],
  [{ runningMs: 1400, starvedMs: 50, openings: 0 }, /: it used the CPU for 1\.4 s\. Lower the rate/],
  [{ runningMs: 3, starvedMs: 10, openings: 0 }, /neither using nor waiting/],
  [{ runningMs: 3, openings: 0 }, /is blocking it, or the machine is too busy/],
])('a stall in which the thread did %j names its cause', (times, text) => {
  const stalls = [
    { ...span(11_000, 20), runningMs: 20 },
    { ...span(12_000, 1500), ...times },
  ];
  expect(bottleneckOf(strainOf({ stalls }), LOAD)).toMatch(text);
});
