// @needs quiet-machine

/** Whole runs with a manifest's own checkers, and with a follower that stays different. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground } from '../testing/cli.ts';

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

const LINES = join(import.meta.dirname, '../testing/lines/system.ts');
const SCENARIO = `version: 2
id: only
title: A test
system: lines
judge: safety
load: { workload: set, send_to: leader, rate: 40/s, duration: 5s }
`;

/** The flags for the system `lines` with further fields in its manifest. */
function system(fields: string): string[] {
  const home = join(playground.directory, 'home');
  mkdirSync(join(home, 'scenarios'), { recursive: true });
  writeFileSync(join(home, 'scenarios/only.yaml'), SCENARIO);
  const manifest = `import base from ${JSON.stringify(LINES)};\nexport default { ...base, ${fields} };\n`;
  writeFileSync(join(home, 'system.ts'), manifest);
  return ['--system', join(home, 'system.ts')];
}

const resultOf = (alert: string) => playground.record().verdict!.criteria.find((each) => each.alert === alert)?.result;

test('OwnCheckerFailed fires for a finding, which the terminal, the report and recheck show', async () => {
  const flags = system("ownCheckers: { quota: ({ entries }) => (entries.size > 10 ? ['more than ten entries'] : []) }");
  const { code, stdout } = await playground.run('run', 'only', ...flags);
  expect([code, resultOf('OwnCheckerFailed'), resultOf('NotConverged')]).toEqual([1, 'fail', 'pass']);
  expect(stdout).toContain('OwnCheckerFailed: quota: more than ten entries');
  expect(readFileSync(join(playground.runDirectory, 'report.html'), 'utf8')).toContain('quota: more than ten entries');
  const again = await playground.run('recheck', ...flags);
  expect(again.stderr).toContain("1 findings of the manifest's checkers, as recorded");
  expect((await playground.run('recheck')).stderr).toContain('`ownCheckers` were not run again');
});

test('recheck keeps the verdict if an own checker depends on a masked parameter', async () => {
  const flags = system(`parameters: { ...base.parameters, token: 'first' },
    ownCheckers: { mode: ({ parameters }) => (parameters.token === 'monotonic' ? [] : ['wrong mode']) }`);
  expect(await playground.run('run', 'only', ...flags, '--set', 'token=monotonic')).toMatchObject({ code: 0 });
  expect(await playground.run('recheck', ...flags)).toMatchObject({
    code: 0,
    stderr: expect.stringContaining('the parameter token is masked'),
  });
});

test('a run whose own checker throws does not pass', async () => {
  const flags = system("ownCheckers: { broken() { throw new Error('no such row'); } }");
  const { code } = await playground.run('run', 'only', ...flags);
  expect(code).toBe(3);
  expect(playground.record().checkers?.problems.own).toBe('`ownCheckers.broken` failed: no such row');
});

test('NotConverged fires for writes that only the follower lacks', async () => {
  const flags = system('claims: { convergesWithinSeconds: 5 }');
  const { code } = await playground.run('run', 'only', ...flags, '--set', 'defect=diverged');
  expect([code, resultOf('NotConverged'), resultOf('AcknowledgedWriteLost')]).toEqual([1, 'fail', 'pass']);
  expect(playground.record().checkers?.convergence?.odd).toEqual([1]);
});
