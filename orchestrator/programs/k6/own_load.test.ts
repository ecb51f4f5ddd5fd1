import { expect, test } from '@jest/globals';
import { levelAt } from '../../../loadtests/lib/levels.ts';
import { type Executor, levelsOfExecutor } from './executors.ts';
import { fittedLoad } from './own_load.ts';

const fitted = (scenarios: Record<string, Executor>, wantedMs = 0, timeScale = 1) =>
  fittedLoad({ scenarios, totalDuration: '10m30s' }, { durationMs: wantedMs }, timeScale);

const ramp = { executor: 'ramping-vus', stages: [{ duration: '1m30s' }, { duration: '30s' }] };
const late = { executor: 'constant-vus', startTime: '2m0s', duration: '1m0s' };
const counted = { executor: 'shared-iterations', vus: 3, iterations: 50 };

test('a script runs as it is, until its last executor ends', () => {
  expect(fitted({ ramp, late, counted })).toEqual({ durationMs: 180_000, ratePerSecond: 0, own: { limitMs: 630_000 } });
  expect(fitted({ counted })).toEqual({ durationMs: 0, ratePerSecond: 0, own: { limitMs: 630_000 } });
});

test('a duration or a time scale keeps the shape of the load', () => {
  const scenarios = {
    ramp: { executor: 'ramping-vus', stages: [{ duration: '9000ms' }, { duration: '3000ms' }] },
    late: { executor: 'constant-vus', startTime: '12000ms', duration: '6000ms' },
  };
  expect(fitted({ ramp, late }, 18_000)).toMatchObject({ durationMs: 18_000, own: { scenarios } });
  expect(fitted({ ramp, late }, 0, 0.1)).toMatchObject({ durationMs: 18_000, own: { scenarios } });
});

test('with a duration, the users of an executor of iterations go on for that time', () => {
  expect(fitted({ counted }, 3_600_000).own).toEqual({
    limitMs: 3_630_000,
    scenarios: { counted: { executor: 'constant-vus', vus: 3, duration: '3600000ms' } },
  });
});

test('a script without executors gets a modest rate', () => {
  expect(fitted({ default: { executor: 'per-vu-iterations' } })).toMatchObject({
    durationMs: 30_000,
    ratePerSecond: 10,
    own: { scenarios: { default: { executor: 'constant-arrival-rate', rate: 10, duration: '30000ms' } } },
  });
});

const changed = (executor: Executor, wanted: object, rate?: number) =>
  fittedLoad({ scenarios: { executor }, totalDuration: '1m' }, { durationMs: 0, ...wanted }, 1, rate).own!.scenarios!
    .executor as Executor;
const users = { executor: 'constant-vus', vus: 4, duration: '1m', exec: 'browse' };
const arrivals = { executor: 'constant-arrival-rate', rate: 600, timeUnit: '1m', duration: '1m', preAllocatedVUs: 5 };
const levelAfter = (executor: Executor, seconds: number) => levelAt(levelsOfExecutor(executor, 0), 1000 * seconds);

test.each([users, arrivals, { ...counted, exec: 'browse' }])('--rate sets the rate of $executor', (executor) => {
  const atRate = changed(executor, {}, 40);
  expect(atRate).toMatchObject({ executor: 'ramping-arrival-rate', ...('exec' in executor && { exec: 'browse' }) });
  expect([1, 29].map((seconds) => levelAfter(atRate, seconds))).toEqual([40, 40]);
  expect(atRate.preAllocatedVUs).toBeGreaterThanOrEqual(20);
});

test.each([
  ['the fault', { spikes: [{ atMs: 24_000, forMs: 6000, factor: 5 }] }],
  ['the profile', { own: { profile: 'spike' } }],
])('%s `spike` multiplies the users or the rate of a script, and then lets them fall again', (_, wanted) => {
  const levels = (executor: Executor) =>
    [23, 25, 29, 31].map((seconds) => levelAfter(changed(executor, wanted), seconds));
  expect(levels(users)).toEqual([4, 20, 20, 4]);
  expect(levels(arrivals)).toEqual([10, 50, 50, 10]);
  expect(changed(arrivals, wanted).preAllocatedVUs).toBe(25);
});
