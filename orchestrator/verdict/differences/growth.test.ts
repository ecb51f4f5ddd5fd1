import { expect, test } from '@jest/globals';
import { at, type InventedRun, inventedDifferences, withInventedRun } from '../testing/invented_run.ts';
import { readWatched } from './find.ts';
import { outlookOf } from './growth.ts';

const MIB = 2 ** 20;
const SOAK = { seconds: 240, members: ['api', 'db'] };
const of = (figure: string, member = 'api') => `gameday_member_${figure}{member="${member}"}`;
const LEAK = {
  [of('memory_bytes')]: (second: number) => (64 + 2 * second) * MIB,
  [of('memory_limit_bytes')]: () => 1024 * MIB,
};
const WRITES = { requests: { 'POST /items': () => 10 } };

function leakingReplicas(limit: (second: number) => number) {
  return Object.fromEntries(
    ['db:0', 'db:1'].flatMap((member) => [
      [of('memory_bytes', member), LEAK[of('memory_bytes')]!],
      [of('memory_limit_bytes', member), limit],
    ]),
  );
}

async function growthOf(run: Partial<InventedRun>) {
  const { growth } = await inventedDifferences({ ...SOAK, ...run });
  return growth.map(({ kind, text, isDetail }) => `${kind}${isDetail ? ', folded' : ''} | ${text}`);
}

test.each<[string, Partial<InventedRun>, unknown[]]>([
  [
    'a leak',
    { series: LEAK },
    ['growth | api: memory grows by 120 MiB a minute, 205 KiB a request; it will reach its limit of 1 GiB in 4 min'],
  ],
  [
    'a short run',
    { series: LEAK, seconds: 60 },
    ['too short, folded | api: memory grows by 120 MiB a minute; 60 s is too short to tell growth from a warm-up'],
  ],
  [
    'a rising load',
    { series: LEAK, requests: { 'GET /a': (second) => second } },
    ['too short, folded | api: memory grows by 120 MiB a minute; the load is rising too'],
  ],
  [
    'stored data near their limit',
    { series: { ...LEAK, k6_data_sent_total: () => MIB }, ...WRITES },
    [expect.stringMatching(/^stored \|/)],
  ],
  [
    'a leak that has run into its limit',
    { series: { [of('open_fds')]: (second) => Math.min(1024, 24 + 10 * second), [of('max_fds')]: () => 1024 } },
    ['growth | api: open descriptors grow by 600 a minute, 1 a request; it has reached its limit of 1,024'],
  ],
  ['jobs that are done', { series: { 'queue_completed{job="db"}': (second) => second } }, []],
  ['a few megabytes', { series: { [of('memory_bytes')]: (second) => (100 + second / 100) * MIB } }, []],
  [
    'stored data',
    { series: { ...LEAK, [of('memory_limit_bytes')]: () => 2 ** 34, k6_data_sent_total: () => MIB }, ...WRITES },
    [
      expect.stringMatching(
        /^stored, folded \| api: memory .*, which matches the amount of data that the load stores; it will reach its limit/,
      ),
    ],
  ],
  [
    'a leak under small writes',
    { series: { ...LEAK, k6_data_sent_total: () => 2000 }, ...WRITES },
    [expect.stringMatching(/^growth/)],
  ],
  [
    'connections, which are descriptors too',
    {
      series: {
        [of('connections')]: (second) => second,
        [of('open_fds')]: (second) => 20 + second,
        [of('max_fds')]: () => 1040,
        'gameday_link_connections{member="api",peer="db"}': (second) => second,
      },
    },
    [
      'growth | api: connections with db grow by 60 a minute, 0.1 a request; it will reach its limit of 1,040 descriptors in 13 min',
    ],
  ],
  [
    "the connections of k6's users",
    { series: { [of('connections')]: (second) => second, k6_vus_max: () => 500 } },
    [expect.stringMatching(/^too short/)],
  ],
  [
    'threads, while the users are all connected',
    { series: { [of('connections')]: () => 500, [of('threads', 'db')]: (second) => second, k6_vus_max: () => 500 } },
    [expect.stringMatching(/^growth \| db: threads/)],
  ],
  [
    'replicas',
    { series: { [of('threads', 'db:0')]: (second) => second, [of('threads', 'db:1')]: (second) => 2 * second } },
    ['growth | db:1: threads grow by 120 a minute (also in 1 other replica), 0.3 a request'],
  ],
  [
    "replicas that share the machine's memory",
    { series: leakingReplicas((second) => (4096 - 2 * second) * MIB) },
    [
      expect.stringMatching(
        /410 KiB a request; together with other members, it will use up the machine's memory in 1[23] min$/,
      ),
    ],
  ],
  [
    'replicas with limits of their own',
    { series: leakingReplicas(() => 4096 * MIB) },
    [expect.stringMatching(/410 KiB a request; it will reach its limit of 4 GiB in 30 min$/)],
  ],
  [
    'a leak beside another program that takes memory',
    { series: { ...LEAK, [of('memory_limit_bytes')]: (second) => (4096 - 2 * second) * MIB } },
    [expect.stringMatching(/it will reach its limit of 3.5\d* GiB in 26 min$/)],
  ],
  [
    'series, a queue and latency',
    {
      series: {
        'scrape_samples_scraped{job="api"}': (second) => 100 + 10 * second,
        'jobs_pending{job="db"}': (second) => second,
      },
      latency: (second) => second / 1000,
    },
    [
      'growth | api: series grow by 600 a minute, 1 a request',
      'growth | db: jobs_pending grows by 60 a minute, 0.1 a request',
      'growth | GET /items: latency grows by 60 ms a minute',
    ],
  ],
  [
    "the member's own figure, where Gameday cannot see it",
    { series: { 'process_open_fds{job="api"}': (second) => 20 + second } },
    ['growth | api: open descriptors grow by 60 a minute, 0.1 a request'],
  ],
  [
    'a member that was restarted',
    {
      series: { [of('open_fds')]: (second) => second % 180 },
      states: { api: [{ second: 179, state: 'stopped' }, { second: 180 }] },
    },
    ['growth | api: open descriptors grow by 60 a minute, 0.1 a request'],
  ],
])('%s', async (_, run, lines) => {
  expect(await growthOf(run)).toEqual(lines);
});

test('the outlook has a resource once it was seen for long enough', async () => {
  const series = { ...LEAK, [of('open_fds')]: () => 20, [of('max_fds')]: () => 1024 };
  const after = (seconds: number) =>
    withInventedRun({ ...SOAK, series }, async (sources) => outlookOf(await readWatched(sources, at(0), at(seconds))));
  const level = { member: 'api', resource: 'descriptors', perSecond: 0, secondsToLimit: Number.POSITIVE_INFINITY };
  expect(await after(20)).toEqual([]);
  expect(await after(60)).toEqual([level]);
  expect(await after(120)).toEqual([
    { member: 'api', resource: 'memory', perSecond: 2 * MIB, secondsToLimit: 360 },
    level,
  ]);
});
