import { expect, test } from '@jest/globals';
import { RequestTally } from '../model/requests/tally.ts';
import { compareRuns } from './comparison.ts';
import { answerOf } from './comparison_answer.ts';
import type { HistoryEntry } from './history/entry.ts';
import { withRange } from './history/noise.ts';
import { entryAt, served } from './testing/entries.ts';

type Changes = Partial<HistoryEntry>;
const answer = (a: Changes, b: Changes = {}) =>
  answerOf(compareRuns({ entry: entryAt(1, a) }, { entry: entryAt(0, b) }));
const route = (name: string, p50: number, count = 1000) => ({ name, ...served(p50, { count }) });
const member = (cores: number, mebibytes: number) => ({
  members: [{ name: 'api', cores, memoryBytes: mebibytes * 2 ** 20 }],
});
const NOISE = 'No figure differs by more than the noise of two runs.';

test.each<[string, Changes, Changes]>([
  [
    'A is 22 times slower: the median of GET /items went from 14 ms to 305 ms.',
    { served: served(0.305), routes: [route('GET /items', 0.31)] },
    { served: served(0.014), routes: [route('GET /items', 0.0145)] },
  ],
  [
    'A is 30 % slower on GET /b: the median went from 20 ms to 26 ms.',
    { routes: [route('GET /a', 0.02), route('GET /b', 0.026)] },
    { routes: [route('GET /a', 0.02), route('GET /b', 0.02)] },
  ],
  ['A is 2 times faster: the median went from 20 ms to 10 ms.', { served: served(0.01) }, {}],
  [
    'A failed, and B passed. A has more errors: their share went from 0 % to 5 %.',
    { outcome: 'fail', served: served(0.04, { failed: 50 }) },
    {},
  ],
  [
    'A passed, and B failed. A has fewer errors: their share went from 50 % to 0 %.',
    {},
    { outcome: 'fail', served: served(0.001, { failed: 500 }) },
  ],
  ['A serves less: the throughput went from 100/s to 70/s.', { served: served(0.02, { perSecond: 70 }) }, {}],
  ['A uses more memory: api went from 100 MiB to 200 MiB.', member(0.1, 200), member(0.1, 100)],
  ['A uses more CPU: api went from 0.1 cores to 0.3 cores.', member(0.3, 100), member(0.1, 100)],
  ['There are no figures of the load to compare.', { served: undefined }, {}],
])('%s', (headline, a, b) => {
  expect(answer(a, b).headline).toBe(headline);
});

test.each<[string, Changes, Changes]>([
  ['15 % more latency', { served: served(0.023) }, {}],
  ['twice a latency of microseconds', { served: served(0.0008) }, { served: served(0.0004) }],
  ['2 ms more on a busy machine', { served: served(0.004), othersShare: 0.7 }, { served: served(0.002) }],
  [
    'a wandering median on a busy machine',
    { served: served(0.02, { p50: [0.04, 0.025, 0.05] }), othersShare: 0.7 },
    {},
  ],
  ['a median whose range reaches the other', { served: served(0.02, { p50: [0.04, 0.019, 0.05] }) }, {}],
  ['a route with five requests', { routes: [route('GET /', 0.2, 5)] }, { routes: [route('GET /', 0.02, 5)] }],
  ['three errors against none', { served: served(0.02, { failed: 3 }) }, {}],
  ['a few more MiB, and a hundredth of a core', member(0.02, 30), member(0.01, 20)],
])('%s is noise', (_, a, b) => {
  expect(answer(a, b).headline).toBe(NOISE);
});

test('the range of a percentile covers how it wanders, but not a single bad period', () => {
  const highOf = (...medians: number[]) => {
    const periods = medians.map((seconds) => new RequestTally().addDuration(seconds, 100));
    const tally = new RequestTally();
    for (const period of periods) tally.add(period);
    return withRange(0.01, 0.5, { tally, periods }, 60)[2];
  };
  expect(highOf(0.01, 0.01, 0.01, 0.01, 0.01, 0.01, 0.01, 0.05)).toBeLessThan(0.011);
  expect(highOf(0.01, 0.01, 0.01, 0.01, 0.01, 0.01, 0.05, 0.05)).toBeGreaterThan(0.045);
});

test('a service that never came back is neither faster nor sooner back', () => {
  const recoveries = (service: number | 'never', nodes: number) =>
    [
      ['dies: service back after', service],
      ['dies: nodes ready after the heal', nodes],
    ] as const;
  const broken: Changes = {
    outcome: 'fail',
    served: served(0.001, { failed: 580 }),
    recoveries: recoveries('never', 0.2),
  };
  expect(answer(broken, { recoveries: recoveries(5, 4) }).story!.map(({ text }) => text)).toEqual([
    'A does not recover: "dies: service back after" went from 5 s to never.',
    'All is well.',
    'the same',
  ]);
});

test('a busy machine is told', () => {
  expect(answer({ othersShare: 0.7 }, { othersShare: 0.1 }).story!.at(-1)!.text).toContain('CPU: 70 % during A.');
});

test('the commit and the settings are told, and the seed is not', () => {
  expect(answer({}).story).toEqual([{ label: 'Settings', text: 'the same' }]);
  const at = (hash: string, isDirty: boolean, pool: string): Changes => ({
    commit: { hash: hash.repeat(40), isDirty },
    settings: [['Parameter pool', pool]],
  });
  expect(answer(at('b', true, '2'), at('a', false, '10')).story).toEqual([
    { label: 'Commit', text: 'aaaaaaaa → bbbbbbbb-dirty' },
    { label: 'Settings', text: 'Parameter pool: 10 → 2' },
  ]);
  expect(answer(at('a', true, '2'), at('a', true, '2')).story![0]!.text).toContain(
    'the uncommitted changes may differ',
  );
});
