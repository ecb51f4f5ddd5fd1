import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { accountOf } from './account.ts';
import { NodeData } from './node_data.ts';

let top: string;
let data: NodeData;
const path = (name: string) => join(top, name);
const write = (files: Record<string, string>) =>
  data.writeFiles({ command: 'x', arguments: [], environment: {}, files });

beforeEach(() => {
  top = mkdtempSync(join(tmpdir(), 'gameday-node-data-'));
  mkdirSync(path('outside'));
  writeFileSync(path('outside/conf'), 'theirs');
  data = new NodeData(path('node_0'), [path('node_0')]);
  data.begin(undefined);
});
afterEach(() => rmSync(top, { recursive: true }));

test('a directory is blank until its preparation has finished and it has data', () => {
  mkdirSync(path('node_0/lost+found'));
  data.finish();
  expect(data.isBlank).toBe(true);
  data.begin(undefined);
  write({ conf: '' });
  expect(data.isBlank).toBe(true);
  data.finish();
  expect(data.isBlank).toBe(false);
});

test('nothing is written or deleted outside the directory', () => {
  symlinkSync(path('outside'), path('node_0/etc'));
  symlinkSync(path('outside/conf'), path('node_0/conf'));
  expect(() => write({ 'etc/conf': 'ours' })).toThrow('points outside the data directory');
  expect(() => write({ '../outside/conf': 'ours' })).toThrow('points outside the data directory');
  write({ conf: 'ours' });
  data.begin(undefined);
  expect(readdirSync(path('node_0'))).toEqual([]);
  rmSync(path('node_0'), { recursive: true });
  symlinkSync(path('outside'), path('node_0'));
  expect(() => data.begin(undefined)).toThrow('is a symbolic link');
  expect(readFileSync(path('outside/conf'), 'utf8')).toBe('theirs');
});

test('the mark of a preparation is not written through a link', () => {
  data.finish();
  symlinkSync(path('outside/conf'), path('node_0.unfinished'));
  data.begin(undefined);
  expect(readFileSync(path('outside/conf'), 'utf8')).toBe('theirs');
});

test('`user` changes nothing unless Gameday is root', () => {
  expect(accountOf('no-such-account', 1000)).toBeUndefined();
});
