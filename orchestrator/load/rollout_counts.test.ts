import { expect, test } from '@jest/globals';
import type { FaultRecord, RunRecord } from '../model/record.ts';
import type { Batch } from '../model/requests/batch.ts';
import { RequestTally } from '../model/requests/tally.ts';
import { harmsOf, type Phase, type Rollout } from '../model/rollout.ts';
import type { Timeline } from '../model/timeline/timeline.ts';
import { RolloutCounts } from './rollout_counts.ts';

const phase = (kind: Phase['kind'], second: number, member?: string): Phase => ({ kind, from: 1000 * second, member });
const ROLL = [
  phase('stop', 20, 'api:0'),
  phase('start', 22, 'api:0'),
  phase('mixed', 28, 'api:0'),
  phase('stop', 38, 'api:1'),
  phase('start', 40, 'api:1'),
  phase('after', 42),
];
const VERSION = { from: 'main', migrations: ['002_change.sql'] };
const WITH_JOB = {
  ...VERSION,
  phases: [phase('before', 0), phase('migration', 10, 'migrate'), phase('migrated', 15), ...ROLL],
};
const WITHOUT_JOB = { ...VERSION, phases: [phase('before', 0), ...ROLL] };

/** What becomes of the request that begins in this second. By default it is served in 10 ms. */
type Fate = (
  second: number,
) => { readonly fails?: boolean; readonly status?: string; readonly endsAt?: number } | false;

/** Plays ten requests a second for 50 s. */
function play(rollout: Rollout, fate: Fate): Rollout {
  const fault: FaultRecord = { name: 'release', kind: 'deploy', target: 'api', injectedAt: 10_000, rollout };
  const counts = new RolloutCounts({ faults: [fault] } as unknown as RunRecord);
  const batches = Array.from({ length: 500 }, (_, place): Batch => {
    const second = place / 10;
    const { fails = false, status = '500', endsAt = second + 0.01 } = fate(second) || {};
    const tally = new RequestTally(1, Number(fails), endsAt - second).addDuration(endsAt - second);
    return {
      kind: 'http',
      tags: fails ? { status } : {},
      startedAt: 1000 * second,
      from: 1000 * endsAt,
      to: 1000 * endsAt,
      tally,
    };
  });
  for (const batch of batches.sort((one, other) => one.to - other.to)) counts.add(batch);
  return counts.withCounts(fault, { counted: 'requests', seconds: [] } as unknown as Timeline).rollout!;
}

const told = (rollout: Rollout, fate: Fate) =>
  harmsOf(play(rollout, fate)).map(({ result, text }) => `${result}: ${text}`);
const failsIn = (from: number, to: number) => (second: number) => second >= from && second < to && { fails: true };
const waitsIn = (from: number, to: number) => (second: number) => second >= from && second < to && { endsAt: to };

test('counts each request once, in its phase', () => {
  const { phases } = play(WITH_JOB, failsIn(15, 21));
  expect(phases.map(({ clients }) => clients!.requests)).toEqual([100, 50, 50, 20, 60, 100, 20, 20, 80]);
  expect(phases.map(({ clients }) => clients!.failed)).toEqual([0, 0, 50, 10, 0, 0, 0, 0, 0]);
});

test('names a migration that breaks the old version, and not the replacements after it', () => {
  expect(told(WITH_JOB, failsIn(14.5, 38))).toEqual([
    'fail: the migration `migrate` (002_change.sql) breaks the old version: 100 % of the requests failed after it ran',
  ]);
});

test('names a migration that holds a lock', () => {
  expect(told(WITH_JOB, waitsIn(11, 15))).toEqual([
    'fail: the migration `migrate` (002_change.sql) blocks the old version: 30 requests waited up to 4 s while it ran',
  ]);
});

test('tells the requests that a replica has lost apart from those that a lock has held', () => {
  expect(told(WITH_JOB, (second) => waitsIn(11, 15)(second) || failsIn(38, 39)(second))).toEqual([
    expect.stringContaining('blocks the old version'),
    'remark: 10 requests failed while api:1 was replaced',
  ]);
});

