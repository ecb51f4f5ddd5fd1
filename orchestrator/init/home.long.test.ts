// @needs quiet-machine

/** A home that `gameday init` wrote, for a system that survives partitions: it is moved, as a colleague has it, and then run. */
import { spawnSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import type { RunRecord } from '../model/record.ts';

const GAMEDAY = resolve(import.meta.dirname, '../../bin/gameday.mjs');
const top = temporaryFolder('gameday homes ü-');

const SCENARIO = `version: 1
id: store-cut-off
title: A node is cut off, and another one dies
system: store
load: { script: steady.ts, profile: steady, rate: 30/s, duration: 24s }
settle: 10s
objectives: { availability: 99%, recovery: 8s }
faults:
  - { name: cut-off, at: 1s, partition: any, heal_after: 4s }
  - { name: node-dies, at: 15s, kill: any, heal_after: 3s }
criteria:
  - { alert: NotLinearizable, expect: silent }
  - { alert: AcknowledgedWriteLost, expect: silent }
  - { alert: CheckersMissing, expect: silent }
`;

function gameday(folder: string, ...words: string[]) {
  const { GAMEDAY_DIRECTORY: _, ...env } = process.env;
  const { status, stdout, stderr } = spawnSync(process.execPath, [GAMEDAY, ...words], {
    cwd: folder,
    encoding: 'utf8',
    env,
  });
  return { code: status, stdout, stderr };
}

test('runs where it was moved to, in a CommonJS project, with partitions', () => {
  const project = join(top, 'project');
  cpSync(join(import.meta.dirname, 'testing'), project, { recursive: true });
  writeFileSync(join(project, 'package.json'), '{ "type": "commonjs" }');
  expect(gameday(project, 'init', 'store', '--command', 'node majority.mjs')).toMatchObject({ code: 0 });
  const manifest = readFileSync(join(project, 'store/system.ts'), 'utf8');
  writeFileSync(
    join(project, 'store/system.ts'),
    manifest.replace('// links:', 'links:').replace("'/registers' }", "'/probe' }"),
  );
  writeFileSync(join(project, 'store/scenarios/cut-off.yaml'), SCENARIO);

  // As Git would do it: `.gameday` has a .gitignore with all in it.
  const moved = join(top, 'moved');
  cpSync(project, moved, { recursive: true, filter: (path) => !path.endsWith('.gameday') });
  rmSync(project, { recursive: true });

  const run = gameday(join(moved, 'store'), 'run', 'cut-off');
  expect(run).toMatchObject({ code: 0, stdout: expect.stringMatching(/^✔ PASS .*^ {2}store-cut-off: /ms) });
  const runs = join(moved, 'store/.gameday/runs');
  const record = JSON.parse(readFileSync(join(runs, readdirSync(runs)[0]!, 'run.json'), 'utf8')) as RunRecord;
  expect(record.faults.map(({ kind, healedAt, error }) => [kind, healedAt !== undefined, error])).toEqual([
    ['partition', true, undefined],
    ['kill', true, undefined],
  ]);
});
