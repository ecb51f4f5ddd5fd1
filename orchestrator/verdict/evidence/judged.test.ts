import { describe, expect, test } from '@jest/globals';
import { concludeRun } from '../conclusion.ts';
import { type Given, inputOf, objections } from '../testing/evidence.ts';
import { changeFindings } from './changes.ts';
import { judgedFindings } from './judged.ts';
import { objectiveFindings } from './objectives.ts';

const reasons = (given: Given) => objections(judgedFindings(inputOf(given)));
const last = (given: Given) => judgedFindings(inputOf(given)).at(-1);
const unableToFire = { result: 'inconclusive', couldFire: false, reason: 'too short' } as const;
const shared = { alert: 'TargetMissing', isOwn: false };

test('a written criterion that could not be judged is missing, with `outside: faults` too', () => {
  const written = { alert: 'B', ...unableToFire, byDefault: undefined, outside: 'faults' } as const;
  expect(concludeRun(inputOf({ alerts: [{ alert: 'A' }, written] })).reasons).toEqual(['B: too short']);
  expect(concludeRun(inputOf({ alerts: [{ alert: 'A' }, { ...written, byDefault: true }] })).reasons).toEqual([]);
});

test("one of the system's own alerts has to be judged, where it has any", () => {
  expect(reasons({ alerts: [shared, { alert: 'A', ...unableToFire }] })).toEqual([
    expect.stringMatching(/^none of the system's own alerts could be judged \(A\): make the run longer/),
  ]);
  expect(reasons({ alerts: [shared] })).toEqual([]);
});

describe('objectives', () => {
  const stating = (name: string, unit: string, value: number, more: object = {}) => ({
    objectives: { [name]: { unit, value } },
    ...more,
  });
  const availability = stating('availability', 'ratio', 0.99);
  const failing = (count: number) => [{ all: 200 - count }, { all: count, outcome: 'error' as const }];

  test('one that only an alert can judge needs that alert, or the word of the scenario', () => {
    const scenario = stating('lag', 'seconds', 1);
    const reader = { alert: 'Lag', selectors: ['gameday_objective_lag_seconds'] };
    expect(last({ scenario, alerts: [reader] })).toMatchObject({
      result: 'pass',
      text: 'objective lag, checked by Lag',
    });
    const alerts = [{ alert: 'A' }, { ...reader, ...unableToFire }];
    expect(reasons({ scenario, alerts })).toEqual([expect.stringMatching(/"lag" was not judged: Lag: too short/)]);
    expect(reasons({ scenario: { ...scenario, notJudged: [{ alert: 'Lag' }] }, alerts })).toEqual([]);
    expect(reasons({ scenario })).toEqual([expect.stringMatching(/no alert uses it/)]);
  });

  test.each<[string, Given, string]>([
    ['as many failures as allowed', { requests: failing(2) }, 'pass'],
    ['one more', { requests: failing(3) }, 'fail'],
    [
      'failures that only the summary has',
      { requests: failing(2), metrics: { http_req_failed: { passes: 3 } } },
      'fail',
    ],
    ['connections that threw', { requests: [{ all: 200, protocol: 'gRPC' }], thrown: 9 }, 'fail'],
    ['exceptions after served requests', { requests: failing(0), thrown: 9 }, 'inconclusive'],
    ['exceptions beside too many failures', { requests: failing(3), thrown: 9 }, 'fail'],
    ['iterations that were dropped', { metrics: { dropped_iterations: { count: 9 } } }, 'inconclusive'],
    ['requests elsewhere', { requests: [{ all: 200, address: 'http://localhost:1' }] }, 'inconclusive'],
    ['a few operations', { metrics: { operations: { count: 120 }, operations_succeeded: { count: 110 } } }, 'fail'],
  ])('availability with %s', (_, given, result) => {
    // This alert reads the objective, and says nothing of it.
    const alerts = [{ alert: 'LoadIterationsDropped', selectors: ['gameday_objective_availability_ratio'] }];
    expect(last({ ...given, alerts, scenario: availability })?.result).toBe(result);
  });

  test.each([
    [{ timed: 200, inTime: 198 }, 'pass'],
    [{ timed: 200, inTime: 197 }, 'fail'],
    [{ timed: 0, inTime: 0 }, 'inconclusive'],
  ])('read_p99 with %j', (read_p99, result) => {
    const scenario = stating('read_p99', 'seconds', 0.05);
    expect(last({ scenario, traffic: { latencies: { read_p99 } } })?.result).toBe(result);
  });

  test.each([
    [5000, 'pass'],
    [5001, 'fail'],
  ])('a recovery that ends at %d', (recoveredAt, result) => {
    const faults = [{ name: 'dies', injectedAt: 2000, healedAt: 3000, recoveredAt }];
    expect(last({ scenario: stating('recovery', 'seconds', 2), faults })?.result).toBe(result);
  });

  test('a recovery that was too slow fails a run that was killed before its load ended', () => {
    const faults = [{ name: 'dies', injectedAt: 2000, healedAt: 3000, recoveredAt: 9000 }];
    const input = inputOf({ scenario: stating('recovery', 'seconds', 2), faults, alerts: [] });
    expect(objectiveFindings({ ...input, load: null })).toMatchObject([
      { result: 'fail' },
      { result: 'inconclusive', text: expect.stringContaining('ended too early') },
    ]);
  });
});

test('a change is said, and is no pass where it spoils an alert that was asked for', () => {
  const changes = [{ text: 'harmless' }, { text: 'renamed', alerts: ['A'] }, { text: 'left out', alerts: ['Z'] }];
  const faults = [{ name: 'again', deviation: 'node 0 was killed' }];
  expect(changeFindings(inputOf({ record: { changes }, faults }))).toEqual([
    { result: 'pass', text: 'harmless' },
    { result: 'inconclusive', text: 'renamed' },
    { result: 'pass', text: 'left out' },
    { result: 'pass', text: 'again: node 0 was killed' },
  ]);
});

test('without rules, a script with its own executors is judged by a threshold that can fail', () => {
  const alerts = [{ ...shared, ...unableToFire }];
  const scenario = { load: { durationMs: 6000, own: {} } };
  const limited = (threshold: string) => ({
    http_req_failed: { passes: 0, fails: 120, thresholds: { [threshold]: false } },
  });
  const none = [expect.stringMatching(/^none of the alerts could have fired: give the script a threshold/)];
  expect(reasons({ alerts, scenario, metrics: limited('rate<0.01') })).toEqual([]);
  expect(reasons({ alerts, scenario, metrics: limited('rate>=0') })).toEqual(none);
  expect(reasons({ alerts, scenario })).toEqual(none);
});

test('an objective that is a multiple of the healthy value was not judged without that value', () => {
  const faults = [{ objectives: { write_p99: { unit: 'seconds', value: 0.1, timesHealthy: 2 } } }];
  const scenario = { faults, healthyMeasures: { write_p99: {} } };
  expect(objections(judgedFindings(inputOf({ scenario })))).toEqual([
    expect.stringContaining('not judged during faults'),
  ]);
  expect(judgedFindings(inputOf({ scenario, record: { healthy: { write_p99: 0.2 } } }))).toContainEqual({
    result: 'pass',
    text: 'write_p99 was 200 ms before the first fault, and faults were allowed 500 ms',
  });
});
