import { expect, test } from '@jest/globals';
import { alert, mistakes } from './testing/scenario.ts';

const TEXT = `version: 2
id: kv-x
title: A scenario
system: kv
load: { script: kv/steady.ts, rate: 150/s, duration: 60s }
criteria: [{ alert: A, expect: silent, depends_on_speed: progress }]
`;

test.each([
  [{}, 'no mistake'],
  [{ isNeverExcused: true }, 'a slow machine never excuses A'],
  [{ declaredSpeeds: ['yes'] }, 'the rule A has the annotation `depends_on_speed: yes`: expected latency or'],
])('a criterion that depends on speed, on an alert with %j: %s', async (shape, message) => {
  expect(await mistakes(TEXT, {}, { alerts: async () => [{ ...alert('A', 0, 0), ...shape }] })).toContain(message);
});
