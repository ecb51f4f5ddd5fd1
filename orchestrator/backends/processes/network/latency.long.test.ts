// @needs quiet-machine

/** A busy machine only adds to a delay, so the tests have lower limits, and upper ones only for the quickest packets. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, expect, test } from '@jest/globals';
import { LINK_FILTER, obtainOwnProgram } from '../../../../tools/programs/obtain.ts';
import { inOwn } from '../../../programs/namespaces/own.ts';
import { describeWithNamespaces } from '../../../testing/namespaces.ts';
import type { Measurement, Trial } from './testing/delay_program.ts';

const PROGRAM = join(import.meta.dirname, 'testing/delay_program.ts');

const slow = (delayMs: number, more = {}) =>
  ({ kind: 'latency', target: 0, parameters: { delayMs, ...more } }) as const;
const cut = (target: number) => ({ kind: 'partition', target }) as const;
const five = (...links: (readonly [number, number])[]) => ({ links, count: 5, everyMs: 5 });

const TRIALS = {
  both: { faults: [slow(300)], datagrams: five([0, 1], [1, 0], [1, 2]) },
  out: { faults: [slow(300, { direction: 'out' })], datagrams: five([0, 1], [1, 0]) },
  twice: { faults: [slow(200), slow(100)], datagrams: five([0, 1]) },
  fragments: { faults: [slow(300)], datagrams: five([0, 1]), datagramBytes: 20_000 },
  tcp: { faults: [slow(50)], echoes: [1, 1, 8_000_000] },
  busy: { faults: [slow(200, { jitterMs: 100 })], datagrams: { links: [[0, 1]], count: 8000, everyMs: 1 } },
  held: { faults: [slow(600_000)], datagrams: five([0, 1]), waitMs: 500 },
  beside: { faults: [slow(300), cut(1)], datagrams: five([0, 1], [0, 2]), waitMs: 1000 },
  hidden: { faults: [cut(0), slow(300)], datagrams: five([0, 1]), waitMs: 500 },
  silence: { faults: [slow(300)] },
  healed: { faults: [], datagrams: five([0, 1]) },
  removed: { faults: [slow(300)], isDeviceRemoved: true },
} satisfies Record<string, Trial>;

describeWithNamespaces('latency between three members in namespaces', () => {
  let seen: Record<keyof typeof TRIALS, Measurement>;
  /** The least time on each link, rounded down to 100 ms. */
  const least = (name: keyof typeof TRIALS) =>
    Object.values(seen[name].oneWayMs).map((times) => 100 * Math.floor(Math.min(...times) / 100));

  beforeAll(async () => {
    const filter = join((await obtainOwnProgram(LINK_FILTER, undefined, {})).folder, LINK_FILTER.name);
    const { words, environment } = inOwn(['network'], [process.execPath, PROGRAM, filter, JSON.stringify(TRIALS)]);
    seen = JSON.parse((await promisify(execFile)(words[0]!, words.slice(1), { env: environment })).stdout);
  }, 300_000);

  test("delays the target's datagrams, counts them, and leaves the others and the clients alone", () => {
    expect(least('both')).toEqual([300, 300, 0]);
    expect(seen.both.findings).toEqual([{ effect: '10 packets were delayed' }]);
    expect(seen.held.clientMs).toBeLessThan(600_000);
    expect(least('healed')).toEqual([0]);
  });

  test('has a direction, adds up, and passes on datagrams that need several packets', () => {
    expect(least('out')).toEqual([300, 0]);
    expect(least('twice')).toEqual([300]);
    expect(least('fragments')).toEqual([300]);
  });

  test('doubles for a round trip on a connection that was open, and damages no byte', () => {
    expect(seen.tcp.roundTripMs).toHaveLength(3);
    expect(Math.min(...seen.tcp.roundTripMs)).toBeGreaterThanOrEqual(100);
  });

  test('on a busy link, the jitter spreads to both sides of the delay, and the order is kept', () => {
    const times = seen.busy.oneWayMs['0>1']!.toSorted((one, other) => one - other);
    const quantile = (share: number) => times[Math.floor(share * times.length)]!;
    expect([times.length, seen.busy.isInOrder]).toEqual([8000, true]);
    expect(quantile(0)).toBeGreaterThanOrEqual(100);
    // 120 and 280 are expected. A draw for each packet gives more than 260 for both.
    expect(quantile(0.1)).toBeLessThan(200);
    expect(quantile(0.9)).toBeGreaterThan(200);
  });

  test('a heal sends on what was held back', () => {
    expect(seen.held.oneWayMs['0>1']).toHaveLength(5);
    expect(least('held')[0]).toBeGreaterThanOrEqual(500);
  });

  test('a partition drops its packets all the same, and they do not count for the latency', () => {
    expect(least('beside')).toEqual([Number.POSITIVE_INFINITY, 300]);
    expect(seen.beside.findings).toEqual([{ effect: '5 packets were delayed' }, { effect: '5 packets were dropped' }]);
    expect(seen.hidden.findings[1]).toEqual({ noEffect: expect.stringContaining('that no other fault has cut') });
  });

  test('has no effect if no packet meets it, and fails if its filter has', () => {
    expect(seen.silence.findings).toEqual([{ noEffect: expect.stringContaining('it affected no packets') }]);
    expect(seen.removed.findings).toEqual([{ error: expect.stringContaining('the filter of 10.77.0.10 failed') }]);
  });
});
