import { expect, test } from '@jest/globals';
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

const read = (process: number, start: number) => ({ process, start, end: start + 5, node: 1 });

test('what is not linearizable is dated by what a client did, not by the final reader', () => {
  const violations = [{ window: [read(1, 2000), read(2, 13_000), read(-1, 41_000)], impossible: 2 }];
  const record = run({ linearizability: { violatingKeys: 1, violations } });
  const [criterion] = withCheckerReasons(record, [
    raisedBy('linearizability', 'fail', 'fired for 3 s (+40 s to +43 s)'),
  ]);
  expect(criterion).toMatchObject({
    reason: '1 entry is not linearizable, the first at +13 s while the system recovered from kill',
    provenBy: { from: 13_000, to: 13_005, nodes: [1] },
  });
});

test('what the criterion expected stays in its reason', () => {
  const record = run({ reads: { impossibleReads: 2, impossible: [{ operation: read(1, 9999) }] } });
  const [elsewhere, late] = withCheckerReasons(record, [
    raisedBy('reads', 'fail', 'must fire only during the fault "kill", but fired for 3 s'),
    raisedBy('reads', 'fail', 'fired 30 s after +10 s, later than the 9 s allowed'),
  ]);
  expect(elsewhere!.reason).toBe(
    'must fire only during the fault "kill", but 2 reads were impossible, the first at +10 s, right before kill',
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
