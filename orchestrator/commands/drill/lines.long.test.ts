// @needs quiet-machine

/** The drills on the store with planted defects. Their healthy runs judge no speed, so they are part of it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import type { DrillOutcome } from '../../drill/outcome.ts';
import type { RunRecord } from '../../model/record.ts';
import { Playground } from '../../testing/cli.ts';

const ALERTS = [
  'BalancesWrong',
  'IsolationViolated',
  'LogsDisagree',
  'MessageLost',
  'MessageReordered',
  'MessageUnexpected',
  'OwnCheckerFailed',
  'TwoLeaders',
];

const playground = new Playground();
afterAll(() => playground.remove());

test.each(ALERTS)('%s fires for its defect alone, is silent without it, and has a true runbook', async (alert) => {
  const { code, stdout } = await playground.run('drill', alert, '--json');
  const { drills, directories } = JSON.parse(stdout) as { drills: DrillOutcome[]; directories: string[] };
  const seen = drills.map((each) => `${each.alert} ${each.result}, healthy ${each.healthy}: ${each.reason}`);
  expect(seen).toEqual([expect.stringContaining(`${alert} pass, healthy pass`)]);
  for (const { runbook } of drills) expect(runbook?.steps).toMatchObject([{ result: 'pass' }, { result: 'pass' }]);
  for (const directory of directories) {
    const { verdict } = JSON.parse(readFileSync(join(directory, 'run.json'), 'utf8')) as RunRecord;
    expect(verdict).toMatchObject({ result: 'pass', reasons: [] });
  }
  expect(code).toBe(0);
});

test('a leak of descriptors fires ResourceRunningOut', async () => {
  // Its healthy run takes minutes.
  const { code, stdout } = await playground.run('drill', 'ResourceRunningOut', '--no-healthy', '--json');
  const { drills } = JSON.parse(stdout) as { drills: DrillOutcome[] };
  expect(drills).toMatchObject([{ result: 'pass', runbook: { steps: [{ result: 'pass' }, { result: 'pass' }] } }]);
  expect(code).toBe(0);
}, 300_000);
