import { expect, test } from '@jest/globals';
import { withOthers } from '../../model/other_alerts.ts';
import { load, manifest, mistakes } from './testing/scenario.ts';

const checked = {
  manifest: async () => ({ ...manifest, checkers: { model: 'register', async *readAll() {} } as const }),
};
const SCENARIO = `version: 2
id: x
title: X
system: kv
judge: safety
load: { script: kv/steady.ts, rate: 10/s, duration: 60s, history: true }
`;

test('only the alerts of the checkers and the written criteria are judged', async () => {
  const { scenario } = await load(`${SCENARIO}criteria: [{ alert: KvNoLeader, expect: silent }]`, {}, checked);
  const { criteria } = withOthers(scenario, ['KvNoLeader', 'TargetMissing', 'NotLinearizable', 'CheckersMissing']);
  expect(criteria.map(({ alert }) => alert)).toEqual(['KvNoLeader', 'NotLinearizable', 'CheckersMissing']);
  expect(scenario.notJudged).toEqual([{ alert: 'others', reason: expect.stringContaining('`judge: safety`') }]);
});

test.each([
  ['expected safety', SCENARIO.replace('safety', 'all')],
  ['needs `version: 2`', `${SCENARIO.replace('2', '1')}criteria: [{ alert: KvNoLeader, expect: silent }]`],
  ['give it `history: true`', SCENARIO.replace('true', 'false')],
  ['needs `judge: safety` and a fault', SCENARIO.replace('true', 'true, ends_early: true')],
  ['judges no objectives', `${SCENARIO}objectives: { availability: 99% }`],
  ['leave this criterion out', `${SCENARIO}criteria: [{ alert: others, expect: silent }]`],
])('refuses: %s', async (message, text) => {
  expect(await mistakes(text, {}, checked)).toContain(message);
});

test('a system without checkers cannot be judged for safety', async () => {
  const unchecked = { manifest: async () => ({ ...manifest, checkers: undefined }) };
  expect(await mistakes(SCENARIO, {}, unchecked)).toContain('only checkers judge safety');
});
