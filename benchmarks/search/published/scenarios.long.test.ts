// @needs quiet-machine

/** Each published bug shows in its scenario with one of its symptoms, and the mended release passes the same scenario. */
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect } from '@jest/globals';
import { testWithDisks } from '../../../orchestrator/programs/disk/testing/needs.ts';
import { Playground } from '../../../orchestrator/testing/cli.ts';
import type { Parameters, Symptom } from '../bug.ts';
import { PUBLISHED } from './bugs.ts';

const ROOT = join(import.meta.dirname, '../../..');
/** Some scenarios depend on timing. One that shows its bug in half of the runs misses it in all of these once in 32 times. */
const RUNS_MAX = 5;
const TEST_MS = 1_800_000;
const ALERTS: Readonly<Record<string, string>> = { convergence: 'NotConverged', durability: 'AcknowledgedWriteLost' };

/** What the output of a run says when it has the symptom. */
function patternOf(symptom: Symptom): string {
  if ('crash' in symptom) return `(stopped unexpectedly|did not become ready again).*(${symptom.crash.source})`;
  return `${ALERTS[symptom.checker]}: .*(${symptom.text?.source ?? ''})`;
}

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

describe.each([...PUBLISHED])('$id', ({ scenario, manifest, affected, mended, symptoms }) => {
  function run(parameters: Parameters) {
    const settings = Object.entries(parameters).flatMap(([name, value]) => ['--set', `${name}=${value}`]);
    return playground.run('run', join(ROOT, scenario), '--system', join(ROOT, manifest), ...settings);
  }

  testWithDisks(
    'fails on the affected release',
    async () => {
      let ended = await run(affected);
      for (let runs = 1; runs < RUNS_MAX && ended.code !== 1; runs++) ended = await run(affected);
      expect(ended).toMatchObject({ code: 1, stdout: expect.stringMatching(symptoms.map(patternOf).join('|')) });
    },
    TEST_MS,
  );

  testWithDisks(
    'passes on the mended release',
    async () => {
      expect(await run(mended)).toMatchObject({ code: 0 });
    },
    TEST_MS,
  );
});
