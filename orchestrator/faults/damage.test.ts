import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { damageFile } from './damage.ts';

/** A log of 100 bytes in a file that was allocated ahead. */
const LOG = Buffer.concat([Buffer.alloc(100, 'x'), Buffer.alloc(200_000)]);
let parent: string;
let data: string;
const read = (name: string) => readFileSync(join(data, name));

beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'gameday-damage-'));
  data = join(parent, 'data');
  mkdirSync(join(data, 'wal'), { recursive: true });
  for (const name of ['wal/1.log', 'wal/2.log', 'state']) writeFileSync(join(data, name), LOG);
  writeFileSync(join(data, 'wal/next.log'), Buffer.alloc(100));
});
afterEach(() => rmSync(parent, { recursive: true }));

test('one bit of the written part is flipped, where the description says', async () => {
  const { description, undo } = await damageFile(data, 'state', 'flip-bit', new Prng(1));
  const [, bit, byte] = /^bit (\d) of byte (\d\d?) of state \(200,100 bytes\) was flipped$/.exec(description)!;
  const expected = Buffer.from(LOG);
  expected[Number(byte)]! ^= 1 << Number(bit);
  expect(read('state').equals(expected)).toBe(true);
  expect(await undo()).toBe(true);
  expect(read('state').equals(LOG)).toBe(true);
});

test('a cut takes some of the written part, and leaves some', async () => {
  const { description, undo } = await damageFile(data, 'state', 'truncate', new Prng(1));
  const { length } = read('state');
  expect(description).toBe(`state (200,100 bytes) was truncated to ${length} bytes`);
  expect(length >= 50 && length < 100).toBe(true);
  await undo();
  expect(read('state').equals(LOG)).toBe(true);
});

test('the seed chooses among the matching files that have data', async () => {
  const strike = async (seed: number) => {
    const { description, undo } = await damageFile(data, 'wal/*.log', 'flip-bit', new Prng(seed));
    await undo();
    return description;
  };
  const seen: string[] = [];
  for (const seed of [1, 2, 3, 4, 5, 6]) seen.push(await strike(seed));
  expect(new Set(seen.map((text) => /wal\S+/.exec(text)![0]))).toEqual(new Set(['wal/1.log', 'wal/2.log']));
  expect(await strike(1)).toBe(seen[0]);
});

test('a file that has changed again is not put back', async () => {
  const { undo } = await damageFile(data, 'state', 'flip-bit', new Prng(1));
  writeFileSync(join(data, 'state'), 'repaired');
  expect([await undo(), String(read('state'))]).toEqual([false, 'repaired']);
});

test.each(['*.db', 'link', 'linked/*', 'linked/foreign', '../foreign'])('%s damages nothing', async (pattern) => {
  writeFileSync(join(parent, 'foreign'), 'foreign');
  symlinkSync('../foreign', join(data, 'link'));
  symlinkSync('..', join(data, 'linked'));
  await expect(damageFile(data, pattern, 'flip-bit', new Prng(1))).rejects.toThrow(
    `no file with data matches "${pattern}" in ${data}, which has state, wal/1.log, wal/2.log, wal/next.log`,
  );
  expect(readFileSync(join(parent, 'foreign'), 'utf8')).toBe('foreign');
});

test('a file that also has a name outside the folder is left alone, one with two names inside is not', async () => {
  linkSync(join(data, 'state'), join(parent, 'original'));
  linkSync(join(data, 'wal/1.log'), join(data, 'checkpoint'));
  await expect(damageFile(data, 'state', 'flip-bit', new Prng(1))).rejects.toThrow('no file with data matches');
  await damageFile(data, 'checkpoint', 'flip-bit', new Prng(1));
  expect([read('state').equals(LOG), read('checkpoint').equals(LOG)]).toEqual([true, false]);
});

test('a link in the place of the folder is not followed', async () => {
  symlinkSync(data, join(parent, 'link'));
  await expect(damageFile(join(parent, 'link'), 'state', 'flip-bit', new Prng(1))).rejects.toThrow('symbolic link');
});
