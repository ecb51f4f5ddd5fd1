import { expect, test } from '@jest/globals';
import { sawText, type Unready } from '../clients.ts';
import { sendingEnd } from '../early_end.ts';
import type { RunRecord } from '../record.ts';
import type { Batch } from '../requests/batch.ts';
import { RequestTally } from '../requests/tally.ts';
import { experienceOf, isRecoveryDecided } from './experience.ts';
import { findIncidents } from './incidents.ts';
import { withRecoveries } from './recoveries.ts';
import { TimelineBuilder } from './timeline.ts';

const NEVER = Number.POSITIVE_INFINITY;
const FAULT = { name: 'dies', kind: 'kill', target: 'db', injectedAt: 5000, healedAt: 8000, recoveredAt: 8500 };

interface Answer {
  readonly ms?: number;
  readonly status?: number;
  readonly name?: string;
  readonly failsCheck?: boolean;
  readonly scenario?: string;
}
/** How the nth request is answered, which begins in this second. `null` means that it is not sent. */
type Service = (second: number, nth: number) => Answer | false | null;

interface Given {
  readonly faults?: readonly object[];
  readonly seconds?: number;
  readonly perSecond?: number;
  /** How long an iteration goes on after a request that was served. */
  readonly lastsSeconds?: number;
  readonly recovery?: number;
  readonly load?: object;
  readonly scenario?: object;
  readonly record?: object;
  readonly unready?: Unready['members'];
  /** A protocol that k6 does not count has only checks, and gRPC has no counter of waiting calls. */
  readonly protocol?: 'http' | 'grpc' | 'other';
}

function batchesOf(
  service: Service,
  { seconds = 20, perSecond = 20, protocol = 'http', lastsSeconds }: Given,
): Batch[] {
  const batches: Batch[] = [];
  const add = (kind: Batch['kind'], tags: Batch['tags'], to: number, tally: RequestTally) =>
    batches.push({ kind, tags, startedAt: to - 1000 * tally.seconds, from: to, to, tally });
  for (let nth = 0; nth < seconds * perSecond; nth++) {
    const from = (1000 * nth) / perSecond;
    const answer = service(from / 1000, nth);
    if (answer === null) continue;
    const { ms = 5, status = 200, name = 'GET /items', failsCheck = status === 500, scenario } = answer || {};
    const slot = { name, gameday_slot: `${Math.floor(from / 1000) % 8}` };
    const isAnswered = from + ms < 1000 * seconds;
    if (protocol === 'http' && ms > 1000) add('waiting', slot, from, new RequestTally(1));
    if (!isAnswered) continue;
    if (protocol === 'http' && ms > 1000) add('waiting', slot, from + ms, new RequestTally(-1));
    const tally = new RequestTally(1, Number(status !== 200), ms / 1000).addDuration(ms / 1000);
    if (protocol !== 'other') add(protocol, { name, status: `${status}`, scenario }, from + ms, tally);
    add('check', { check: 'has items' }, from + ms, new RequestTally(1, Number(failsCheck)));
    if (!lastsSeconds || status !== 200)
      add('iteration', {}, from + ms, new RequestTally(1, 0, ms / 1000).addDuration(ms / 1000));
  }
  for (let second = 0; second <= seconds; second++) add('users', {}, 1000 * second, new RequestTally(500));
  return batches.sort((one, other) => one.to - other.to);
}

function seen(service: Service, given: Given = {}) {
  const { faults = [FAULT], seconds = 20, recovery } = given;
  const record = {
    faults,
    load: { from: 0, to: 1000 * seconds, namedStatuses: [404] },
    scenario: {
      load: { durationMs: 1000 * seconds, ...given.load },
      objectives: recovery === undefined ? {} : { recovery: { unit: 'seconds', value: recovery } },
      settleMs: 4000,
      ...given.scenario,
    },
    ...given.record,
  } as unknown as RunRecord;
  const builder = new TimelineBuilder(() => record);
  for (const batch of batchesOf(service, given)) builder.add(batch);
  const timeline = builder.until(Math.min(1000 * seconds, sendingEnd(record)));
  return { record, timeline, incidents: findIncidents(timeline, record) };
}

const recovered = (service: Service, given: Given = {}) =>
  withRecoveries(seen(service, given), { at: 28_000, members: given.unready ?? [] });
const results = (service: Service, given?: Given) => recovered(service, given).map(({ notBack }) => notBack?.result);
const incidents = (service: Service, given?: Given) => seen(service, { faults: [], ...given }).incidents;

