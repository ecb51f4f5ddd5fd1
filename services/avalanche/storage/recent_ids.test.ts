import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { RecentIds } from './recent_ids.ts';

test('nothing that is stored is taken for new, however little is remembered', () => {
  const random = new Prng(1);
  const recent = new RecentIds(3, 5);
  const stored: [string, number][] = [['from before the start', 3]];
  for (let i = 0; i < 200; i++) {
    const entry: [string, number] = [String(i), Math.floor(i / 4 + random.float() * 6)];
    recent.add(...entry);
    stored.push(entry);
    expect(stored.filter((it) => !recent.mayBeStored(...it))).toEqual([]);
  }
});

test('what is new needs no read, unless its height was forgotten', () => {
  const recent = new RecentIds(3, 2);
  const needsRead = () => [3, 4, 5].map((height) => recent.mayBeStored('new', height));
  recent.add('a', 4);
  recent.add('b', 4);
  expect(needsRead()).toEqual([true, false, false]);
  recent.add('c', 4);
  expect(needsRead()).toEqual([true, true, false]);
});
