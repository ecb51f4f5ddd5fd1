import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { TestCluster } from './testing/cluster.ts';

test('a process is warm when it is ready, and nothing of the warm-up is left', async () => {
  const cluster = await TestCluster.create(1, 4, { 'warm-up': 2, 'log-level': 'info' });
  const process = cluster.processes[0]!;
  const folder = join(cluster.directory, '0', 'warm-up');
  mkdirSync(join(folder, '0'), { recursive: true });
  writeFileSync(join(folder, '0', 'validators.secret'), 'left by a process that was killed');
  try {
    await cluster.start();
    expect(process.stdout).toMatch(/"transactions":2,.*warmed up[\s\S]*listening/);
    expect(existsSync(folder)).toBe(false);
    expect(await (await fetch(`${process.url}/ledger`)).json()).toEqual({ spends: [], next: null });
    const metrics = await (await fetch(`${process.url}/metrics`)).text();
    expect(metrics).toMatch(/^avalanche_submitted_total 0$/m);
    expect(metrics.match(/^avalanche_\w+(_total|_count|_height)\S* [1-9].*|.*route="\/transactions".*/gm)).toBeNull();
  } finally {
    await cluster.close();
  }
});
