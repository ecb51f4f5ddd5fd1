import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { appendLogMarks, type LogMark } from '../../files/log_marks.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { observedIn } from './observed.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-observed-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

const kill = { kind: 'kill', target: 'any', node: 0 } as const;
const faults: FaultRecord[] = [
  { ...kill, name: 'hit', injectedAt: 3000, healedAt: 3200, effect: 'ended' },
  { ...kill, name: 'missed', noEffect: 'no call' },
];
const seen = {
  roles: [
    { at: 1010, node: 0, role: 'leader' },
    { at: 2995, node: 0, role: 'down' },
    { at: 4000, node: 0, role: 'follower' },
  ],
  readyAgain: [{ at: 4000, node: 0 }],
  timings: { startMs: [800], electionMs: [] },
};

function observe(lines: readonly (readonly [number, string])[] = []) {
  let text = '';
  const marks = lines.map(([at, line]): LogMark => {
    text += `${line}\n`;
    return [at, 'node_0.log', text.length];
  });
  writeFileSync(join(directory, 'node_0.log'), text);
  appendLogMarks(directory, marks);
  const load = { from: 1000, to: 9000 } as RunRecord['load'];
  return observedIn({ faults, load }, seen, [{ index: 0, name: 'node 0' }], directory);
}

test('an injection has the role from before its node went down, or the reason why it missed', async () => {
  expect(await observe()).toMatchObject({
    loadSeconds: 8,
    injections: [
      { name: 'hit', hasStruck: true, atMs: 2000, nodes: [0], roles: ['leader'] },
      { name: 'missed', hasStruck: false, nodes: [], whyNot: 'no call' },
    ],
  });
});

test('patterns leave out times, ids and paths, and tell a start from the load', async () => {
  const { logPatterns } = await observe([
    [500, '7:M 31 Dec 2026 05:58:43.123 * Reading /home/ann/runs/data (cold)'],
    [2000, '{"level":"info","ts":"2026-12-31","msg":"8e9e05c5 sends snapshot [index: 12]","to":"ab"}'],
    [3500, '9:M 31 Dec 2026 05:58:46.001 * Reading /home/ann/runs/data (cold)'],
    [5000, 'compacted (up to) 5'],
    [9500, 'shutting down'],
  ]);
  expect(logPatterns).toEqual([
    { regex: 'compacted \\(up to', count: 1, isUnderLoad: true },
    { regex: 'sends snapshot \\[index', count: 1, isUnderLoad: true },
    { regex: 'shutting down', count: 1, isUnderLoad: false },
    { regex: 'Reading.*cold', count: 2, isUnderLoad: false },
  ]);
});
