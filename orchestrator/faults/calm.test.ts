/** The turns of faults with `calm`: after another fault, after a write, and the early end of the load. */
import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { timedLine } from '../inputs/history/timings.ts';
import type { FaultPlan } from '../model/scenario.ts';
import { historyFile } from '../model/segment.ts';
import type { SchedulerOptions } from './scheduler.ts';
import { errorsOf, plan, setUp } from './testing/scheduler.ts';
import { followWrites } from './writes.ts';

/** The load begins at 1000. This kill is injected at 2000 and healed at 3000, and its node is ready at 3900. */
const FIRST = plan({ atMs: 1000, healAfterMs: 1000, target: 'follower' });
const NEXT = plan({
  name: 'next',
  kind: 'pause',
  target: 'same',
  atMs: 0,
  healAfterMs: 100,
  calmMs: 300,
  after: { fault: 'dies', waitMs: 0 },
});

/** @param lastWrite takes the time, and returns the start of the last acknowledged write */
function start(
  plans: FaultPlan[],
  lastWrite: (now: number, countMin: number) => number | undefined,
  load?: SchedulerOptions['load'],
) {
  const ask = async (countMin = 0): Promise<number | undefined> => lastWrite(made.clock.now(), countMin);
  const made = setUp(plans, undefined, { probed: true, isRapid: true, load, lastWrite: ask });
  const { clock, scheduler, abort, run } = made;
  const endOfLoad = async () => {
    run({ isWatched: true }).catch(() => undefined);
    await clock.drive(
      scheduler.waitForEnd({ loadStartedAt: 1000, loadEndsAt: 50_000, giveUpAt: 60_000 }, abort.signal),
    );
    abort.abort();
    return clock.now();
  };
  return { ...made, endOfLoad };
}

function expectSoonAfter(time: number | undefined, earliest: number): void {
  expect(time).toBeGreaterThanOrEqual(earliest);
  expect(time).toBeLessThan(earliest + 150);
}

test.each<[string, number, (now: number) => number | undefined, SchedulerOptions['load']]>([
  ['for the heal and the calm', 4200, (now) => now, {}],
  ['for a write that began after the heal', 7000, (now) => (now < 7000 ? 2999 : now), {}],
  ['no more than 10 s for a write', 13_900, () => 2999, {}],
  ['for no write in a load without any', 4200, () => undefined, {}],
  ['for a slow first write with `ends_early`', 8000, (now) => (now < 8000 ? undefined : now), { endsEarly: true }],
  ['for no write while the load is idle', 4200, () => 1500, { idle: [{ atMs: 500, forMs: 20_000 }] }],
])('a fault with `after` and `calm` waits %s', async (_, at, lastWrite, load) => {
  const { clock, scheduler, run } = start([FIRST, NEXT], lastWrite, load);
  await clock.drive(run());
  const [first, next] = scheduler.outcomes;
  expect([first!.healedAt, next!.node]).toEqual([3000, first!.node]);
  expectSoonAfter(next!.injectedAt, at);
});

test('the wait for a write costs no fault its last chance', async () => {
  const { clock, scheduler, run } = start([FIRST, { ...NEXT, untilMs: 6000 }], () => 1500);
  await clock.drive(run());
  expectSoonAfter(scheduler.outcomes[1]!.injectedAt, 6750);
});

test('a load ends when writes after the last heal have gone on for a second', async () => {
  const { endOfLoad } = start([FIRST], (now) => (now < 6000 ? 2999 : now), { endsEarly: true });
  expectSoonAfter(await endOfLoad(), 7000);
});

test('a load goes on until the checkers have enough writes', async () => {
  const { endOfLoad } = start([FIRST], (now, countMin) => (now < 8000 && countMin >= 20 ? 0 : now), {
    endsEarly: true,
  });
  expectSoonAfter(await endOfLoad(), 8000);
});

test.each([
  ['stay unready', { readyAt: 99_000 }, 13_000],
  ['have ended', { state: 'stopped', exitStatus: { code: 2 } }, 6000],
])('a load ends, and leaves out its faults, if the nodes %s', async (_, change, at) => {
  const { cluster, scheduler, endOfLoad } = start([{ ...FIRST, target: 'all' }, NEXT], () => 1500, { endsEarly: true });
  for (const node of cluster.nodes) node.start = async () => void Object.assign(node, { state: 'running' }, change);
  expectSoonAfter(await endOfLoad(), at);
  expect(errorsOf(scheduler)).toContain('not injected: the cluster did not recover before this fault was due');
});

test('only acknowledged writes count, in all segments of a history', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'gameday-writes-'));
  const add = (segment: number, ...lines: string[]) =>
    appendFileSync(join(directory, historyFile(segment)), `${lines.join('\n')}\n`);
  try {
    const lastWrite = followWrites(directory);
    mkdirSync(dirname(join(directory, historyFile(0))));
    add(0, timedLine('read', 9, 0, 'ok'), timedLine('write', 8, 0, 'unknown'));
    add(1, '{"header":{}}');
    expect(await lastWrite()).toBeUndefined();
    add(0, timedLine('write', 5, 0, 'ok'), timedLine('write', 3, 1, 'ok'));
    expect(await lastWrite()).toBe(5);
    add(1, timedLine('write', 7, 0, 'ok'));
    expect([await lastWrite(3), await lastWrite(4)]).toEqual([7, 0]);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
