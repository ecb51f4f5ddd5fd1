import { expect, test } from '@jest/globals';
import { batchOfSample } from '../../inputs/requests/lines.ts';
import { PushReader } from '../../inputs/requests/pushed.ts';
import { sawText } from '../clients.ts';
import type { RunRecord } from '../record.ts';
import { experienceOf } from './experience.ts';
import { TallyCollector } from './tallies.ts';
import { hasSeenEnough, wayBack } from './way_back.ts';

const INJECTED_AT = 5000;
const HEALED_AT = 13_000;

const RECORD = {
  faults: [{ injectedAt: INJECTED_AT, healedAt: HEALED_AT }],
  load: { namedStatuses: [404] },
} as unknown as RunRecord;

interface Sample {
  readonly name?: string;
  readonly from: number;
  readonly to: number;
  readonly isFailed?: boolean;
  readonly isRejected?: boolean;
}
type Samples = Record<'requests' | 'checks' | 'iterations', Sample[]> & { users: { at: number; count: number }[] };

interface Answer {
  readonly ms?: number;
  readonly isFailed?: boolean;
  readonly isRejected?: boolean;
  readonly failsCheck?: boolean;
}
/** How the service answers the nth request, which begins at a time. */
type Service = (at: number, nth: number) => Answer | false;

/** Makes the samples of 20 requests a second, each in an iteration of its own. */
function samplesOf(service: Service, now: number, nameOf = (_nth: number) => 'GET /items'): Samples {
  const samples: Samples = { requests: [], checks: [], iterations: [], users: [] };
  const begun = Array.from({ length: now / 50 }, (_, nth) => {
    const from = nth * 50;
    const { ms = 5, isFailed = false, isRejected = false, failsCheck = isFailed } = service(from, nth) || {};
    const to = from + ms;
    if (to <= now) {
      samples.requests.push({ name: nameOf(nth), from, to, isFailed, isRejected });
      samples.checks.push({ name: 'the checks "has items"', from: to, to, isFailed: failsCheck });
      samples.iterations.push({ name: 'default', from, to });
    }
    return { from, to };
  });
  for (let at = 1001; at < now; at += 1000)
    samples.users.push({ at, count: begun.filter(({ from, to }) => from <= at && at < to).length });
  return samples;
}

function batchesOf({ requests, checks, iterations, users }: Samples) {
  const point = (metric: string, at: number, value: number, tags = {}) =>
    batchOfSample(JSON.stringify({ metric, type: 'Point', data: { time: new Date(at), value, tags } }))!;
  const statusOf = ({ isFailed, isRejected }: Sample) => (isRejected ? '404' : isFailed ? '500' : '200');
  return [
    ...requests.map((each) =>
      point('http_req_duration', each.to, each.to - each.from, { name: each.name, status: statusOf(each) }),
    ),
    ...checks.map(({ to, isFailed }) => point('checks', to, Number(!isFailed), { check: 'has items' })),
    ...iterations.map(({ from, to }) => point('iteration_duration', to, to - from)),
    ...users.map(({ at, count }) => point('vus', at, count)),
  ];
}

const timesUntil = (until: number) => ({
  usual: { from: 0, to: INJECTED_AT },
  injectedAt: INJECTED_AT,
  healedAt: HEALED_AT,
  until,
});

/** Unless the load has ended, `backAt` is set only if it could end. */
function experience(service: Service, now: number, isFinal = false, nameOf?: (nth: number) => string) {
  const times = timesUntil(now);
  const { clients, tallies } = experienceOf(batchesOf(samplesOf(service, now, nameOf)), RECORD, now)!;
  const back = wayBack(tallies, times);
  if (typeof back !== 'number') return { ...clients, wrong: back, backAt: undefined };
  return { ...clients, wrong: undefined, backAt: isFinal || hasSeenEnough(tallies, back, times) ? back : undefined };
}

