import { expect, test } from '@jest/globals';
import { loadedMs, type RunRecord } from '../model/record.ts';
import { whyNotResumable, withPause } from './pause.ts';

function run(times: object[], more = {}): RunRecord {
  const faults = times.map((_, place) => ({ name: `fault-${place}`, kind: 'kill', target: 'any' }));
  return {
    scenario: { load: { profile: 'steady' }, faults: faults.map((fault) => ({ ...fault, parameters: {} })) },
    phases: [
      { name: 'starting', from: 0, to: 10 },
      { name: 'loading', from: 10 },
    ],
    load: { from: 10 },
    faults: faults.map((fault, place) => ({ ...fault, ...times[place] })),
    ...more,
  } as unknown as RunRecord;
}

test('the pause begins with the kill, and does not count as load', () => {
  const record = withPause(run([{ injectedAt: 20, recoveredAt: 30 }, {}]), 50, 90);
  expect(record.pauses).toEqual([{ from: 50, killedAt: 50, to: 90 }]);
  expect(record.faults.map(({ injectedAt }) => injectedAt)).toEqual([20, undefined]);
  expect([30, 70, 100].map((at) => loadedMs(record, at))).toEqual([20, 40, 50]);
});

test('a fault that was under way is injected again, and so is one that overlapped it', () => {
  const record = withPause(
    run([{ injectedAt: 12, recoveredAt: 15 }, { injectedAt: 20, recoveredAt: 40 }, { injectedAt: 30 }]),
    50,
    90,
  );
  expect(record.pauses).toEqual([{ from: 20, killedAt: 50, to: 90 }]);
  expect(record.faults.map(({ injectedAt }) => injectedAt)).toEqual([12, undefined, undefined]);
});

test('a fault that failed stays so', () => {
  expect(withPause(run([{ error: 'no leader' }]), 50, 90).faults[0]!.error).toBe('no leader');
});

test('a second kill makes a second pause, or a longer one', () => {
  const once = withPause(run([]), 50, 90);
  expect(withPause(once, 100, 150).pauses).toHaveLength(2);
  expect(withPause(once, 80, 150).pauses).toEqual([{ from: 50, killedAt: 50, to: 150 }]);
});

test('what was seen between two kills stays judged, also during the repeated fault', () => {
  const record = withPause(run([{ injectedAt: 89 }], { pauses: [{ from: 20, killedAt: 50, to: 90 }] }), 120, 150);
  expect([record.pauses![1], record.faults[0]!.injectedAt]).toEqual([{ from: 90, killedAt: 120, to: 150 }, undefined]);
});

test('a run that was killed while it settled goes back to its load', () => {
  const phases = [
    { name: 'loading', from: 10, to: 40 },
    { name: 'settling', from: 40 },
  ];
  expect(withPause(run([], { phases }), 45, 90)).toMatchObject({
    phases: [{ name: 'loading', from: 10 }],
    pauses: [{ from: 40 }],
  });
});

test('a load with a shape, or a fault that lasts, cannot be resumed', () => {
  const { scenario } = run([{}]);
  expect(whyNotResumable(scenario)).toBeUndefined();
  expect(whyNotResumable({ ...scenario, load: { ...scenario.load, profile: 'spike' } })).toContain('spike');
  expect(whyNotResumable({ ...scenario, faults: [{ ...scenario.faults[0]!, kind: 'upgrade' }] })).toContain('upgrade');
});

test('a run can be resumed until a fault that is never healed was injected', () => {
  const scenario = { load: { profile: 'steady' }, faults: [] } as unknown as RunRecord['scenario'];
  const planned = { name: 'dies', kind: 'kill', target: 'any', isPermanent: true } as const;
  expect(whyNotResumable(scenario, [planned])).toBeUndefined();
  expect(whyNotResumable(scenario, [{ ...planned, healthBefore: '3/3' }])).toContain('"dies" is active');
});
