import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { FileSystemDisk } from './disk.ts';
import { WriteAheadLog } from './wal.ts';
import { segmentName } from './wal_segment.ts';

const OPTIONS = { clusterId: 'cluster-a', segmentBytes: 100_000 };

const directory = folderForEachTest();

function open() {
  return WriteAheadLog.open(new FileSystemDisk(), directory, OPTIONS);
}

function write(log: WriteAheadLog, index: number): Promise<void> {
  const entry = { index, term: 1, kind: 'command' as const, data: new Uint8Array(15_000).fill(index) };
  return log.append([{ hardState: null, entries: [entry] }]);
}

test('few records make the file grow, and a full segment ends with its last record', async () => {
  const { log } = await open();
  const first = join(directory, segmentName(1));
  const sizes: number[] = [];
  for (let index = 1; index <= 7; index++) {
    await write(log, index);
    sizes.push((await stat(first)).size);
  }
  expect([...new Set(sizes)]).toEqual([65_536, 100_000, log.activeBytes]);
  await write(log, 8);
  await log.close();
  expect(await readdir(directory)).toHaveLength(2);
  expect((await readFile(first)).at(-1)).toBe(7);
});

test('the zeros behind the last record are no unfinished write, and the log goes on before them', async () => {
  for (let index = 1; index <= 9; index += 2) {
    const { log, replayed, tornBytes } = await open();
    expect([replayed.entries.length, tornBytes]).toEqual([index - 1, 0]);
    await write(log, index);
    await write(log, index + 1);
    await log.close();
  }
});