/** Decides by what k6 would push of the same samples. */
async function byCounts(service: Service, now: number) {
  const { requests, checks, iterations, users } = samplesOf(service, now);
  function pushed<Each extends { to: number }, Value>(all: Each[], summary: (soFar: Each[]) => Value) {
    const seconds = [...new Set(all.map(({ to }) => Math.ceil(to / 1000) * 1000))].sort((one, other) => one - other);
    return seconds.map((at) => [at, summary(all.filter(({ to }) => to <= at))]);
  }
  const histogram = (some: Samples['iterations']) => {
    const seconds = some.map(({ from, to }) => (to - from) / 1000).sort((one, other) => one - other);
    const buckets = [...Map.groupBy(seconds, String)].map(([edge, same]) => [0, edge, edge, String(same.length)]);
    return { count: some.length, sum: seconds.reduce((sum, each) => sum + each, 0), buckets };
  };
  const passed = (some: Samples['checks']) => some.filter(({ isFailed }) => !isFailed).length / some.length;
  const series: Record<string, { labels?: object; points?: unknown; histograms?: unknown }[]> = {
    k6_http_req_duration_seconds: [...Map.groupBy(requests, ({ isFailed }) => (isFailed ? '500' : '200'))].map(
      ([status, some]) => ({
        labels: { status },
        histograms: pushed(some, histogram),
      }),
    ),
    k6_checks_rate: [{ labels: { check: 'has items' }, points: pushed(checks, passed) }],
    k6_vus: [{ points: users.map(({ at, count }) => [at, count]) }],
    k6_iteration_duration_seconds: [{ labels: {}, histograms: pushed(iterations, histogram) }],
  };
  const samples = async () =>
    Object.entries(series).flatMap(([__name__, some]) =>
      some.map((each) => ({ points: [], histograms: [], ...each, labels: { __name__, ...each.labels } })),
    );
  const collector = new TallyCollector(RECORD, now);
  await new PushReader({ samples } as never, 0).read((batch) => collector.add(batch), now);
  return wayBack(collector.result(), timesUntil(now));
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
  ['answers 200 with wrong content', (at) => at >= INJECTED_AT && { failsCheck: true }, 'the checks "has items"'],
  [
    'answers every other request wrongly',
    (at, nth) => at >= INJECTED_AT && { failsCheck: nth % 2 === 0 },
    '"has items" failed',
  ],
  ['hangs', (at) => at >= INJECTED_AT && { ms: NEVER }, 'waited for an answer'],
  ['lets every fifth request hang', (at, nth) => at >= INJECTED_AT && nth % 5 === 0 && { ms: NEVER }, 'waited for'],
])('a service that %s is not back, by samples and by counts', async (_, service, text) => {
  expect(experience(service, 20_000).backAt).toBeUndefined();
  const wrong = { text: expect.stringContaining(text), isLasting: true };
  expect(experience(service, 47_000, true)).toMatchObject({ wrong, isNoticed: true });
  expect(await byCounts(service, 47_000)).toEqual(wrong);
});

test.each<[string, Service]>([
  ['fails during the fault', (at) => ({ isFailed: between(at) })],
  ['loses requests in the fault', (at) => between(at, 6000) && { ms: NEVER }],
  ['stalls with the machine for 3 s', (at) => at > 44_000 && { ms: 47_000 - at }],
  ['has a few long requests', (_, nth) => nth % 30 === 0 && { ms: 4000 }],
  ['fails a check now and then', (at, nth) => at > HEALED_AT && { failsCheck: nth % 100 === 0 }],
])('a service that %s is back at the heal by counts', async (_, service) => {
  expect(await byCounts(service, 47_000)).toBe(HEALED_AT);
});

test('a service that waits for a timeout each time is not back', () => {
  const service: Service = (at) => at >= INJECTED_AT && { ms: 2000 };
  expect(experience(service, 20_000).backAt).toBeUndefined();
  expect(experience(service, 47_000, true).wrong).toMatchObject({ isLasting: true, isSlow: true });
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
  const nameOf = (nth: number) => (isRare(nth) ? 'POST /orders' : 'GET /items');
  expect(experience(service, 28_000, false, nameOf).backAt).toBeUndefined();
  expect(experience(service, 47_000, true, nameOf).wrong).toEqual({
    text: 'POST /orders kept failing',
    isLasting: true,
  });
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
