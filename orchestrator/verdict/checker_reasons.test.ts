import { describe, expect, test } from '@jest/globals';
import { occurrencesOf } from '../../checkers/history/occurrences.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { withCheckerReasons } from './checker_reasons.ts';

const criterion = (alert: string, result: CriterionResult['result'], expr: string) =>
  ({ alert, result, expr, reason: 'no series', firing: [] }) as unknown as CriterionResult;
const waiting = 'x or on () 0 * gameday_checker_pending{checker="linearizability"}';

test('an inconclusive criterion says why its checker has no result, and no other criterion does', () => {
  const record = { checkers: { problems: { linearizability: 'the clock stepped' } } } as unknown as RunRecord;
  const criteria = [
    criterion('NotLinearizable', 'inconclusive', waiting),
    criterion('NotLinearizable', 'fail', waiting),
    criterion('KvNoLeader', 'inconclusive', 'raft_has_leader'),
  ];
  expect(withCheckerReasons(record, criteria).map(({ reason }) => reason)).toEqual([
    'the linearizability checker has no result: the clock stepped (no series)',
    'no series',
    'no series',
  ]);
});

test('a run without checkers is left as it is', () => {
  const criteria = [criterion('NotLinearizable', 'inconclusive', waiting)];
  expect(withCheckerReasons({} as RunRecord, criteria)).toEqual(criteria);
});

const raisedBy = (checker: string, result: CriterionResult['result'], reason: string) =>
  ({
    alert: 'A',
    result,
    reason,
    expr: `gameday_checker_pending{checker="${checker}"}`,
    firing: [{ from: 40_000, to: 43_000, labels: {}, peak: 1 }],
    window: { from: 0, to: 45_000 },
    faultsActive: [],
  }) as unknown as CriterionResult;

const run = (checkers: object) =>
  ({
    phases: [{ name: 'loading', from: 0, to: 40_000 }],
    faults: [{ name: 'kill', injectedAt: 10_000, healedAt: 12_000, recoveredAt: 14_000 }],
    scenario: { objectives: { recovery: { unit: 'seconds', value: 10 } } },
    checkers: { problems: {}, ...checkers },
  }) as unknown as RunRecord;

const operation = (start: number, kind = 'update') => ({ process: 1, operation: kind, start, end: start + 5, node: 1 });
const every = (stepMs: number, from: number, to: number) =>
  Array.from({ length: (to - from) / stepMs + 1 }, (_, place) => operation(from + place * stepMs));

/** The criterion of a run that lost these writes, of which the result describes the first 20. */
function lostCriterion(writes: ReturnType<typeof every>, change: object = {}, reason = 'fired for 3 s') {
  const lost = writes.slice(0, 20).map((write) => ({ operation: write }));
  const durability = { lostWrites: writes.length, lost, occurrences: occurrencesOf(writes) };
  return withCheckerReasons({ ...run({ durability }), ...change }, [raisedBy('durability', 'fail', reason)])[0]!;
}

const kills = (...names: string[]) => ({
  faults: names.map((name, place) => {
    const injectedAt = 10_000 * (place + 1);
    return { name, injectedAt, healedAt: injectedAt + 2000, recoveredAt: injectedAt + 4000 };
  }),
});

test("a queue's loss is dated by all missing messages, and an older record says how many it dates", () => {
  const backlog = every(200, 3900, 9900);
  const lost = { count: 5, occurrences: occurrencesOf(backlog.slice(-5)) };
  const reasonOf = (missing?: object) =>
    withCheckerReasons(run({ message_delivery: { acknowledged: 90, excused: 26, lost, missing } }), [
      raisedBy('message_delivery', 'fail', 'fired for 3 s'),
    ])[0]!.reason;
  expect(reasonOf({ count: 31, occurrences: occurrencesOf(backlog) })).toBe(
    '31 of 90 acknowledged messages are missing, acknowledged in the 6.1 s before the fault "kill"; at least 5 of them are lost, and takes with an unknown outcome may have removed 26',
  );
  expect(reasonOf()).toContain('are missing, 5 of them acknowledged in the 900 ms before');
});

