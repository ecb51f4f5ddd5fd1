import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../tools/testing/folders.ts';
import { moveDataAside } from './roster.ts';

const folder = folderForEachTest();
const placeAt = (id: number) => ({ index: 0, id, host: '', ports: {}, dataDirectory: join(folder, `node_${id}`) });

test('a node can be replaced again, although its successor never started', () => {
  const place = placeAt(0);
  mkdirSync(place.dataDirectory);
  moveDataAside(place);
  moveDataAside(place);
  expect(existsSync(`${place.dataDirectory}.replaced-2`)).toBe(true);
});
