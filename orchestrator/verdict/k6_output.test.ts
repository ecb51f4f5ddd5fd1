import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { readK6Output } from './k6_output.ts';

const directory = temporaryFolder();
mkdirSync(join(directory, 'logs'));

function seen(summary: string, log = '') {
  writeFileSync(join(directory, 'k6-summary.json'), summary);
  writeFileSync(join(directory, 'logs/k6.log'), log);
  return readK6Output(directory);
}

test('half a summary is none', async () => expect(await seen('{"metrics": {')).toBeNull());

test('the exceptions of iterations are counted, and that of handleSummary is not', async () => {
  const ofIteration = 'TypeError: no id\n\tat operation (file:///steady.ts:9:3(4))\n\tat native\n';
  const ofSummary =
    'TypeError: no values\n\tat render (file:///steady.ts:20:3)\n\tat handleSummary (file:///steady.ts:30:3)\n';
  const log = `${ofIteration.repeat(3)}Stopped after 11 redirects and returned the redirection\n${ofSummary}`;
  expect(await seen('{"metrics": {}}', log)).toMatchObject({
    thrown: 3,
    redirectLoops: 1,
    exception: 'TypeError: no id',
  });
});

const counts = (iterations: number, completed: number) =>
  JSON.stringify({
    metrics: { iterations: { count: iterations }, gameday_iterations_completed: { count: completed } },
  });

test('an iteration that did not complete counts, although the log says nothing', async () => {
  expect(await seen(counts(10, 0))).toMatchObject({ thrown: 10, exception: undefined });
  // k6 may interrupt an iteration after its function has returned.
  expect(await seen(counts(10, 11))).toMatchObject({ thrown: 0 });
});

test('a rejection that nothing awaits counts once, with or without a stack', async () => {
  const log =
    'Uncaught (in promise) no key\nUncaught (in promise) Error: two\nlines\n\tat pay (file:///load.js:7:4(6))\n';
  expect(await seen(counts(10, 10), log)).toMatchObject({ thrown: 2, exception: 'no key' });
});