const ERROR = { status: 500 };
const within = (second: number, from: number, to = NEVER) => from <= second && second < to;
/** Every nth request fails from the injection on. */
const failing =
  (to: number, every = 1): Service =>
  (second, nth) =>
    within(second, 5, to) && nth % every === 0 && ERROR;
const later = (second: number) => ({
  ...FAULT,
  name: 'later',
  injectedAt: 1000 * second,
  healedAt: 1000 * second + 1000,
  recoveredAt: 1000 * second + 1500,
});

test.each<[string, Service, number]>([
  ['never hurt', () => false, 8],
  ['a late reconnect', failing(15), 15],
  ['requests that wait out the fault', (second) => within(second, 5, 12) && { ms: 12_200 - 1000 * second }, 12.2],
  ['a queue that is worked off', (second) => within(second, 5, 13) && { ms: 700 }, 13],
  ['requests that the fault has lost', (second) => within(second, 5, 6) && { ms: NEVER }, 8],
  ['a stray failure at the end', (second, nth) => (within(second, 5, 9) || nth === 399) && ERROR, 9],
  ['failures as before the fault', (second, nth) => (within(second, 5, 9) || nth % 4 === 0) && ERROR, 9],
  [
    'a slow moment long after it',
    (second) => (within(second, 5, 8) ? ERROR : within(second, 13, 17) && { ms: 700 }),
    8,
  ],
])('the clients are served again: %s', (_, service, second) => {
  const [fault] = recovered(service);
  expect(fault!.notBack).toBeUndefined();
  expect(fault!.clientsServedAt! / 1000).toBeCloseTo(second, 0);
  expect(fault!.recoveredAt).toBe(Math.max(8500, fault!.clientsServedAt!));
});

const rare = (nth: number, answer: Answer | false) => nth % 20 === 10 && { name: 'POST /orders', ...answer };

test.each<[string, Service, Given?]>([
  ['12 s later, 100 % of the requests failed', failing(NEVER)],
  ['10 s later, 100 % of the requests failed', failing(NEVER), { recovery: 10 }],
  ['50 % of the requests failed', (second, nth) => failing(12)(second, nth) || failing(NEVER, 2)(second, nth)],
  ['10 % of the requests failed', failing(NEVER, 10)],
  ['no request was answered any more', (second) => second >= 5 && { ms: NEVER }],
  ['no request was answered any more', (second) => second >= 5 && { ms: NEVER }, { protocol: 'grpc' }],
  ['20 % of the requests were never answered', (second, nth) => second >= 5 && nth % 5 === 0 && { ms: NEVER }],
  ['100 % of the requests took much longer than before', (second) => second >= 5 && { ms: 2000 }],
  ['100 % of POST /orders failed', (second, nth) => rare(nth, second >= 5 && ERROR)],
  ['100 % of POST /orders failed', (second, nth) => rare(nth, second >= 5 && { status: 404 })],
  ['no POST /orders was answered any more', (second, nth) => rare(nth, second >= 5 && { ms: NEVER })],
  ['50 % of the checks "has items" failed', (second, nth) => second >= 5 && { failsCheck: nth % 2 === 0 }],
  ['100 % of the checks failed', failing(NEVER), { protocol: 'other' }],
])('they are not, which fails: %s', (text, ...given) => {
  const [fault] = recovered(given[0], given[1]);
  expect(fault!.notBack).toMatchObject({ result: 'fail', text: expect.stringContaining(text) });
  expect(fault!.clientsServedAt).toBeUndefined();
});

test.each<[string, Service, Given]>([
  ['the objective allows more time', failing(NEVER), { recovery: 30 }],
  ['the container has only just started', failing(NEVER), { faults: [{ ...FAULT, recoveredAt: 18_000 }] }],
  ['the fault ends with the load', failing(NEVER), { faults: [{ ...FAULT, healedAt: 20_000, recoveredAt: 20_500 }] }],
  [
    'only a probe has succeeded',
    failing(NEVER, 2),
    { faults: [{ ...FAULT, healedAt: 18_000, recoveredAt: 18_300, serviceRecoveredAt: 18_300 }] },
  ],
  ['a second of load is left', failing(18.5), { perSecond: 200, recovery: 30 }],
  ['few requests are left', failing(16), { perSecond: 2, recovery: 30 }],
  ['the service flaps', (second) => second >= 5 && (second - 5) % 6 < 3 && ERROR, { seconds: 23 }],
  ['a queue is still being worked off', (second) => second >= 5 && { ms: 3000 - 120 * second }, {}],
])('the load is too short to tell if %s', (_, service, given) => {
  expect(results(service, given)).toEqual(['inconclusive']);
});

