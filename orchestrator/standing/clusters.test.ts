import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { StandingClusters } from './clusters.ts';

test('a damaged cluster.json, as after a full disk, keeps nobody from ending the cluster', () => {
  const base = mkdtempSync(join(tmpdir(), 'standing-'));
  mkdirSync(join(base, 'up/kv'), { recursive: true });
  writeFileSync(join(base, 'up/kv/cluster.json'), '');
  const clusters = new StandingClusters(base);
  expect([clusters.names(), clusters.read('kv'), clusters.running('kv')]).toEqual([['kv'], undefined, []]);
  rmSync(base, { recursive: true });
});
