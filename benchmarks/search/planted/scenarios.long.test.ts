// @needs quiet-machine

/** Each scenario shows its bug, and passes without it. The titles have only ids, because the new bugs are to stay unseen. */
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect } from '@jest/globals';
import { testWithDisks } from '../../../orchestrator/programs/disk/testing/needs.ts';
import { Playground } from '../../../orchestrator/testing/cli.ts';
import type { Parameters } from '../bug.ts';
import { NEW } from '../second_store/bugs.ts';
import { PLANTED } from './bugs.ts';

/** Some of the bugs are races. One that shows in half of the runs is missed by all of these once in a thousand times. */
const RUNS_MAX = 10;
const TEST_MS = 1_800_000;
const ROOT = join(import.meta.dirname, '../../..');
/** The alerts by which a run reports what each checker has found. */
const ALERTS: Readonly<Record<string, RegExp>> = {
  durability: /AcknowledgedWriteLost: /,
  linearizability: /NotLinearizable: /,
  reads: /(StaleRead|ImpossibleRead): /,
  states: /StatesDiverged: /,
  convergence: /NotConverged: /,
};

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

describe.each([...PLANTED, ...NEW])('$id', ({ scenario, manifest, affected, mended, symptoms }) => {
  const words = (parameters: Parameters) => [
    join(ROOT, scenario),
    ...['--system', join(ROOT, manifest)],
    ...Object.entries(parameters).flatMap(([name, value]) => ['--set', `${name}=${value}`]),
  ];

  testWithDisks(
    'fails with the bug',
    async () => {
      const run = () => playground.run('run', ...words(affected));
      let ended = await run();
      for (let runs = 1; runs < RUNS_MAX && ended.code !== 1; runs++) ended = await run();
      expect(ended).toMatchObject({ code: 1 });
      const reasons = ended.stdout.slice(ended.stdout.lastIndexOf('FAIL'));
      const shown = symptoms.filter((symptom) =>
        'crash' in symptom ? symptom.crash.test(reasons) : ALERTS[symptom.checker]?.test(reasons),
      );
      expect(shown).not.toEqual([]);
    },
    TEST_MS,
  );

  testWithDisks(
    'passes without it',
    async () => {
      expect(await playground.runScenario(...words(mended))).toMatchObject({ code: 0 });
    },
    TEST_MS,
  );
});