test('a drill needs no load after the recovery, but failures that last still count', () => {
  const scenario = { notJudged: [{ alert: 'others' }], criteria: [{ expect: 'firing' }] };
  expect(results(failing(NEVER), { scenario, recovery: 30 })).toEqual([undefined]);
  expect(results(failing(NEVER), { scenario })).toEqual(['fail']);
});

test('the last of several faults answers for the end', () => {
  const service: Service = (second) => (within(second, 5, 8) || second >= 11) && ERROR;
  expect(results(service, { faults: [FAULT, later(11)] })).toEqual([undefined, 'fail']);
});

test.each([
  [12, undefined, undefined],
  [14, undefined, 'inconclusive'],
  [38, undefined, 'fail'],
  [14, 5, 'fail'],
  [14, 7, undefined],
])('failures that a fault cures at %d s, with the objective %s, give: %s', (second, recovery, result) => {
  const given = { faults: [FAULT, later(second)], seconds: 50, recovery };
  expect(results(failing(second + 1, 2), given)).toEqual([result, undefined]);
});

test('a fault after a permanent one is compared with the time between them', () => {
  const loss = { name: 'lost', kind: 'kill', target: 'api:1', isPermanent: true, injectedAt: 2000, recoveredAt: 2500 };
  const after = (every: number) =>
    results((second, nth) => second >= 2 && nth % (second >= 11 ? every : 3) === 0 && ERROR, {
      faults: [loss, later(11)],
    });
  expect([after(3), after(1)]).toEqual([[undefined], ['fail']]);
});

test('a later permanent fault or silence does not hide that the clients were not served', () => {
  const loss = { name: 'lost', kind: 'kill', target: 'api:1', isPermanent: true, injectedAt: 16_000 };
  const silence = { name: 'mute', kind: 'silence', target: 'orchestrator', injectedAt: 11_000, healedAt: 12_000 };
  expect(results(failing(NEVER), { faults: [FAULT, loss] })).toEqual(['fail']);
  expect(results(failing(NEVER), { faults: [FAULT, silence] })).toEqual(['fail']);
  expect(results((second) => second >= 16 && ERROR, { faults: [FAULT, loss] })).toEqual([undefined]);
});

test('a container that stays unready fails the run, unless its start is known to be slow', () => {
  const notBack = (startMs: number) => {
    const unready = [{ name: 'worker', startMs, reason: 'its health check fails' }];
    return recovered(() => false, { faults: [{ ...FAULT, recoveredAt: undefined }], unready })[0]!.notBack;
  };
  expect(notBack(1000)).toEqual({
    result: 'fail',
    text: expect.stringMatching(/^20 s later, worker .* not become ready/),
  });
  expect(notBack(30_000)).toBeUndefined();
});

test('a service that failed before the fault is not blamed on it', () => {
  const given = { faults: [later(11)] };
  expect(seen(failing(NEVER), given).incidents).toMatchObject([{ from: 5000, cause: 'none', isOpen: true }]);
  expect(recovered(failing(NEVER), given)[0]!.notBack).toEqual({
    result: 'inconclusive',
    text: 'it had been failing for 6 s before the fault',
  });
});

test('a load that pauses, is cut short or is paused has no incident', () => {
  const silent: Service = (second) => (second >= 10 ? null : false);
  expect(incidents((second) => (within(second, 5, 15) ? null : false))).toEqual([]);
  expect(incidents(silent, { record: { cutShort: { at: 10_000 } } })).toEqual([]);
  const pause = { name: 'mute', kind: 'silence', target: 'load', injectedAt: 5000, healedAt: 12_000 };
  const paused: Service = (second) => (within(second, 5, 12) ? null : second > 4.5 && second < 5 && { ms: 7500 });
  expect(incidents(paused, { faults: [pause] })).toEqual([]);
});

test('the pause of a resumed run is neither an outage nor a calm', () => {
  const record = { pauses: [{ from: 9000, killedAt: 9000, to: 39_000 }] };
  const given = { record, seconds: 50, load: { durationMs: 20_000 } };
  expect(results((second) => (within(second, 5, 8) || within(second, 10, 38)) && ERROR, given)).toEqual([undefined]);
  expect(recovered(failing(NEVER, 2), given)[0]!.notBack!.text).toMatch(/^12 s later/);
});

test('a route that a script begins later may provoke the statuses that it names, and be slow', () => {
  expect(incidents((second, nth) => second >= 10 && nth % 2 === 0 && { name: 'GET /gone', status: 404 })).toEqual([]);
  expect(incidents((second, nth) => second >= 10 && nth % 2 === 0 && { name: 'GET /report', ms: 900 })).toEqual([]);
});

