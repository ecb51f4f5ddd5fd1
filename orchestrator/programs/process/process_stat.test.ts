import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { processStat } from './process_stat.ts';

const proc = mkdtempSync(join(tmpdir(), 'gameday-proc-'));
afterAll(() => rmSync(proc, { recursive: true }));

test.each(['node', 'stress_node --no', 'a) R 7 (b'])('CPU time of a process called "%s"', (command) => {
  const fields = `4711 (${command}) S 1 4711 4711 0 -1 4194304 99 98 97 96 150 25 1000 234 20 0 11 0 5000 1 2 3`;
  mkdirSync(join(proc, '4711'), { recursive: true });
  writeFileSync(join(proc, '4711/stat'), fields);
  expect(processStat(4711, proc)).toEqual({ ticks: 175, childTicks: 1234 });
});
