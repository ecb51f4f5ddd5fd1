import { deflateSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { padded, unpadded } from './padding.ts';

test.each([100, 4000, 1_000_000])('a value of %i bytes comes back as its name', (size) => {
  const value = padded('run.1-7', size);
  expect([value.length, unpadded(value)]).toEqual([size, 'run.1-7']);
});

test('a name without room for the mark, and a value that nobody padded, stay as they are', () => {
  expect([padded('run-1-7', 10), unpadded('run-1-7'), unpadded('')]).toEqual(['run-1-7', 'run-1-7', '']);
});

test('the filler cannot be compressed away', () => {
  expect(deflateSync(padded('a', 200_000)).length).toBeGreaterThan(140_000);
});

test.each([4096, 65_536, 131_072, 262_144])(
  'a value with a block of %i bytes in place of the next is damaged',
  (block) => {
    const value = padded('a', 3 * block);
    expect(unpadded(value.slice(0, 2 * block) + value.slice(block, 2 * block))).toContain('damaged');
  },
);

test.each<[string, (value: string) => string]>([
  ['cut off', (value) => value.slice(0, 500)],
  ['longer', (value) => `${value}x`],
  ['changed in one byte', (value) => `${value.slice(0, 900)}!${value.slice(901)}`],
  ['half of another', (value) => value.slice(0, 500) + padded('b', 1000).slice(500)],
])('a value that is %s is not taken for its name, and stays short', (_, damage) => {
  expect(unpadded(damage(padded('a', 1000)))).toMatch(/^a \(damaged: \d+ of 1000 bytes, SHA-256 \w{8}\)$/);
});