test('a route that turns to a status which the script names is unclear without a fault', () => {
  expect(incidents((second) => second >= 12 && { status: 404 })).toMatchObject([{ isOpen: true, isUnclear: true }]);
});

test('a route that is not called again after the fault has not failed to recover', () => {
  const logins: Service = (second, nth) =>
    second < 8 && nth % 2 === 0 && { name: 'POST /login', ...(second >= 5 && ERROR) };
  expect(results(logins)).toEqual([undefined]);
});

test('users that hold a session are back when they have connected again', () => {
  const sessions: Service = (second) =>
    second < 1 || within(second, 8, 8.5) ? false : within(second, 5, 8) ? ERROR : null;
  expect(results(sessions, { seconds: 40, protocol: 'grpc', lastsSeconds: 120 })).toEqual([undefined]);
});

test('steps that are always slow, and that all users take at the same time, do not last', () => {
  for (const seconds of [40, 44, 47, 50, 53]) {
    const found = incidents((second) => second % 13 >= 6 && { ms: 700 }, { seconds });
    expect(found.filter(({ isOpen }) => isOpen)).toEqual([]);
  }
});

test('a request that k6 interrupts when one scenario takes over from another is not unanswered', () => {
  const executor = (name: string, from: number) => ({
    name,
    gracesMs: [0],
    levels: [from, from + 10_000].map((at) => [at, 20]),
  });
  const load = { own: { executors: [executor('first', 0), executor('second', 10_000)] } };
  const service: Service = (second) => (second >= 10 ? { name: 'GET /b' } : second > 9.7 && { ms: NEVER });
  expect([incidents(service, { load }).length, incidents(service).length]).toEqual([0, 1]);
});

test('a fault that cures a service which an overload has killed shows nothing', () => {
  const load = {
    own: {
      executors: [
        {
          levels: [
            [0, 1],
            [5000, 20],
            [30_000, 20],
          ],
        },
      ],
    },
  };
  expect(results((second) => within(second, 6, 21) && ERROR, { load, seconds: 30, faults: [later(20)] })).toEqual([
    'inconclusive',
  ]);
});

test('what a permanent fault costs is an incident', () => {
  const faults = [{ name: 'lost', kind: 'kill', isPermanent: true, injectedAt: 5000, recoveredAt: 5500 }];
  expect(incidents(failing(NEVER, 3), { faults })).toMatchObject([
    { fault: 'lost', isOpen: true, isOutage: undefined },
  ]);
});

test('a quick fallback during the fault does not make the usual time look slow', () => {
  expect(seen((second) => ({ ms: within(second, 5, 13) ? 2 : 600 })).incidents).toEqual([]);
});

test('a latency objective says what is not slow', () => {
  const scenario = { objectives: { read_p99: { unit: 'seconds', value: 1 } } };
  const service: Service = (second) => second >= 8 && { ms: 700 };
  expect([incidents(service).length, incidents(service, { scenario }).length]).toEqual([1, 0]);
});

test.each<[string, [number, number][], object]>([
  [
    'steady',
    [
      [0, 5],
      [20, 5],
    ],
    { cause: 'none' },
  ],
  [
    'a peak',
    [
      [0, 5],
      [8, 5],
      [9, 50],
      [11, 50],
      [12, 5],
      [20, 5],
    ],
    { cause: 'load', relievedAt: 12_000 },
  ],
  [
    'a ramp',
    [
      [0, 1],
      [20, 50],
    ],
    { cause: 'load' },
  ],
  [
    'a level that it had served',
    [
      [0, 1],
      [2, 50],
      [18, 50],
      [20, 0],
    ],
    { cause: 'none' },
  ],
])('the cause of an incident under %s', (_, corners, expected) => {
  const load = { own: { executors: [{ levels: corners.map(([second, level]) => [1000 * second, level]) }] } };
  const [{ cause, relievedAt }] = incidents((second) => second >= 10 && ERROR, { load }) as [never];
  expect({ cause, relievedAt }).toEqual(expected);
});

test('a burst of iterations is a peak, which is over with its last request', () => {
  const executor = (name: string, from: number, users: number) => ({
    name,
    levels: [from, 600_000].map((at) => [at, users]),
  });
  const load = {
    own: { executors: [executor('steady', 0, 5), { ...executor('burst', 8000, 100), endsWhenDone: true }] },
  };
  const service: Service = (second) => second >= 8 && { ...ERROR, scenario: second < 10 ? 'burst' : 'steady' };
  expect(incidents(service, { load })).toMatchObject([{ cause: 'load', relievedAt: 10_000 }]);
});

