import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, jest, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { Journal } from './journal.ts';

const directory = folderForEachTest();
const path = join(directory, 'journal');

const operation = (amount: number) => ({ name: 'c', amount });

async function write(...amounts: number[]): Promise<Journal> {
  const { journal } = await Journal.open(path);
  const numbers = await Promise.all(amounts.map((amount) => journal.append(operation(amount))));
  expect(numbers.map(({ amount }) => amount)).toEqual(amounts);
  return journal;
}

async function read(): Promise<string[]> {
  const { journal, operations } = await Journal.open(path);
  await journal.close();
  return operations.map(({ amount, journal: { number } }) => `${number}: ${amount}`);
}

test('what was appended is there again, with its place, and every opening numbers anew', async () => {
  await (await write(5, -7, 2 ** 53 - 1)).close();
  await (await write(1)).close();
  expect(await read()).toEqual(['1: 5', '2: -7', '3: 9007199254740991', '1: 1']);
  // Whoever opens a copy of it goes on with numbers of its own.
  const { journal, operations } = await Journal.open(path);
  await journal.close();
  expect(new Set(operations.map(({ journal: { id } }) => id)).size).toBe(2);
});

test('a torn end is cut off, and what was before it stays', async () => {
  await (await write(5)).close();
  const whole = readFileSync(path);
  for (const cut of [1, 7, 9, whole.length - 1]) {
    writeFileSync(path, Buffer.concat([whole, whole.subarray(0, cut)]));
    expect(await read()).toEqual(['1: 5']);
    expect(readFileSync(path)).toEqual(whole);
  }
});

test('damage before the end is said, and nothing is lost quietly', async () => {
  await (await write(5)).close();
  const first = readFileSync(path);
  await (await write(6)).close();
  const bytes = readFileSync(path);
  bytes[first.length - 1]! ^= 1;
  writeFileSync(path, bytes);
  await expect(Journal.open(path)).rejects.toThrow(
    `${path} is damaged at byte 0: operations that were acknowledged may be lost`,
  );
});

test('a damaged length is not taken for a torn end', async () => {
  await (await write(5)).close();
  await (await write(6)).close();
  const bytes = readFileSync(path);
  bytes[1]! ^= 1;
  writeFileSync(path, bytes);
  await expect(Journal.open(path)).rejects.toThrow('is damaged at byte 0');
});

test('a large journal is begun anew with what is not counted, and numbers go on', async () => {
  const { journal } = await Journal.open(path);
  const name = 'x'.repeat(128);
  const many = Array.from({ length: 40_000 }, () => journal.append({ name, amount: 1 }));
  const last = (await Promise.all(many)).at(-1)!.journal.number;
  await journal.counted(({ number }) => number <= last - 2);
  expect(readFileSync(path).length).toBeLessThan(500);
  expect((await journal.append(operation(5))).journal.number).toBe(last + 1);
  await journal.close();
  const found = [`${last - 1}: 1`, `${last}: 1`, `${last + 1}: 5`];
  expect(await read()).toEqual(found);
  appendFileSync(path, 'x');
  expect(await read()).toEqual(found);
});

test('what a full disk took half of is refused, and does not hide what comes after', async () => {
  const { journal } = await Journal.open(path);
  await journal.append(operation(1));
  const probe = await open(path, 'r');
  const files = Object.getPrototypeOf(probe) as FileHandle;
  await probe.close();
  const half = jest.spyOn(files, 'appendFile').mockImplementationOnce(async function (this: FileHandle, data) {
    await this.write((data as Uint8Array).subarray(0, 20));
    throw new Error('ENOSPC: no space left on device');
  });
  await expect(journal.append(operation(2))).rejects.toThrow('ENOSPC');
  half.mockRestore();
  expect((await journal.append(operation(3))).journal.number).toBe(2);
  await journal.close();
  expect(await read()).toEqual(['1: 1', '2: 3']);
});
