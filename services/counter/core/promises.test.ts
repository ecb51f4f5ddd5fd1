import { describe, expect, test } from '@jest/globals';
import type { KeyWords } from './key_table.ts';
import { Promises } from './promises.ts';

const key = (number: number): KeyWords => [number, 0, 0, 0];
const operation = (number: number, amount: number, keyed?: number) => ({
  name: 'c',
  amount,
  journal: { id: 'j', number },
  ...(keyed === undefined ? {} : { key: key(keyed) }),
});

describe('what is acknowledged and not counted yet', () => {
  test('is summed by counter, until it is counted', () => {
    const promises = new Promises();
    const all = [operation(1, 5), operation(2, -7), operation(3, 5)];
    for (const each of all) promises.make(each);
    expect([promises.of('c'), promises.of('d')]).toEqual([3n, undefined]);
    promises.end(all[1]!);
    promises.end(all[1]!);
    expect(promises.of('c')).toBe(10n);
    promises.endCounted(({ number }) => number <= 1);
    expect(promises.of('c')).toBe(5n);
    promises.endCounted(() => true);
    expect(promises.of('c')).toBeUndefined();
  });

  test('has each key once, and none that somebody else has counted', () => {
    const promises = new Promises();
    for (const each of [operation(1, 5, 1), operation(2, 5, 1), operation(3, 7, 2)]) promises.make(each);
    expect(promises.of('c')).toBe(12n);
    promises.endKeys([{ key: key(1) }, { key: key(9) }], () => true);
    expect(promises.of('c')).toBe(7n);
    promises.endKnown(([first]) => first === 2);
    expect(promises.of('c')).toBeUndefined();
  });
});
