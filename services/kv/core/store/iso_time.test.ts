import { expect, test } from '@jest/globals';
import { Prng } from '../../../../basics/prng.ts';
import { isoTime } from './iso_time.ts';

test('a time reads as toISOString writes it', () => {
  const random = new Prng(1);
  const edges = ['1970-01-02', '2000-03-01', '2024-03-01', '2027-01-01', '2100-03-01', '+010000-01-01'].map(Date.parse);
  const others = Array.from({ length: 2000 }, () => Math.floor(random.float() * 2 ** 48));
  const times = [0, ...edges, ...edges.map((ms) => ms - 1), ...others];
  expect(times.map(isoTime)).toEqual(times.map((ms) => new Date(ms).toISOString()));
});
