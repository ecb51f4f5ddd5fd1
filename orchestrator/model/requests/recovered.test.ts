import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import type { Unready } from '../clients.ts';
import { sendingEnd } from '../early_end.ts';
import type { RunRecord } from '../record.ts';
import type { Batch } from './batch.ts';
import { withRecoveries } from './recovered.ts';
import { type Tally, TallyCollector } from './tallies.ts';
import { RequestTally } from './tally.ts';

const FAULT = { name: 'dies', kind: 'kill', target: 'db', injectedAt: 5000, healedAt: 8000, recoveredAt: 8500 };

/** Ten requests in each of 20 seconds. `failed` says how many fail in a second, and undefined that none ends. */
function load(failed: (second: number) => number | undefined, name = 'GET /items', rate = 10, length = 20): Tally[] {
  return Array.from({ length }, (_, place) => place + 1).flatMap((second) => {
    const count = failed(second);
    return count === undefined ? [] : [{ name, at: second * 1000, good: rate - count, bad: count }];
  });
}

interface More {
  readonly faults?: readonly object[];
  readonly checks?: readonly Tally[];
  readonly recovery?: number;
  readonly scenario?: object;
  readonly cutShort?: RunRecord['cutShort'];
  readonly pauses?: RunRecord['pauses'];
  readonly unready?: Unready['members'];
}

function recovered(
  requests: Tally[],
  { faults = [FAULT], checks = [], recovery, cutShort, pauses, scenario, unready = [] }: More = {},
) {
  const objectives = recovery === undefined ? {} : { recovery: { unit: 'seconds', value: recovery } };
  const record = {
    faults,
    cutShort,
    pauses,
    load: { from: 0, to: 50_000 },
    scenario: { load: { durationMs: 20_000 }, objectives, ...scenario },
  } as unknown as RunRecord;
  const tallies = { requests, checks, users: [], iterations: [] };
  return withRecoveries(record, tallies, sendingEnd(record), { at: 28_000, members: unready });
}

const failing = (to: number, count: number | undefined) => (second: number) => (second > 5 && second <= to ? count : 0);

test.each<[string, Tally[], number]>([
  ['never hurt', load(() => 0), 8000],
  ['a late reconnect', load(failing(15, 10)), 15_000],
  ['requests that hang for a while', load(failing(12, undefined)), 13_000],
  ['a stray failure at the end', load((second) => (second === 20 ? 1 : failing(9, 10)(second))), 9000],
  ['failures as before the fault', load((second) => failing(9, 10)(second) || 3), 9000],
])('clients are served again: %s', (_, requests, servedAt) => {
  const [fault] = recovered(requests);
  expect(fault).toMatchObject({ clientsServedAt: servedAt, recoveredAt: Math.max(servedAt, 8500) });
  expect(fault!.notBack).toBeUndefined();
});

/** k6 pushes failed and served requests as two series, whose last requests end at different times. */
const pushed = (tallies: Tally[], offsetMs: number) =>
  tallies.map((tally) => ({ ...tally, since: tally.at + offsetMs - 1000, at: tally.at + offsetMs }));

test.each([-60, 60])('the share of failures is right wherever the pushes of k6 end, %d ms apart', (apartMs) => {
  const failed = load(failing(20, 5), 'GET /', 5).map((tally) => ({ ...tally, good: 0 }));
  const served = load(() => 0, 'GET /', 5);
  for (let offsetMs = 100; offsetMs < 900; offsetMs += 20) {
    const [fault] = recovered([...pushed(failed, offsetMs), ...pushed(served, offsetMs + apartMs)]);
    expect(fault!.notBack!.text).toContain('50 % of the requests failed');
  }
});

test.each<[string, Tally[], More?]>([
  ['100 % of the requests failed', load(failing(20, 10))],
  [
    '50 % of the requests',
    load((at) => (at > 12 ? 5 : failing(12, 10)(at))),
    { faults: [{ ...FAULT, recoveredAt: 12_000 }] },
  ],
  ['20 % of the requests failed', load(failing(20, 2))],
  ['10 % of the requests failed', load(failing(20, 1)), { faults: [{ ...FAULT, injectedAt: 500 }] }],
  ['no request had been served for 12 s', load(failing(20, undefined))],
  ['POST /orders kept failing', [...load(() => 0, 'GET /', 100), ...load(failing(20, 1), 'POST /orders', 1)]],
  ['50 % of POST /orders failed', [...load(() => 0, 'GET /', 1000), ...load(failing(20, 1), 'POST /orders', 2)]],
  ['the check "a" kept failing', load(() => 0), { checks: load(failing(20, 1), 'the check "a"', 1) }],
  ['100 % of the requests failed', load(failing(20, 10)), { recovery: 10 }],
])('they are not, which fails: %s', (text, ...given) => {
  const [fault] = recovered(given[0], given[1]);
  expect(fault!.notBack).toEqual({ result: 'fail', text: expect.stringContaining(text) });
  expect(fault!.clientsServedAt).toBeUndefined();
});

