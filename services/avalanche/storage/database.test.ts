import { readdirSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { Database } from './database.ts';

const directory = folderForEachTest();

const key = (name: string) => Buffer.from(name);
const files = () => readdirSync(directory).filter((name) => name.endsWith('.sst'));

/** Closing writes a file of its own. */
async function putFile(name: string): Promise<string> {
  const before = files();
  const database = await Database.open(directory);
  await database.write([{ type: 'put', key: key(name), value: key(name) }]);
  await database.close();
  return files().find((file) => !before.includes(file))!;
}

test('compacting a range rewrites no file beyond its end', async () => {
  const inside = await putFile('a');
  const beyond = await putFile('z');
  const database = await Database.open(directory);
  const range = { gte: key('a'), lt: key('b') };
  await database.write([{ type: 'deleteRange', range }]);
  await database.compact(range);
  await database.close();
  expect(files()).toContain(beyond);
  expect(files()).not.toContain(inside);
});
