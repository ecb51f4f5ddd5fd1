import { expect, test } from '@jest/globals';
import { parseRules } from '../../inputs/rules/rule_set.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Criterion } from '../../model/scenario.ts';
import { conclude, during, RULE, s } from '../../verdict/testing/judgement.ts';
import { expectationOf, timingOf } from './expectation.ts';
import { runningRecord } from './testing/invented.ts';

/** The run of `judgement.ts`: its fault is in force from 20 s until the recovery at 30 s. */
function recordWith(criteria: readonly Criterion[], more: Partial<RunRecord> = {}): RunRecord {
  const record = runningRecord(0, { name: 'kill', injectedAt: s(20), healedAt: s(27), recoveredAt: s(30) });
  const notJudged = [{ alert: 'B', reason: 'it depends on the machine' }];
  return { ...record, ...more, scenario: { ...record.scenario, criteria, notJudged } };
}

/** The rule of `judgement.ts`, as a file. */
function timing(stays: boolean) {
  const rule = { alert: 'A', expr: 'rate(x[5s]) > 1', for: '3s', annotations: stays ? { stays: 'it does' } : {} };
  const text = JSON.stringify({ groups: [{ name: 'a', rules: [rule] }] });
  return timingOf('A', parseRules([{ name: 'alerts/a.yml', text }], 1000));
}

const CRITERIA: Omit<Criterion, 'alert'>[] = [
  { expect: 'silent' },
  { expect: 'silent', outside: 'faults' },
  { expect: 'silent', outside: 'kill' },
  { expect: 'silent', outside: 'another' },
  { expect: 'silent', during: 'kill' },
  { expect: 'firing' },
  { expect: 'firing', during: 'kill' },
];

test.each(CRITERIA)('%j forbids a firing at exactly the times at which the judge fails it', (criterion) => {
  for (const stays of [false, true]) {
    for (const pauses of [undefined, [{ from: s(48), killedAt: s(50), to: s(55) }]]) {
      const record = recordWith([{ alert: 'A', ...criterion }], { pauses });
      const rule = { annotations: stays ? { stays: 'it does' } : RULE.annotations };
      const alert = timing(stays);
      const seconds = Array.from({ length: 69 }, (_, second) => second);
      // An alert that must fire during the fault also does so, so that only the other firing can fail it.
      const wanted = criterion.expect === 'firing' ? [during(25, 26)] : [];
      const failed = seconds.filter(
        (at) =>
          conclude(criterion, { firing: [during(at, at + 1), ...wanted], rule, run: { pauses } }).result === 'fail',
      );
      expect(seconds.filter((at) => expectationOf(record, 'A', alert, s(at)).kind === 'forbidden')).toEqual(failed);
    }
  }
});

test('a fault that is not healed yet excuses, and one that never recovers does so only up to the objective', () => {
  const criteria: Criterion[] = [{ alert: 'A', expect: 'silent', outside: 'faults' }];
  const kindAt = (at: number, healedAt?: number) => {
    const { faults } = runningRecord(0, { injectedAt: s(20), healedAt });
    return expectationOf(recordWith(criteria, { faults }), 'A', timing(false), s(at)).kind;
  };
  expect([kindAt(500), kindAt(49, s(30)), kindAt(50, s(30))]).toEqual(['allowed', 'allowed', 'forbidden']);
});

test('says why', () => {
  const record = recordWith([{ alert: 'A', expect: 'firing', during: 'kill' }]);
  const at = (alert: string, second: number) => Object.values(expectationOf(record, alert, timing(false), s(second)));
  expect([at('A', 25), at('A', 5), at('B', 5), at('C', 5)]).toEqual([
    ['expected', 'it must fire during kill'],
    ['forbidden', 'it may fire only during kill'],
    ['not judged', 'it depends on the machine'],
    ['not judged', 'it has no criterion'],
  ]);
});

test('an alert that `stretch: auto` replaces is not forbidden when it fires as it is written', () => {
  const kindOf = (expr: string) => {
    const text = JSON.stringify({ groups: [{ name: 'a', rules: [{ alert: 'A', expr }] }] });
    const alert = timingOf('A', parseRules([{ name: 'alerts/a.yml', text }], 1000));
    return expectationOf(recordWith([{ alert: 'A', expect: 'silent', stretch: 'auto' }]), 'A', alert, s(1)).kind;
  };
  expect(['increase(x[1d]) < 1000', 'time() - started < 86400', 'x > 1'].map(kindOf)).toEqual([
    'not judged',
    'not judged',
    'forbidden',
  ]);
});

test('a fault that is never healed allows later firings only for the node that it lost', () => {
  const faults = [
    { name: 'kill', kind: 'kill', target: 'any', isPermanent: true, lost: [1], injectedAt: s(20), recoveredAt: s(22) },
  ] as const;
  const record = recordWith([{ alert: 'A', expect: 'silent', outside: 'faults' }], { faults });
  const kindAt = (node: string) => expectationOf(record, 'A', timing(false), s(600), { node }).kind;
  expect([kindAt('1'), kindAt('0')]).toEqual(['allowed', 'forbidden']);
});
