import { expect, test } from '@jest/globals';
import { objectivesAt } from '../../model/fault_objectives.ts';
import { initialFaultRecords } from '../../model/record.ts';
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
    return { ...initialFaultRecords(fault)[0]!, injectedAt: fault.atMs, healedAt, recoveredAt: healedAt };
  });
  const values = [19, 20, 44, 45, 79, 80].map((at) => objectivesAt(scenario, records, 1000 * at).write_p99?.value);
  expect(values).toEqual([0.05, 1, 1, undefined, undefined, 0.05]);
});

test.each([
  ['write_p99: 1s', 'read_p99: 1s', 'the scenario has no objective "read_p99"'],
  ['write_p99: 1s', 'write_p99: 1%', 'has a different unit'],
  ['write_p99: 1s', 'write_p99: 0s', 'expected more than 0, or none'],
  ['write_p99: 1s', 'write_p99: slow', 'expected a duration'],
  ['write_p99: 1s', 'recovery: 1s', '`recovery` is the same for all faults'],
  ['at: 45s', 'at: 39s', 'fault "one" is active at the same time'],
  ['25%', '20%', '20% of 4 processes is less than one'],
  ['25%', '101%', 'expected at most 100%'],
  ['faults:', 'criteria: [{ alert: WriteLatencyHigh, not_judged: no }]\nfaults:', 'no judged alert uses'],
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

const WITH_CI = `${TEXT}ci:
  load: { of_peak_max: 50% }
  objectives: { write_p99: 2s }
  faults: [{ name: one, objectives: { write_p99: 3x + 250ms } }]
`;

test('with --ci, a fault may be judged beside the healthy phase, and the full size keeps its figures', async () => {
  const limits = async (ci: boolean, healthy?: Record<string, number>) => {
    const { scenario } = await load(WITH_CI, { ci });
    const records = [{ ...initialFaultRecords(scenario.faults[0]!)[0]!, injectedAt: 20_000 }];
    return [19_000, 20_000].map((at) => objectivesAt(scenario, records, at, healthy).write_p99?.value);
  };
  expect(await limits(true, { write_p99: 0.5 })).toEqual([2, 1.75]);
  expect(await limits(true)).toEqual([2, undefined]);
  expect(await limits(false, { write_p99: 0.5 })).toEqual([0.05, 1]);
});

test('`none` under ci removes an objective from the faults too, and --rate is not fitted', async () => {
  const { scenario } = await load(WITH_CI.replace('2s', 'none'), { ci: true });
  expect([scenario.objectives, scenario.faults[0]!.objectives, scenario.load.ofPeakMax]).toEqual([{}, {}, 0.5]);
  expect((await load(WITH_CI, { ci: true, rate: '9/s' })).scenario.load.ofPeakMax).toBeUndefined();
});

test.each([
  ['at: 20s', 'at: 4s', 'measuring the healthy "write_p99" takes 5s'],
  ['3x + 250ms', '0x', 'expected more than 0'],
  ['write_p99: 2s', 'write_p99: 2x', 'expected a duration'],
  ['write_p99: 2s', 'write_p9: none', 'the scenario has no objective "write_p9"'],
  ['of_peak_max: 50%', 'of_peak_max: 0%', 'a share from 1% to 100%'],
  ['150/s', '150/s, of_peak: 50%', 'without `of_peak`'],
])('with --ci, instead of %s, %s is refused', async (right, wrong, message) => {
  expect(await mistakes(WITH_CI.replace(right, wrong), { ci: true })).toContain(message);
});
