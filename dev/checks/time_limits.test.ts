import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { projectFiles } from './project_files.ts';

const root = join(import.meta.dirname, '../..');

test('only `withTimeLimit` combines a timeout with another signal: Node 20 can collect a bare one', () => {
  const combining = projectFiles(root, '**/*.ts', '**/*.mjs').filter((file) => {
    const source = readFileSync(join(root, file), 'utf8');
    return /AbortSignal\.any\(/.test(source) && /AbortSignal\.timeout\(/.test(source);
  });
  // An example imports only what the package exports, so it keeps its timeout alive by itself.
  expect(combining.toSorted()).toEqual(['basics/time_limit.ts', 'examples/etcd/checked.ts']);
});
