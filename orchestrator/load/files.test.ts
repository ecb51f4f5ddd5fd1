import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import type { LoadRequest } from '../../api/system.ts';
import { LoadFiles } from './files.ts';

test('files are made ahead and once, again for another size, and removed after their process', async () => {
  const directory = mkdtempSync(`${tmpdir()}/load-files-`);
  const calls: LoadRequest[] = [];
  const prepareLoad = async (load: LoadRequest) => ({ CALL: String(calls.push(load)) });
  const files = new LoadFiles(
    { prepareLoad },
    { script: 'a.ts', seed: 10, directory, signal: new AbortController().signal },
  );
  await files.take(0, 5);
  files.prepare(1, 5, 0);
  expect(await files.take(1, 5)).toEqual({ CALL: '2' });
  files.prepare(2, 5, 0);
  expect(await files.take(2, 3)).toEqual({ CALL: '4' });
  expect([calls.map(({ seed }) => seed), readdirSync(directory)]).toEqual([[10, 11, 12, 12], ['segment-2']]);
  files.close();
  expect(calls[3]!.signal!.aborted).toBe(true);
  rmSync(directory, { recursive: true });
});

test('files are made after their delay, at once when they are taken, and not at all after the end', async () => {
  const directory = mkdtempSync(`${tmpdir()}/load-files-`);
  const seeds: number[] = [];
  const prepareLoad = async ({ seed }: LoadRequest) => ({ CALL: String(seeds.push(seed)) });
  const files = new LoadFiles(
    { prepareLoad },
    { script: 'a.ts', seed: 10, directory, signal: new AbortController().signal },
  );
  files.prepare(1, 5, 3_600_000);
  await delay(50);
  expect(seeds).toEqual([]);
  expect(await files.take(1, 5)).toEqual({ CALL: '1' });
  files.prepare(2, 5, 3_600_000);
  files.close();
  await expect(files.take(2, 5)).rejects.toThrow(/aborted/);
  expect(seeds).toEqual([11]);
  rmSync(directory, { recursive: true });
});
