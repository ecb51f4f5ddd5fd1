import { expect, test } from '@jest/globals';
import { objectivesAt } from '../../model/fault_objectives.ts';
import { plannedInjections } from '../../model/record.ts';
import { load, mistakes } from './testing/scenario.ts';

const TEXT = `version: 2
id: kv-x
title: A scenario
system: kv
nodes: 4
load: { script: kv/steady.ts, rate: 150/s, duration: 120s }
objectives: { write_p99: 50ms }
faults:
  - { name: one, at: 20s, kill: 25%, heal_after: 20s, objectives: { write_p99: 1s } }
  - { name: two, at: 45s, kill: 50%, heal_after: 20s, objectives: { write_p99: none } }
`;

test('an objective of a fault adds a criterion, and the alert must still be silent at other times', async () => {
  const { scenario, warnings } = await load(TEXT);
  expect(warnings).toEqual([]);
  expect(scenario.criteria.filter(({ alert }) => alert === 'WriteLatencyHigh')).toEqual([
    { alert: 'WriteLatencyHigh', expect: 'silent', during: 'one' },
    { alert: 'WriteLatencyHigh', expect: 'silent', byDefault: true },
  ]);
});

test('it holds until its alerts no longer see the fault, or the next fault begins', async () => {
  const { scenario } = await load(TEXT);
  const records = scenario.faults.map((fault) => {
    const healedAt = fault.atMs + fault.healAfterMs;
    return { ...plannedInjections(fault)[0]!, injectedAt: fault.atMs, healedAt, recoveredAt: healedAt };
  });
  const values = [19, 20, 44, 45, 79, 80].map((at) => objectivesAt(scenario, records, 1000 * at).write_p99?.value);
  expect(values).toEqual([0.05, 1, 1, undefined, undefined, 0.05]);
});

test.each([
  ['write_p99: 1s', 'read_p99: 1s', 'the scenario has no objective "read_p99"'],
  ['write_p99: 1s', 'write_p99: 1%', 'has another unit'],
  ['write_p99: 1s', 'write_p99: 0s', 'expected more than 0, or none'],
  ['write_p99: 1s', 'write_p99: slow', 'expected a duration'],
  ['write_p99: 1s', 'recovery: 1s', '`recovery` is the same for all faults'],
  ['at: 45s', 'at: 39s', 'fault "one" is in force at the same time'],
  ['25%', '20%', '20% of 4 processes is less than one'],
  ['25%', '101%', 'expected at most 100%'],
  ['faults:', 'criteria: [{ alert: WriteLatencyHigh, not_judged: no }]\nfaults:', 'no alert that is judged compares'],
  ['faults:', 'criteria: [{ alert: KvNoLeader, expect: silent, outside: tow }]\nfaults:', '`outside` is "tow"'],
])('instead of %s, %s is refused', async (right, wrong, message) => {
  expect(await mistakes(TEXT.replace(right, wrong))).toContain(message);
});

test.each([
  ['heal_after: 20s', 'heal_after: 15s', 'fault "one" lasts 15s, and WriteLatencyHigh needs 17s'],
  ['25%', '30%', '30% is rounded down to 1 of 4 processes (25%)'],
])('instead of %s, %s gets a warning', async (right, wrong, message) => {
  const { warnings } = await load(TEXT.replace(right, wrong));
  expect(warnings).toMatchObject([{ message: expect.stringContaining(message) }]);
});
