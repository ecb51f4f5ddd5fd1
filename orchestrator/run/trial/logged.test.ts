import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { appendLogMarks } from '../../files/log_marks.ts';
import { loggedIn } from './logged.ts';

const folder = temporaryFolder();

test("lines are sorted into the windows between the faults' steps", async () => {
  const logs = join(folder, 'logs');
  const lines = [
    'listening with password=secret-word\n',
    'voted in term 1\nvoted in term 2\n',
    '  at a stack frame\ncaught up to 9\n',
  ];
  mkdirSync(logs);
  writeFileSync(join(logs, 'node_1.log'), lines.join(''));
  appendLogMarks(
    logs,
    [900, 2100, 3100].map((at, place) => [at, 'node_1.log', lines.slice(0, place + 1).join('').length]),
  );
  const record = { startedAt: 0, load: { from: 1000, to: 4000 }, faults: [{ injectedAt: 2000, healedAt: 3000 }] };
  expect(await loggedIn(record as never, ['node 0', 'node 1'], folder)).toEqual([
    { pattern: 'listening with password', node: 1, fromMs: -1 },
    { pattern: 'voted in term', node: 1, fromMs: 1000 },
    { pattern: 'caught up to', node: 1, fromMs: 2000 },
  ]);
});
