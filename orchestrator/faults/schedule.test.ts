import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import { faultSchedule } from './schedule.ts';
import { errorsOf, plan, setUp } from './testing/scheduler.ts';

test('a run that is cut short heals at once, waits for the recovery, and injects no more', async () => {
  const later = plan({ name: 'later', target: 'node:0', atMs: 20_000 });
  const { clock, cluster, scheduler, abort } = setUp([plan(), later]);
  const scenario = { load: { durationMs: 3_600_000 }, settleMs: 8000, objectives: {} };
  const journal = { record: { scenario } as RunRecord };
  const cut = new AbortController();
  const schedule = faultSchedule(journal, clock.now(), cut.signal);
  const cutShort = () => {
    journal.record = { ...journal.record, cutShort: { at: 7000 } };
    cut.abort();
  };
  await clock.drive(scheduler.run(schedule, abort.signal), { 7000: cutShort });
  expect(cluster.nodes.flatMap(({ log }) => log)).toEqual(['6000 kill', '7000 start']);
  expect(scheduler.outcomes[0]!.recoveredAt).toBeGreaterThanOrEqual(7000);
  expect(errorsOf(scheduler)).toEqual([]);
  expect(schedule.giveUpAt).toBe(37_000);
});
