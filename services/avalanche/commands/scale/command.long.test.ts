// @needs time

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Playground } from '../../../../orchestrator/testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

interface Printed {
  readonly directory: string;
  readonly reasons: readonly string[];
  readonly runs: readonly { readonly name: string; readonly result: string; readonly traceHash: string }[];
}

async function scale(...flags: string[]) {
  const { code, stdout } = await playground.run('scale', '--ci', '--json', ...flags);
  return { code, ...(JSON.parse(stdout) as Printed) };
}

test('one run of the catalogue passes with 1,000 nodes', async () => {
  const { code, reasons, runs } = await scale('--only', 'CT-004');
  expect({ code, reasons, runs }).toMatchObject({ code: 0, reasons: [], runs: [{ result: 'pass' }] });
});

test('the quick catalogue passes and has its pictures; any number of workers gives the same traces', async () => {
  const { code, reasons, runs, directory } = await scale('--workers', '2');
  expect({ code, reasons }).toEqual({ code: 0, reasons: [] });
  expect(
    readdirSync(directory)
      .filter((name) => name.endsWith('.svg'))
      .sort(),
  ).toEqual(['accepted.svg', 'latency.svg', 'safe-region.svg', 'throughput.svg']);
  expect(readFileSync(join(directory, 'report.md'), 'utf8')).toMatch(/\| 1,000 \| 50 \| region \| ✔ pass \| 200\/s \|/);
  const [again] = (await scale('--workers', '1', '--only', 'CT-004')).runs;
  expect(again!.traceHash).toMatch(/^[0-9a-f]{16}$/);
  expect(again!.traceHash).toBe(runs.find(({ name }) => name === again!.name)!.traceHash);
}, 900_000);

test('Ctrl-C ends all runs, and the report is inconclusive', async () => {
  const run = playground.start('scale', '--only', 'SK-003');
  await run.says('runs in virtual time');
  run.signal('SIGINT');
  expect(await run.ended).toMatchObject({ code: 130, stdout: expect.stringContaining('INCONCLUSIVE') });
  expect(playground.processes()).toEqual([]);
});

test('an unknown name is refused with the nearest one', async () => {
  expect(await playground.run('scale', '--only', 'CT-04')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('did you mean "CT-004"?'),
  });
});
