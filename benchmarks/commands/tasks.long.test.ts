import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { TASKS } from './tasks.ts';

const directory = mkdtempSync(join(tmpdir(), 'gameday-tasks-'));
afterAll(() => rmSync(directory, { recursive: true }));

/** A checkout whose run ends at once, and claims a load of an hour and an hour to settle. */
async function overheadWith(exitCode: number) {
  mkdirSync(join(directory, 'bin'), { recursive: true });
  const program = `
    import { mkdirSync, writeFileSync } from 'node:fs';
    const run = process.env.GAMEDAY_DIRECTORY + '/runs/one';
    mkdirSync(run, { recursive: true });
    writeFileSync(run + '/run.json', '{ "scenario": { "load": { "durationMs": 3600000 }, "settleMs": 3600000 } }');
    process.exitCode = ${exitCode};`;
  writeFileSync(join(directory, 'bin/gameday.mjs'), program);
  const notes: string[] = [];
  const setting = { directory, environment: process.env, signal: new AbortController().signal, notes };
  const task = TASKS.find(({ metric }) => metric === 'run_overhead_seconds')!;
  return { hours: Math.round((await task.seconds(directory, setting)) / 3600), notes };
}

test('load and settling are no overhead, and a verdict other than a pass is noted', async () => {
  expect(await overheadWith(1)).toEqual({ hours: -2, notes: [expect.stringContaining('exited with code 1')] });
});

test('a run that could not run gives no figure', async () => {
  await expect(overheadWith(4)).rejects.toMatchObject({ code: 'PROCESS_START' });
});