test.each<[string, More]>([
  ['the objective allows more time', { recovery: 30 }],
  ['the container has only just started', { faults: [{ ...FAULT, recoveredAt: 18_000 }] }],
  ['the fault ends with the load', { faults: [{ ...FAULT, healedAt: 20_000, recoveredAt: 20_500 }] }],
])('the load is too short to tell if %s', (_, more) => {
  expect(recovered(load(failing(20, 10)), more)[0]!.notBack?.result).toBe('inconclusive');
});

test('random failures: one in a hundred is a recovery, and one in three is none', () => {
  const random = new Prng(1);
  const results = (share: number) =>
    Array.from({ length: 200 }, () => {
      const drawn = () => Array.from({ length: 10 }).filter(() => random.integer(0, 100) < share).length;
      return recovered(load((second) => (second > 5 ? failing(8, 10)(second) || drawn() : 0)))[0]!.notBack?.result;
    });
  expect(results(1).filter((result) => result !== undefined).length).toBeLessThan(4);
  expect(results(1)).not.toContain('fail');
  expect(results(33).filter((result) => result === undefined).length).toBeLessThan(4);
});

test('the last of several faults answers for the end', () => {
  const later = { ...FAULT, name: 'later', injectedAt: 11_000, healedAt: 12_000, recoveredAt: 12_500 };
  const requests = load((second) => (second > 11 ? 10 : failing(8, 10)(second)));
  expect(recovered(requests, { faults: [FAULT, later] })).toMatchObject([
    { clientsServedAt: 8000 },
    { notBack: { result: 'fail' } },
  ]);
});

test('a later fault that cures the service does not hide a missed objective', () => {
  const faults = [FAULT, { ...FAULT, name: 'later', injectedAt: 14_000, healedAt: 15_000, recoveredAt: 15_500 }];
  const results = (recovery: number) =>
    recovered(load(failing(15, 5)), { faults, recovery }).map(({ notBack }) => notBack?.result);
  expect(results(5)).toEqual(['fail', undefined]);
  expect(results(7)).toEqual([undefined, undefined]);
});

test.each([
  [12, undefined],
  [14, 'inconclusive'],
  [38, 'fail'],
])('without the objective, failures that a fault cures at %d s give: %s', (second, result) => {
  const at = 1000 * second;
  const faults = [FAULT, { ...FAULT, name: 'later', injectedAt: at, healedAt: at + 1000, recoveredAt: at + 1500 }];
  const requests = load(failing(second + 1, 5), 'GET /', 10, 50);
  const found = recovered(requests, { faults, scenario: { load: { durationMs: 50_000 } } });
  expect(found.map(({ notBack }) => notBack?.result)).toEqual([result, undefined]);
});

test('a fault after a permanent one is compared with the time between them', () => {
  const loss = { name: 'lost', kind: 'kill', target: 'api:1', isPermanent: true, injectedAt: 2000 };
  const after = (failed: number, injectedAt = 10_000) => {
    const faults = [loss, { ...FAULT, injectedAt, healedAt: 12_000, recoveredAt: 12_500 }];
    const requests = load((second) => (second > 12 ? failed : second > 2 ? 3 : 0));
    return recovered(requests, { faults })[0]!;
  };
  expect(after(3)).toMatchObject({ clientsServedAt: 12_000, notBack: undefined });
  expect(after(10).notBack?.result).toBe('fail');
  expect(after(3, 4000).notBack).toMatchObject({ result: 'inconclusive', text: expect.stringContaining('leave 8s') });
});

test('a later permanent fault does not hide that the clients were not served before it', () => {
  const loss = { name: 'lost', kind: 'kill', target: 'api:1', isPermanent: true, injectedAt: 16_000 };
  expect(recovered(load(failing(20, 10)), { faults: [FAULT, loss] })[0]!.notBack?.result).toBe('fail');
  expect(
    recovered(
      load((second) => (second > 16 ? 10 : 0)),
      { faults: [FAULT, loss] },
    )[0]!.notBack,
  ).toBeUndefined();
});

test('a container that stays unready fails the run, unless its start is known to be slow', () => {
  const notBack = (startMs: number) =>
    recovered(
      load(() => 0),
      {
        faults: [{ ...FAULT, recoveredAt: undefined }],
        unready: [{ name: 'worker', startMs, reason: 'its health check fails' }],
      },
    )[0]!.notBack;
  expect(notBack(1000)).toMatchObject({
    result: 'fail',
    text: expect.stringMatching(/^20 s later, worker .* had not become ready/),
  });
  expect(notBack(30_000)).toBeUndefined();
});

