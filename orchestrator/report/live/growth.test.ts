import { expect, test } from '@jest/globals';
import { growthEntries } from './growth.ts';
import { SteadyMonitoring } from './testing/invented.ts';

type Row = readonly [name: string, member: string, value: number];

/** The name of a growing row is its resource, and that of a level the end of its metric's name. */
async function entriesOf(growing: readonly Row[], levels: readonly Row[]) {
  const query = async (expr: string) =>
    (expr.includes('growth') ? growing : levels).map(([name, member, value]) => ({
      labels: { __name__: `gameday_member_${name}`, resource: name, member },
      timeMs: 0,
      value,
    }));
  const entries = await growthEntries({ ...new SteadyMonitoring().api, query });
  return entries.map(({ tone, name, when, text }) => `${tone} ${name} ${when}. ${text}`);
}

test('what grows is listed with its pace and the time to its own limit, the nearest first', async () => {
  const growing: Row[] = [
    ['threads', 'api', 1],
    ['disk', 'db', 1024],
    ['memory', 'api', 2 ** 20],
  ];
  const levels: Row[] = [
    ['memory_limit_bytes', 'db', 1],
    ['memory_limit_bytes', 'api', 2 ** 30],
    ['memory_bytes', 'api', 424 * 2 ** 20],
    ['disk_free_bytes', 'db', 1024 * 86_400 * 30],
  ];
  expect(await entriesOf(growing, levels)).toEqual([
    'unsure api: memory by 60 MiB a minute. It will reach its limit in 10 min.',
    'plain db: disk by 60 KiB a minute. It will reach its limit in 30 days.',
    'plain api: threads by 60 a minute. ',
  ]);
});