test('names the migration of a service that migrates when it starts', () => {
  expect(told(WITHOUT_JOB, failsIn(27, 38))).toEqual([
    'fail: the migration at the start of api:0 (002_change.sql) breaks the old version: 100 % of the requests failed while both ran',
  ]);
  expect(told(WITHOUT_JOB, waitsIn(23, 27))).toEqual([expect.stringMatching(/^fail: .* start of api:0 .* blocks/)]);
});

test('does not blame the old version if the new one keeps failing', () => {
  expect(told(WITHOUT_JOB, failsIn(27, 50))).toEqual([expect.stringMatching(/^fail: requests fail since api:0 runs/)]);
});

test('lays long requests that a stop cuts off to the replica', () => {
  const cutOff: Fate = (second) => second >= 19.2 && second < 20 && { fails: true, endsAt: 20.1 };
  expect(told(WITH_JOB, cutOff)).toEqual(['remark: 8 requests failed while api:0 was replaced']);
});

test('tells the gap of a single replica as unavoidable, also if requests time out after it', () => {
  const only = ROLL.slice(0, 2).map((each): Phase => ({ ...each, member: 'api', isOnlyReplica: true }));
  const phases = [...WITH_JOB.phases.slice(0, 3), ...only, phase('after', 28)];
  expect(
    told({ ...VERSION, phases }, (second) => second >= 20 && second < 28 && { fails: true, endsAt: second + 3 }),
  ).toEqual(['remark: 80 requests failed while api was replaced: with one replica, that gap cannot be avoided']);
});

test.each<[string, Fate]>([
  ['nothing goes wrong', () => false],
  ['one request in ten fails all the time', (second) => second % 1 === 0 && { fails: true }],
  ['two requests fail by chance', failsIn(16, 16.2)],
  ['a lock is held for a moment', waitsIn(11, 12.5)],
  ['requests that began before it are slow', waitsIn(5, 11.5)],
])('blames no migration if %s', (_, fate) => {
  expect(told(WITH_JOB, fate).filter((text) => text.startsWith('fail'))).toEqual([]);
});

const FLAWS = { stop: 'api has no preStop hook', gap: 'api had no ready pod' };
const ROLLED: Rollout = {
  supervised: { way: 'rollout', service: 'api', flaws: FLAWS },
  phases: [phase('before', 0), phase('mixed', 10, 'api'), phase('stop', 15, 'api'), phase('after', 20)],
};
const answers =
  (status: string, fits: (second: number) => boolean): Fate =>
  (second) =>
    fits(second) && { fails: true, status };

test('fails a rollout for one dropped request, and names the flaw of its phase', () => {
  const cutOff: Fate = (second) => second === 14.9 && { fails: true, status: '0', endsAt: 15.2 };
  expect(harmsOf(play(ROLLED, cutOff))).toEqual([
    { result: 'fail', text: '1 request failed while the pods of api were rolled out', cause: FLAWS.stop },
  ]);
  const early = answers('502', (second) => second === 12);
  expect(harmsOf(play(ROLLED, early))).toMatchObject([
    { result: 'fail', cause: undefined, waitedIn: expect.any(Array) },
  ]);
});

test('fails a rollout in which the service itself answers with errors', () => {
  const closing = answers('500', (second) => second >= 15 && second < 16);
  expect(told(ROLLED, closing)).toEqual(['fail: 10 requests failed while the pods of api were rolled out']);
});

test.each<[string, Rollout, Fate]>([
  ['one request gets a 500', ROLLED, answers('500', (second) => second === 16)],
  ['the service drops requests all the time', ROLLED, answers('503', (second) => second % 2 === 0)],
  [
    'its only replica has to stop first',
    { ...ROLLED, phases: ROLLED.phases.map((each) => ({ ...each, isOnlyReplica: true })) },
    answers('0', (second) => second >= 15 && second < 20),
  ],
  [
    'it is that of a dependency',
    { ...ROLLED, supervised: { ...ROLLED.supervised!, isDependency: true } },
    answers('503', (second) => second >= 15 && second < 20),
  ],
])('only remarks on a rollout if %s', (_, rollout, fate) => {
  expect(told(rollout, fate)).toEqual([expect.stringMatching(/^remark: \d+ requests? failed while the pods of api/)]);
});
