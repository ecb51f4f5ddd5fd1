import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, test } from '@jest/globals';
import type { LoadRequest } from '../../kit/system.ts';
import { LoadFiles } from './load_files.ts';

test('files are made ahead and once, again for another size, and removed after their process', async () => {
  const directory = mkdtempSync(`${tmpdir()}/load-files-`);
  const calls: LoadRequest[] = [];
  const prepareLoad = async (load: LoadRequest) => ({ CALL: String(calls.push(load)) });
  const files = new LoadFiles(
    { prepareLoad },
    { script: 'a.ts', seed: 10, directory, signal: new AbortController().signal },
  );
  await files.take(0, 5);
  files.prepare(1, 5);
  expect(await files.take(1, 5)).toEqual({ CALL: '2' });
  files.prepare(2, 5);
  expect(await files.take(2, 3)).toEqual({ CALL: '4' });
  expect([calls.map(({ seed }) => seed), readdirSync(directory)]).toEqual([[10, 11, 12, 12], ['segment-2']]);
  files.close();
  expect(calls[3]!.signal!.aborted).toBe(true);
  rmSync(directory, { recursive: true });
});