test('a service is not ready only while none of its replicas is, and no fault has struck it', () => {
  const member = (name: string, from: number, to: number) => ({
    name,
    states: [0, from, to].map((at, place) => ({ at, state: 'running', isUnready: place === 1 || undefined })),
  });
  const found = (members: object[]) =>
    seen(() => false, { faults: [{ ...FAULT, node: 2 }], record: { members } }).incidents;
  const cache = member('cache', 5000, 8400);
  expect(found([member('api:0', 5100, 8200), member('api:1', 5300, 8600), cache])).toMatchObject([
    { from: 5300, to: 8200, fault: 'dies', unready: ['api'], text: 'no replica of api passed its health check' },
  ]);
  expect(found([member('api:0', 5100, 8200), member('api:1', 9000, 12_000), cache])).toEqual([]);
});

test('six hours need few seconds, and keep the times of an early incident', () => {
  const given = { faults: [], seconds: 6 * 3600, perSecond: 2 };
  const { timeline, incidents } = seen((second) => (within(second, 3000, 3020) || second > 21_590) && ERROR, given);
  expect(timeline.seconds.length).toBeLessThan(1700);
  expect(incidents).toMatchObject([{ from: 3_000_000, to: 3_020_005, isOpen: undefined }, { isOpen: true }]);
});

test("the operations of Gameday's library count, and not its requests", () => {
  const builder = new TimelineBuilder(() => ({ faults: [] }) as never);
  for (const [kind, failed] of [
    ['http', 7],
    ['operation', 0],
    ['http', 7],
  ] as const)
    builder.add({
      kind,
      tags: { operation: 'read' },
      startedAt: 1,
      from: 1,
      to: 1,
      tally: new RequestTally(7, failed),
    });
  const { routes, seconds } = builder.until(1000);
  expect([routes, [...seconds[0]!.routes.values()]]).toMatchObject([[{ name: 'reads' }], [{ served: 7, failed: 0 }]]);
});

const ROW = {
  faults: [{ ...FAULT, healedAt: 13_000, recoveredAt: 13_100 }],
  recovery: 30,
  load: { durationMs: 60_000 },
};
const mayEnd = (service: Service, seconds: number) => isRecoveryDecided(seen(service, { ...ROW, seconds }));
const clients = (service: Service) => experienceOf(seen(service, ROW))!;

test('a load that waits for the recovery ends once the service has been calm for a while', () => {
  expect([mayEnd(failing(15, 2), 17), mayEnd(failing(15, 2), 20)]).toEqual([false, true]);
  expect(sawText(clients(failing(15, 2)))).toBe('50 % of the requests failed');
});

test.each<[string, Service]>([
  ['fails one request in ten', failing(NEVER, 10)],
  ['answers 200 with wrong content', (second) => second >= 5 && { failsCheck: true }],
  ['lets every tenth request hang', (second, nth) => second >= 5 && nth % 10 === 0 && { ms: NEVER }],
  ['waits for a timeout each time', (second) => second >= 5 && { ms: 2000 }],
  [
    'has not yet served a rare request that failed',
    (second, nth) => nth % 200 === 10 && { name: 'POST /', ...(second >= 5 && ERROR) },
  ],
])('it goes on until its time is over if the service %s', (_, service) => {
  expect([mayEnd(service, 28), mayEnd(service, 48)]).toEqual([false, true]);
});

test('requests that hang show in what the clients saw', () => {
  const lost = clients((second) => within(second, 5, 6) && { ms: NEVER });
  expect(lost).toMatchObject({ hasHung: true, during: { unanswered: 20, failed: 20 } });
  const waited = clients((second) => within(second, 5, 13) && { ms: 13_200 - 1000 * second });
  expect([waited.hasHung, sawText(waited)]).toEqual([true, expect.stringMatching(/went from 5 ms to 7\.\d s$/)]);
});

test('a system that fails before the fault is no baseline, unless the script provokes that', () => {
  expect(clients((_, nth) => nth % 4 === 0 && ERROR).noBaseline).toMatch(
    /before the fault: 25 % of the requests failed/,
  );
  expect(clients((_, nth) => nth % 4 === 0 && { status: 404 })).toMatchObject({
    noBaseline: undefined,
    isNoticed: false,
  });
});

test('a fault is noticed by a short timeout before a fallback, and not by a stray slow request', () => {
  expect(clients((second) => within(second, 5, 13) && { ms: 100 }).isNoticed).toBe(true);
  expect(clients((second) => second === 8 && { ms: 900 }).isNoticed).toBe(false);
});
