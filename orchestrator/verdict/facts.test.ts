import { expect, test } from '@jest/globals';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import { faultWindows, judgedPhases, runReasons } from './facts.ts';
import { Scope } from './scope.ts';

const fault = (changes: Partial<FaultRecord> = {}): FaultRecord => ({
  name: 'kill',
  kind: 'kill',
  target: 'leader',
  injectedAt: 1000,
  healedAt: 5000,
  recoveredAt: 7000,
  ...changes,
});

function record(changes: Partial<RunRecord> = {}): RunRecord {
  const criteria = [{ alert: 'A', expect: 'silent' }];
  return {
    scenario: { objectives: {}, faults: [], criteria },
    phases: [
      { name: 'starting', from: 0, to: 100 },
      { name: 'loading', from: 100, to: 900 },
      { name: 'settling', from: 900, to: 1200 },
      { name: 'stopping', from: 1200 },
    ],
    faults: [],
    load: { exitCode: 0, logPath: 'logs/k6.log' },
    inconclusive: [],
    ...changes,
  } as unknown as RunRecord;
}

test('the judged window is load and settling, less what rules have not looked at yet', () => {
  expect(judgedPhases(record(), 0)).toEqual({ loading: { from: 100, to: 900 }, window: { from: 100, to: 1200 } });
  expect(judgedPhases(record(), 200)).toEqual({ loading: { from: 100, to: 900 }, window: { from: 100, to: 1000 } });
  expect(judgedPhases(record(), 400)).toEqual({ loading: { from: 100, to: 800 }, window: { from: 100, to: 800 } });
  expect(judgedPhases(record({ phases: [{ name: 'starting', from: 0 }] }), 0)).toBeNull();
  const cut = { phases: [{ name: 'loading', from: 100 }], interrupted: { signal: 'SIGINT', at: 500 } } as const;
  expect(judgedPhases(record(cut), 0)).toEqual({ loading: { from: 100, to: 500 }, window: { from: 100, to: 500 } });
});

test('a fault lasts until the recovery, but no longer than the objective allows', () => {
  const windows = (seconds: number | null, changes: Partial<FaultRecord>) => {
    const objectives = seconds === null ? {} : { recovery: { unit: 'seconds', value: seconds } };
    return faultWindows(
      record({ scenario: { objectives } as unknown as RunRecord['scenario'], faults: [fault(changes)] }),
      20_000,
    ).map(({ to }) => to);
  };
  expect(windows(10, {})).toEqual([7000]);
  expect(windows(1, {})).toEqual([6000]);
  expect(windows(null, {})).toEqual([5000]);
  expect(windows(10, { recoveredAt: undefined } as unknown as FaultRecord)).toEqual([15_000]);
  expect(windows(10, { recoveredAt: 4000 })).toEqual([5000]);
  expect(windows(10, { healedAt: undefined, recoveredAt: undefined } as unknown as FaultRecord)).toEqual([30_000]);
  expect(windows(10, { injectedAt: undefined } as unknown as FaultRecord)).toEqual([]);
});

test('a fault can make a rule fire until Prometheus has found again the container that it took off discovery', () => {
  const shadowEnd = (undiscovered: RunRecord['undiscovered']) => {
    const scenario = { objectives: {} } as RunRecord['scenario'];
    const faults = faultWindows(record({ scenario, faults: [fault({})], undiscovered }), 20_000);
    const rule = { intervalMs: 0, spanMs: 0, forMs: 0, keepFiringForMs: 0, annotations: {} };
    const run = { window: { from: 0, to: 20_000 }, faults, scrapeIntervalMs: 0 };
    const scope = new Scope({ alert: 'Gone', expect: 'silent', outside: 'faults' }, rule as never, run);
    return scope.silence().at(-1)!.from - scope.shadowMs;
  };
  expect(shadowEnd(undefined)).toBe(5000);
  expect(shadowEnd([{ from: 4500, to: 13_000 }])).toBe(13_000);
  expect(shadowEnd([{ from: 6000, to: 15_000 }])).toBe(5000);
});

test.each<[string, Partial<RunRecord>, string[]]>([
  ['as planned', {}, []],
  ['crossed k6 thresholds make it a failure, no open question', { load: { exitCode: 99 } as RunRecord['load'] }, []],
  [
    'killed while it settled',
    {
      phases: [
        { name: 'loading', from: 100, to: 900 },
        { name: 'settling', from: 900 },
      ],
    },
    ['the run ended before it had settled: the last scrapes and checkers are missing'],
  ],
  [
    'killed before it settled',
    { phases: [{ name: 'loading', from: 100 }] },
    ['the run ended before it had settled: the last scrapes and checkers are missing'],
  ],
  ['interrupted', { interrupted: { signal: 'SIGTERM', at: 5 } }, ['the run was interrupted by SIGTERM']],
  [
    'an error',
    { error: { code: 'X', message: 'node 1 did not start\nstack' } },
    ['the run failed: node 1 did not start (X)'],
  ],
  ['what the run noticed', { inconclusive: ['a proxy was gone'] }, ['a proxy was gone']],
  [
    'no criteria',
    { scenario: { faults: [], criteria: [] } as unknown as RunRecord['scenario'] },
    ['the scenario has no criteria, so there is nothing to judge'],
  ],
])('reasons of the run: %s', (_, changes, expected) => {
  expect(runReasons(record(changes))).toEqual(expected);
});
