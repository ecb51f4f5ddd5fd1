import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { Wheel } from './wheel.ts';

/** The length of a slot of the wheel. */
const SLOT_US = 32;

test('every event comes once, within a slot of its time: in crowded slots, and many laps ahead', () => {
  const wheel = new Wheel();
  const random = new Prng(1);
  const times: number[] = [];
  const add = () => {
    const atUs = wheel.now + random.integer(0, random.pick([1, 100, 1e6, 1e7]));
    wheel.add(atUs, times.length, -times.length - 1, `event ${times.length}`);
    times.push(atUs);
  };
  for (let i = 0; i < 5000; i++) add();
  const taken: number[] = [];
  for (let endUs = 0; endUs < 3e8; endUs += 999_999)
    while (wheel.next(endUs)) {
      const { code, value, reference, now } = wheel;
      const lateUs = now - times[code]!;
      if (value !== -code - 1 || reference !== `event ${code}` || lateUs < 0 || lateUs >= SLOT_US)
        throw new Error(`event ${code} for ${times[code]} came at ${now} with ${value} and ${reference}`);
      taken.push(code);
      if (times.length < 20_000) add();
    }
  expect(taken.sort((a, b) => a - b)).toEqual([...times.keys()]);
});

test('events of one time keep their order', () => {
  const wheel = new Wheel();
  for (let code = 0; code < 100; code++) wheel.add(500, code, 0, null);
  const taken: number[] = [];
  while (wheel.next(1000)) taken.push(wheel.code);
  expect([taken, wheel.now]).toEqual([[...Array(100).keys()], 1000]);
});