test('a later silence of the metrics does not hide that the clients are not served', () => {
  const silence = { name: 'mute', kind: 'silence', target: 'orchestrator', injectedAt: 11_000, healedAt: 12_000 };
  expect(recovered(load(failing(20, 10)), { faults: [FAULT, silence] })[0]!.notBack?.result).toBe('fail');
});

test('the checks decide if k6 counts no requests', () => {
  const until = (second: number) => recovered([], { checks: load(failing(second, 1), 'the check "a"', 1) })[0]!;
  expect(until(10).clientsServedAt).toBe(10_000);
  expect(until(20).notBack).toEqual({ result: 'fail', text: expect.stringContaining('checks failed') });
});

function batch(kind: Batch['kind'], to: number, count: number, failed: number): Batch {
  return {
    kind,
    tags: { operation: 'read' },
    startedAt: to,
    from: to - 1000,
    to,
    tally: new RequestTally(count, failed),
  };
}

function collected(batches: readonly Batch[], end: number): Tally[] {
  const collector = new TallyCollector({ faults: [FAULT] } as unknown as RunRecord, end);
  for (const each of batches) collector.add(each);
  return [...collector.result().requests];
}

test("the operations of Gameday's library count, and not its requests", () => {
  const requests = collected([batch('http', 1000, 7, 7), batch('operation', 1000, 7, 0)], 20_000);
  expect(requests).toMatchObject([{ name: 'reads', at: 1000, good: 7, bad: 0 }]);
});

test.each([-2, 0, 2])('the successes that k6 pushes with the last failures are no calm, %d ms from the end', (ms) => {
  const batches = load(failing(20, 500), '', 1000).flatMap(({ at, good, bad }) => [
    batch('http', at + ms, bad, bad),
    batch('http', at - ms, good, 0),
  ]);
  expect(recovered(collected(batches, 20_000))[0]!.notBack?.result).toBe('fail');
});

test('six hours need few tallies, and still show a load that falls silent', () => {
  const durationMs = 6 * 3_600_000;
  const batches = Array.from({ length: durationMs / 1000 }, (_, second) => batch('http', 1000 * second, 10, 0));
  const requests = collected(batches, durationMs);
  const notBack = (some: Tally[]) => recovered(some, { scenario: { load: { durationMs } } })[0]!.notBack?.result;
  expect(requests.length).toBeLessThan(500);
  expect([notBack(requests), notBack(requests.slice(0, -10))]).toEqual([undefined, 'fail']);
});

test('a load with idle times may fall silent, but must not fail', () => {
  const scenario = { load: { durationMs: 20_000, idle: [] } };
  const notBack = (late?: number) =>
    recovered(
      load((second) => (second > 10 ? late : 0)),
      { scenario },
    )[0]!.notBack;
  expect([notBack(), notBack(5)?.result]).toEqual([undefined, 'fail']);
});

test('a drill or a probe needs no load after the recovery, but neither excuses failures that last', () => {
  const result = (more: More) => recovered(load(failing(20, 5)), more)[0]!.notBack?.result;
  const scenario = { notJudged: [{ alert: 'others' }], criteria: [{ expect: 'firing' }] };
  const probed = { ...FAULT, serviceRecoveredAt: 8500 };
  expect([result({ scenario, recovery: 30 }), result({ scenario })]).toEqual([undefined, 'fail']);
  expect(result({ faults: [{ ...probed, recoveredAt: 19_000 }] })).toBeUndefined();
  expect(result({ faults: [{ ...probed, recoveredAt: 17_000 }] })).toBe('inconclusive');
  expect([result({ faults: [probed], recovery: 30 }), result({ faults: [probed] })]).toEqual(['inconclusive', 'fail']);
});

test('no requests are missed after a load that was cut short', () => {
  const requests = load((second) => (second > 13 ? undefined : 0));
  expect(recovered(requests, { cutShort: { at: 13_000 } })[0]!.notBack).toBeUndefined();
});

test.each([8600, 20_000])('the pause of a resumed run, from %d ms, is neither an outage nor a calm', (from) => {
  const pauses = [{ from, killedAt: from, to: from + 600_000 }];
  const resumed = (requests: Tally[]) => {
    const moved = requests.map((tally) => (tally.at > from ? { ...tally, at: tally.at + 600_000 } : tally));
    return recovered(moved, { pauses })[0]!;
  };
  expect(resumed(load(failing(8, 10)))).toMatchObject({ clientsServedAt: 8000, notBack: undefined });
  expect(resumed(load(failing(20, 5))).notBack).toEqual({ result: 'fail', text: expect.stringMatching(/^12 s later/) });
});
