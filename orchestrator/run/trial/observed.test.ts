import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { timedLine } from '../../inputs/history/timings.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { historyFile } from '../../model/segment.ts';
import { observedIn } from './observed.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-observed-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const kill = { kind: 'kill', target: 'any', node: 0 } as const;
const faults: FaultRecord[] = [
  { ...kill, name: 'hit', injectedAt: 3000, healedAt: 3200, effect: 'ended' },
  { ...kill, name: 'next', injectedAt: 5000, healedAt: 5200, effect: 'ended' },
  { ...kill, name: 'missed', noEffect: 'no call' },
];
const seen = { roles: [] };

function observe() {
  const history = join(directory, historyFile(0));
  const writes = [500, 1500, 2000, 2950, 4000].map((start) => timedLine('write', start, 0.1, 'ok'));
  const others = [timedLine('write', 2000, 0.1, 'unknown'), timedLine('read', 2000, 0.1, 'ok')];
  mkdirSync(dirname(history));
  writeFileSync(history, `${[...writes, ...others].join('\n')}\n`);
  const load = { from: 1000, to: 9000 } as RunRecord['load'];
  return observedIn({ faults, load }, seen, directory);
}

test('an injection has the writes since the last one, or the reason why it missed', async () => {
  expect(await observe()).toMatchObject({
    loadSeconds: 8,
    injections: [
      { name: 'hit', hasStruck: true, atMs: 2000, healedAtMs: 2200, writesBefore: 2, nodes: [0] },
      { name: 'next', writesBefore: 2 },
      { name: 'missed', hasStruck: false, nodes: [], whyNot: 'no call' },
    ],
  });
});
