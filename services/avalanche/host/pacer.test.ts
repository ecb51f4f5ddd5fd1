import { expect, test } from '@jest/globals';
import { PACE_MIN, Pacer } from './pacer.ts';

/** Messages in a tick. */
const PACE = 16;

function create(processes: number) {
  const sent: string[] = [];
  const pacer = new Pacer<string>(2, processes, (item, to) => sent.push(...to.map((each) => `${item}${each}`)));
  return { pacer, sent };
}

test('among few processes nothing waits', () => {
  const { pacer, sent } = create(4);
  pacer.add('a');
  pacer.add('b');
  expect(sent).toEqual(['a3', 'a0', 'a1', 'b3', 'b0', 'b1']);
});

test('among many, each other process gets each statement once and in order, a few in each tick', () => {
  const { pacer, sent } = create(100);
  for (const item of ['a', 'b', 'a']) pacer.add(item);
  expect(sent).toHaveLength(PACE);
  pacer.tick(0);
  expect(sent).toHaveLength(2 * PACE);
  for (let tick = 1; tick <= 20; tick++) pacer.tick(10 * tick);
  const others = Array.from({ length: 99 }, (_, i) => (3 + i) % 100);
  expect(sent).toEqual(['a', 'b'].flatMap((item) => others.map((each) => `${item}${each}`)));
});

test('vertices leave less room in the next tick, but always some', () => {
  const lengths: number[] = [];
  const pacer = new Pacer<string>(0, 500, (_, to) => lengths.push(to.length));
  pacer.add('report');
  for (const [tick, vertices] of [2, 100, 0].entries()) {
    for (let vertex = 0; vertex < vertices; vertex++) pacer.yieldTo(5);
    pacer.tick(10 * tick);
  }
  expect(lengths).toEqual([PACE, PACE - 6, PACE_MIN, PACE]);
});

test('a statement reaches all within two seconds, however slow the ticks of an overloaded process are', () => {
  const { pacer, sent } = create(500);
  pacer.add('report');
  for (let nowMs = 0; nowMs <= 2000; nowMs += 400) {
    pacer.yieldTo(1000);
    pacer.tick(nowMs);
  }
  expect(sent).toHaveLength(499);
});

test('a new statement goes before the rest of a repeat', () => {
  const { pacer, sent } = create(2 * PACE + 1);
  pacer.add('old', true);
  pacer.add('new');
  for (let tick = 0; tick < 3; tick++) pacer.tick(10 * tick);
  const items = sent.filter((_, index) => index % PACE === 0).map((each) => each.slice(0, 3));
  expect(items).toEqual(['old', 'new', 'new', 'old']);
});
