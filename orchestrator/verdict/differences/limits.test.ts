import { expect, test } from '@jest/globals';
import type { EvidenceInput } from '../evidence/inputs.ts';
import { at, type InventedRun, inventedDifferences, withInventedRun } from '../testing/invented_run.ts';
import { readWatched } from './find.ts';
import { outlookOf } from './growth.ts';
import { limitFindings } from './limits.ts';

type Figures = Readonly<Record<string, (second: number) => number>>;

const MIB = 2 ** 20;
const ROOM = 10_240 * MIB;
const UNKNOWN = () => Number.NaN;
const CALM: Figures = {
  memory_bytes: () => 64 * MIB,
  memory_limit_bytes: () => 1024 * MIB,
  open_fds: () => 20,
  max_fds: () => 1024,
  threads: () => 8,
  max_threads: () => 500,
  disk_bytes: () => MIB,
  disk_free_bytes: () => ROOM,
  disk_room_bytes: () => ROOM,
  written_bytes_total: () => 0,
};
const writes = (mebibytes: number) => ({ written_bytes_total: () => mebibytes * MIB });
const loses = (mebibytes: number) => ({ disk_room_bytes: (second: number) => ROOM - mebibytes * MIB * second });

function soakOf(members: Readonly<Record<string, Figures>>, more?: Partial<InventedRun>): InventedRun {
  const series = Object.entries(members).flatMap(([member, own]) =>
    Object.entries({ ...CALM, ...own }).map(([figure, at]) => [`gameday_member_${figure}{member="${member}"}`, at]),
  );
  const scenario = { objectives: { time_to_limit: { value: 86_400, unit: 'seconds' } } };
  return { seconds: 240, members: Object.keys(members), series: Object.fromEntries(series), scenario, ...more };
}

/** What is said beside a silent alert. */
async function findingsOf(run: InventedRun, result = 'pass'): Promise<string> {
  const { record, ...differences } = await inventedDifferences(run);
  const results = [{ alert: 'ResourceRunningOut', expect: 'silent', result }];
  const found = limitFindings({ record, differences, results } as unknown as EvidenceInput);
  return found.map((each) => `${each.result} ${each.text}`).join('\n');
}

/** The minutes that the alert sees for the disk of each member. */
async function diskMinutes(run: InventedRun): Promise<number[]> {
  const outlook = await withInventedRun(run, async (sources) => outlookOf(await readWatched(sources, at(0), at(240))));
  return outlook.filter(({ resource }) => resource === 'disk').map((each) => Math.round(each.secondsToLimit! / 60));
}

const NEVER = Number.POSITIVE_INFINITY;

test.each<[string, Figures, number, RegExp | null]>([
  ['leaves files anywhere', { ...writes(2), ...loses(2) }, 81, null],
  ['writes nothing while another program fills the disk', loses(2), NEVER, /^pass .*none grows$/],
  [
    'overwrites its files while another program writes once',
    { ...writes(2), disk_room_bytes: (s) => ROOM - (s > 99 ? 80 * MIB : 0) },
    NEVER,
    /^pass .*disk 1 MiB of/,
  ],
  ['overwrites its files', writes(2), NEVER, /^pass .*none grows$/],
  [
    'deletes its files each minute',
    { ...writes(2), disk_room_bytes: (s) => ROOM - 2 * MIB * (s % 60) },
    NEVER,
    /^pass/,
  ],
  ['writes beside such a program', { ...writes(2), ...loses(5) }, NEVER, /^inconclusive .*another program: .*repeat/],
  ['fills its data directory beside it', { ...writes(2), ...loses(5), disk_bytes: (s) => 2 * MIB * s }, 85, null],
])('a process that %s', async (_, figures, minutes, said) => {
  expect(await diskMinutes(soakOf({ api: figures }))).toEqual([minutes]);
  if (said) expect(await findingsOf(soakOf({ api: figures }))).toMatch(said);
});

test('the members that write share the blame, and fill the disk together', async () => {
  const leaks = { ...writes(1), ...loses(2) };
  expect(await diskMinutes(soakOf({ api: leaks, worker: leaks, db: loses(2) }))).toEqual([81, 81, NEVER]);
});

test('a pass has its figures, and a failure needs none', async () => {
  const run = soakOf({ api: { open_fds: (second) => 20 + second, max_fds: () => 1e6 } });
  expect(await findingsOf(run)).toBe(
    'pass api: memory 64 MiB of 1 GiB, descriptors 260 of 1,000,000 (full in 12 days), threads 8 of 500, disk 1 MiB of 10 GiB',
  );
  expect(await findingsOf(run, 'fail')).toBe('');
});

test.each<[string, Figures, RegExp]>([
  ['no limit', { max_threads: UNKNOWN }, /^inconclusive .* the threads of api, since .*not_judged/],
  [
    'a figure that gets lost',
    { open_fds: (s) => (s < 100 ? 20 : Number.NaN) },
    /^inconclusive .* the descriptors of api, since/,
  ],
  ['a young heap', { memory_bytes: (s) => (64 + s / 5) * MIB }, /^inconclusive api: memory would reach .*over 10 min$/],
])('a resource with %s is no pass', async (_, figures, said) =>
  expect(await findingsOf(soakOf({ api: figures }))).toMatch(said),
);

test('a service needs one replica that ran long enough, and a job that has ended needs nothing', async () => {
  const restarts = [80, 160].flatMap((second) => [{ second, state: 'stopped' }, { second: second + 1 }]);
  const ended = Object.entries(CALM).map(([figure, at]) => [figure, (s: number) => (s < 9 ? at(s) : Number.NaN)]);
  const members = { 'api:0': {}, 'api:1': {}, db: {}, migrate: Object.fromEntries(ended) };
  const states = { 'api:0': restarts, db: restarts, migrate: [{ second: 9, state: 'stopped' }] };
  const lines = (await findingsOf(soakOf(members, { states }))).split('\n');
  expect(await findingsOf(soakOf({ api: members.migrate }))).toMatch(
    /^inconclusive .* the use or the limit is unknown/,
  );
  expect(lines).toEqual([
    expect.stringMatching(/^pass api:0 and 1 replica, the highest: memory 64 MiB/),
    expect.stringMatching(/^inconclusive .* the memory and disk of db: let it run for 2 min/),
  ]);
});
