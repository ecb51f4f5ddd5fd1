import { describe, expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import type { FaultRecord } from '../record.ts';
import { clientsText, recoveryOf } from '../recovery.ts';
import { outagesByFault } from './causes.ts';
import { type Ended, GapFinder } from './gaps.ts';

type Answer = (second: number) => { readonly fails?: boolean; readonly seconds?: number } | undefined;

const FAULT: FaultRecord = {
  name: 'cut',
  kind: 'partition',
  target: 'any',
  injectedAt: 10_000,
  healedAt: 20_000,
  recoveredAt: 21_000,
};
const within = (second: number, from: number, to: number) => from <= second && second < to;
const failing =
  (from: number, to: number): Answer =>
  (second) => ({ fails: within(second, from, to) });
const hanging =
  (from: number, to: number): Answer =>
  (second) =>
    within(second, from, to) ? { seconds: to - second } : {};

/** A minute of requests. None is sent where the answer is undefined. */
function load(answer: Answer, name = 'writes', everyMs = 20): Ended[] {
  return Array.from({ length: 60_000 / everyMs }, (_, place) => place * everyMs).flatMap((from) => {
    const answered = answer(from / 1000);
    if (answered === undefined) return [];
    const { fails = false, seconds = 0.005 } = answered;
    return { name, from, at: from + 1000 * seconds, good: Number(!fails), bad: Number(fails) };
  });
}

/** The same requests as k6 pushes them: once a second, with the time of the last one. */
function pushed(requests: readonly Ended[]): Ended[] {
  return [...Map.groupBy(requests, ({ at, good }) => `${Math.floor(at / 1000)} ${good}`).values()].map((some) => {
    const { name, at, good, bad } = some.at(-1)!;
    const from = at - Math.max(...some.map((each) => each.at - each.from));
    return { name, from, at, good: good * some.length, bad: bad * some.length };
  });
}

const outagesOf = (finder: GapFinder, faults = [FAULT]) =>
  outagesByFault(faults, finder.gaps(FAULT.injectedAt!)).get(faults[0]!)!;

function outages(requests: readonly Ended[], faults = [FAULT], blurMs = 0): string[] {
  const finder = new GapFinder(blurMs);
  for (const request of requests) finder.add(request);
  const second = (ms: number) => Math.round(ms / 100) / 10;
  return outagesOf(finder, faults).map(({ from, to, of, isOpen }) =>
    [`${second(from)}-${second(to)}`, of, isOpen && 'open'].filter(Boolean).join(' '),
  );
}

describe.each([
  ['a history', (requests: Ended[]) => outages(requests)],
  ["k6's counts", (requests: Ended[]) => outages(pushed(requests), [FAULT], 1000)],
])('in %s', (_, found) => {
  const random = new Prng(1);
  test.each<[string, Answer, string[]]>([
    ['nothing fails', () => ({}), []],
    ['all fails beyond the heal', failing(10, 33.4), ['10-33.4']],
    ['all waits, and nothing fails', hanging(10, 14.5), ['10-14.5']],
    ['the outage begins late', failing(16, 20), ['16-20']],
    ['the outage returns', (at) => ({ fails: within(at, 10, 12) || within(at, 26, 30) }), ['10-12', '26-30']],
    ['the outage never ends', failing(10, 99), ['10-60 open']],
    ['one node of three fails', (at) => ({ fails: within(at, 10, 20) && random.float() < 1 / 3 }), []],
    [
      'a few requests get through',
      (at) => ({ fails: within(at, 10, 20) && (at % 1 !== 0.5 || !within(at, 12, 18)) }),
      ['10-20'],
    ],
    ['the load pauses', (at) => (within(at, 10, 18) ? undefined : {}), []],
    ['the outage came before the fault', failing(4, 15), []],
    ['the outage comes long after the recovery', failing(53, 57), []],
    ['the machine stalls after the recovery', hanging(25, 26.2), []],
  ])('%s', (_, answer, expected) => {
    expect(found(load(answer))).toEqual(expected);
  });
});

test('reads that work do not hide an outage of writes', () => {
  expect(outages([...load(failing(10, 18)), ...load(() => ({}), 'reads')])).toEqual(['10-18 writes']);
  expect(outages([...load(failing(10, 18)), ...load(failing(10, 18), 'reads')])).toEqual(['10-18']);
});

test('a short election is an outage', () => {
  expect(outages(load(hanging(10, 10.3)))).toEqual(['10-10.3']);
});

test('one request that hangs in a slow load is none', () => {
  expect(outages(load((at) => (at === 10 ? { seconds: 5 } : {}), 'writes', 500))).toEqual([]);
});

test('a single client that is served slowly is not out for the whole fault', () => {
  const slow: Answer = (at) => (at % 2 === 0 ? { seconds: 2 } : undefined);
  expect(outages(load((at) => (within(at, 10, 20) ? slow(at) : {})))).toEqual(['10-12']);
});

test('an outage belongs to the fault that began it, and to one that strikes during it', () => {
  const second = { ...FAULT, name: 'second', injectedAt: 14_000, healedAt: 16_000 };
  expect(outages(load(failing(14, 16)), [FAULT, second])).toEqual([]);
  expect(outages(load(failing(14, 16)), [second, FAULT])).toEqual(['14-16']);
  expect(outages(load(failing(10, 16)), [second, FAULT])).toEqual(['14-16']);
});

test('waits do not add up, but one after the heal counts', () => {
  const ends = [
    [11, 13.5],
    [15, 18],
    [24, 26.5],
  ] as const;
  const slow: Answer = (at) => ({ seconds: (ends.find(([from, to]) => within(at, from, to))?.[1] ?? at) - at });
  expect(outages(load(slow))).toEqual(['15-18', '24-26.5']);
});

test('a stall long after the recovery counts with its length, and a relapse from the heal', () => {
  const judgedSeconds = (answer: Answer) => {
    const finder = new GapFinder(0);
    for (const request of load(answer)) finder.add(request);
    const impact = { outages: outagesOf(finder), failed: 0, counted: 'requests' } as const;
    return Math.round(recoveryOf({ ...FAULT, impact }, []).judgedMs / 1000);
  };
  expect([judgedSeconds(hanging(45, 48)), judgedSeconds(failing(45, 48))]).toEqual([3, 28]);
});

test('a request that is always slow is no outage, even if it was not sent before the fault', () => {
  const reports = load((at) => (at > 10 ? { seconds: 4 } : undefined), 'GET /report', 4000);
  expect(outages([...load(() => ({})), ...reports])).toEqual([]);
  expect(outages([...load(() => ({}), 'reads'), ...load(hanging(10, 14))])).toEqual(['10-14 writes']);
});

test.each<[string, Answer]>([
  ['has ended', failing(2, 4)],
  ['outlasts the requests that are kept', failing(2, 57)],
  ['never ends', failing(2, 99)],
  ['is a long wait', hanging(2, 57)],
  ['is absent, while one request hangs', (at) => (at === 2 ? { seconds: 55 } : {})],
])('settling drops old requests, and keeps an outage that %s', (_, answer) => {
  const finder = new GapFinder(0);
  for (const request of [...load(answer), ...load((at) => ({ fails: at === 1 }), 'reads')]) finder.add(request);
  const spans = () => finder.gaps(0).map(({ failed, ...gap }) => ({ ...gap, hasFailed: failed > 0 }));
  const before = spans();
  finder.settle(40_000, 0);
  finder.settle(50_000, 0);
  expect(spans()).toEqual(before);
});

test.each<[Answer, string]>([
  [hanging(10, 14), 'slow answers for 4 s'],
  [failing(10, 14), 'outage for 4 s'],
  [(at) => (at < 15 ? failing(10, 12) : hanging(16, 19))(at), 'outage for 2 s, slow answers for 3 s'],
])('only a time with failed requests is called an outage (%#)', (answer, text) => {
  const finder = new GapFinder(0);
  for (const request of load((at) => ({ seconds: 0, ...answer(at) }))) finder.add(request);
  const failed = load(answer).filter(({ bad }) => bad).length;
  const impact = { outages: outagesOf(finder), failed, counted: 'requests' } as const;
  expect(clientsText({ ...FAULT, impact })).toBe(text);
});

test('a service that fails every other request has no outage, although k6 pushes unevenly', () => {
  const pushes = Array.from({ length: 30 }, (_, second) => 1000 * second + 150 * (second % 2)).flatMap((at) => [
    { name: '', from: at - 65, at: at - 60, good: 0, bad: at > 10_000 ? 7 : 0 },
    { name: '', from: at, at, good: 7, bad: 0 },
  ]);
  expect(outages(pushes, [FAULT], 1000)).toEqual([]);
});
