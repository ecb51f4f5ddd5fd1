import { expect, test } from '@jest/globals';
import { sawText } from '../../model/index.ts';
import { experienceOf } from './experience.ts';
import type { Samples } from './samples.ts';

const INJECTED_AT = 5000;
const HEALED_AT = 13_000;

interface Answer {
  readonly ms?: number;
  readonly isFailed?: boolean;
  readonly isRejected?: boolean;
  readonly failsCheck?: boolean;
}
/** How the service answers the nth request, which begins at a time. */
type Service = (at: number, nth: number) => Answer | false;

/** Makes the samples of 20 requests a second, each in an iteration of its own. */
function experience(service: Service, now: number, isFinal = false, nameOf = (_nth: number) => 'GET /items') {
  const samples: Samples = { requests: [], checks: [], iterations: [], users: [] };
  const begun = Array.from({ length: now / 50 }, (_, nth) => {
    const from = nth * 50;
    const { ms = 5, isFailed = false, isRejected = false, failsCheck = isFailed } = service(from, nth) || {};
    const to = from + ms;
    if (to <= now) {
      samples.requests.push({ name: nameOf(nth), from, to, isFailed, isRejected });
      samples.checks.push({ name: 'has items', from: to, to, isFailed: failsCheck });
      samples.iterations.push({ name: 'default', from, to });
    }
    return { from, to };
  });
  for (let at = 1001; at < now; at += 1000)
    samples.users.push({ at, count: begun.filter(({ from, to }) => from <= at && at < to).length });
  return experienceOf(samples, { injectedAt: INJECTED_AT, healedAt: HEALED_AT, now, isFinal });
}

const between = (at: number, to = HEALED_AT) => INJECTED_AT <= at && at < to;
const NEVER = Number.POSITIVE_INFINITY;

test('a service is back after its last failure, once it has been calm for a while', () => {
  const service: Service = (at, nth) => between(at, 15_000) && { isFailed: nth % 2 === 0 };
  expect(experience(service, 17_000).backAt).toBeUndefined();
  const seen = experience(service, 20_000);
  expect(seen).toMatchObject({ isNoticed: true, backAt: 14_905, noBaseline: undefined });
  expect(sawText(seen)).toBe('50 % of the requests failed');
});

test.each<[string, Service, string]>([
  ['fails one request in ten', (at, nth) => at >= INJECTED_AT && { isFailed: nth % 10 === 0 }, '10 % of the requests'],
  ['answers 200 with wrong content', (at) => at >= INJECTED_AT && { failsCheck: true }, 'checks "has items" failed'],
  ['waits for a timeout each time', (at) => at >= INJECTED_AT && { ms: 2000 }, 'took much longer than the 5 ms'],
  ['hangs', (at) => at >= INJECTED_AT && { ms: NEVER }, 'waited for an answer'],
  ['lets every fifth request hang', (at, nth) => at >= INJECTED_AT && nth % 5 === 0 && { ms: NEVER }, 'waited for'],
])('a service that %s is not back', (_, service, text) => {
  expect(experience(service, 20_000).backAt).toBeUndefined();
  const { backAt, stillWrong, isNoticed } = experience(service, 47_000, true);
  expect({ backAt, isNoticed }).toEqual({ backAt: undefined, isNoticed: true });
  expect(stillWrong?.text).toContain(text);
});

test('requests that the fault has lost count as failed, and do not keep a service from being back', () => {
  const seen = experience((at) => between(at, 6000) && { ms: NEVER }, 47_000, true);
  expect(seen).toMatchObject({ backAt: HEALED_AT, during: { unanswered: 20, failed: 20 } });
});

test('requests that wait out a pause show in the latency, and the service is back when they have ended', () => {
  const seen = experience((at) => between(at) && { ms: HEALED_AT + 200 - at }, 18_000);
  expect(seen).toMatchObject({ backAt: HEALED_AT + 200, hasHung: true });
  expect(sawText(seen)).toBe('the p95 of the requests went from 5 ms to 7.8 s');
});

test('a rare request that has failed must be seen to work again', () => {
  const isRare = (nth: number) => nth % 200 === 10;
  const service: Service = (at, nth) => at >= INJECTED_AT && { isFailed: isRare(nth) };
  const seen = experience(service, 28_000, false, (nth) => (isRare(nth) ? 'POST /orders' : 'GET /items'));
  expect(seen.stillWrong?.text).toBe('POST /orders had not succeeded again');
});

test('failures that were there before are not charged to the fault', () => {
  const seen = experience((at, nth) => ({ isFailed: between(at) || nth % 40 === 0 }), 18_000);
  expect(seen).toMatchObject({ backAt: HEALED_AT, noBaseline: undefined });
});

test('a system that fails before the fault is no baseline, unless the script provokes that', () => {
  const failing = experience((_, nth) => ({ isFailed: nth % 4 === 0 }), 18_000);
  expect(failing.noBaseline).toMatch(/^25 % of the requests failed before any fault/);
  const provoked = (_: number, nth: number) => nth % 4 === 0 && { isFailed: true, isRejected: true, failsCheck: false };
  expect(experience(provoked, 18_000)).toMatchObject({ noBaseline: undefined, isNoticed: false });
});

test('a fault is noticed by a short timeout before a fallback, and not by a stray slow request', () => {
  expect(experience((at) => between(at) && { ms: 100 }, 18_000).isNoticed).toBe(true);
  expect(experience((at) => at === 8000 && { ms: 900 }, 18_000).isNoticed).toBe(false);
});