describe('lost writes', () => {
  test('are dated by all of them, not by those that are described', () => {
    expect(lostCriterion(every(10, 7900, 9990))).toMatchObject({
      reason: 'at least 210 writes acknowledged in the 2.1 s before the fault "kill" are lost',
      provenBy: { from: 7900, to: 9995, nodes: [1] },
      faultsActive: [],
    });
  });

  test.each([
    [
      'the node answered once more before the signal reached it',
      every(10, 9000, 10_020),
      {},
      'at least 103 writes acknowledged in the 1 s before the fault "kill" are lost',
    ],
    [
      'they end long before the fault',
      every(100, 2000, 5000),
      {},
      'at least 31 acknowledged writes are lost, acknowledged from +2 s to +5 s with no fault active',
    ],
    [
      'they go on through the fault',
      every(10, 1000, 30_000),
      {},
      'at least 2,901 acknowledged writes are lost, acknowledged from +1 s to +30 s, 2 s of it during the fault "kill"',
    ],
    [
      'a few are elsewhere',
      [...every(10, 9000, 9990), operation(30_000)],
      {},
      'at least 101 acknowledged writes are lost, 100 of them acknowledged in the 1 s before the fault "kill"',
    ],
    [
      'each injection of a fault loses some',
      [...every(100, 9500, 9900), ...every(100, 19_000, 19_900)],
      kills('kill', 'kill'),
      'at least 15 writes acknowledged in the 1 s before the fault "kill" are lost',
    ],
    [
      'two faults lose some',
      [...every(100, 9500, 9900), ...every(100, 19_000, 19_900)],
      kills('first', 'second'),
      'at least 15 acknowledged writes are lost, 5 acknowledged in the 500 ms before the fault "first" and 10 in the 1 s before the fault "second"',
    ],
    [
      'all are within the injections of a fault',
      [...every(100, 10_500, 11_900), ...every(100, 20_500, 21_900)],
      kills('cut', 'cut'),
      'at least 30 acknowledged writes are lost, acknowledged from +10.5 s to +21.9 s during the fault "cut"',
    ],
    [
      'one fault is active when the next one strikes',
      every(100, 11_000, 11_400),
      { faults: [...kills('freeze').faults, { name: 'kill', injectedAt: 11_500, healedAt: 13_000 }] },
      'at least 5 acknowledged writes are lost, acknowledged from +11 s to +11.4 s during the fault "freeze", right before the fault "kill"',
    ],
  ])('when %s', (_, writes, change, reason) => {
    expect(lostCriterion(writes, change).reason).toBe(reason);
  });

  test('of an older record are not dated by the first 20, and lose the date that was stored', () => {
    const durability = { lostWrites: 173, lost: every(1, 1, 20).map((write) => ({ operation: write })) };
    const stored = 'at least 173 acknowledged writes are lost, the first at +1 ms with no fault active';
    const [criterion] = withCheckerReasons(run({ durability }), [
      { ...raisedBy('durability', 'fail', stored), provenBy: { from: 1, to: 25, nodes: [1] } },
    ]);
    expect(criterion!.reason).toBe('at least 173 acknowledged writes are lost');
    expect(criterion).not.toHaveProperty('provenBy');
  });

  test('of a counter have no time, and may be amounts that were counted twice', () => {
    const durability = { lostWrites: 1, lost: [{ operation: operation(39_000, 'add') }] };
    const [criterion] = withCheckerReasons(run({ durability }), [raisedBy('durability', 'fail', 'fired for 3 s')]);
    expect(criterion!.reason).toBe('1 counter ends with a value other than the sum of the acknowledged operations');
    expect(criterion).not.toHaveProperty('provenBy');
  });
});

test('entries that are not linearizable are dated by what clients saw, or else by their last write', () => {
  const reasonOf = (result: object) =>
    withCheckerReasons(run({ linearizability: { violatingKeys: 40, violations: [], ...result } }), [
      raisedBy('linearizability', 'fail', 'fired for 3 s (+40 s to +43 s)'),
    ])[0]!.reason;
  expect(reasonOf({ occurrences: occurrencesOf(every(100, 12_100, 13_000)) })).toBe(
    '40 entries are not linearizable, 10 of them seen by clients from +12.1 s to +13 s while the system recovered from the fault "kill"',
  );
  expect(reasonOf({ occurrences: occurrencesOf(every(10, 9600, 9990)), isSeenOnlyAfterLoad: true })).toBe(
    '40 entries are not linearizable, last written in the 400 ms before the fault "kill"',
  );
});

test('what the criterion expected stays in its reason', () => {
  const record = run({ reads: { impossibleReads: 1, impossible: [{ operation: operation(11_000, 'read') }] } });
  const [elsewhere, late] = withCheckerReasons(record, [
    raisedBy('reads', 'fail', 'must fire only during the fault "kill", but fired for 3 s'),
    raisedBy('reads', 'fail', 'fired 30 s after +10 s, later than the 9 s allowed'),
  ]);
  expect(elsewhere!.reason).toBe(
    'must fire only during the fault "kill", but 1 read was impossible, made at +11 s during the fault "kill"',
  );
  expect(late!.reason).toBe('fired 30 s after +10 s, later than the 9 s allowed');
});

test('states are compared after the load, and nothing says since when they differ', () => {
  const record = run({ states: { result: 'different', reason: 'node 2 differs from the majority at index 7' } });
  const [criterion] = withCheckerReasons(record, [raisedBy('states', 'fail', 'fired for 3 s')]);
  expect(criterion).toMatchObject({
    reason: 'after the load, node 2 differs from the majority at index 7',
    faultsActive: [],
  });
  expect(criterion).not.toHaveProperty('provenBy');
});
