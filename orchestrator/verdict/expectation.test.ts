import { expect, test } from '@jest/globals';
import { parseRules } from '../inputs/rules/rule_set.ts';
import type { RunRecord } from '../model/record.ts';
import type { Criterion } from '../model/scenario.ts';
import { judgeFiring } from './expectation.ts';
import { inputOf } from './testing/evidence.ts';
import { conclude, during, RULE, s } from './testing/judgement.ts';

/** The run of `judgement.ts`: its fault is in force from 20 s until the recovery at 30 s. */
function recordWith(criteria: readonly Criterion[], more: Partial<RunRecord> = {}): RunRecord {
  const { record } = inputOf({ faults: [{ name: 'kill', injectedAt: s(20), healedAt: s(27), recoveredAt: s(30) }] });
  const objectives = { recovery: { unit: 'seconds', value: 10 } } as const;
  const notJudged = [{ alert: 'B', reason: 'it depends on the machine' }];
  return { ...record, ...more, scenario: { ...record.scenario, criteria, notJudged, objectives } };
}

/** The rule of `judgement.ts`, as a file. */
function rulesWith(stays: boolean) {
  const rule = { alert: 'A', expr: 'rate(x[5s]) > 1', for: '3s', annotations: stays ? { stays: 'it does' } : {} };
  const text = JSON.stringify({ groups: [{ name: 'a', rules: [rule] }] });
  return parseRules([{ name: 'alerts/a.yml', text }], 1000);
}

const sample = (second: number, labels = {}, alert = 'A') => ({ alert, at: s(second), labels });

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
      const rules = rulesWith(stays);
      const seconds = Array.from({ length: 69 }, (_, second) => second);
      // An alert that must fire during the fault also does so, so that only the other firing can fail it.
      const wanted = criterion.expect === 'firing' ? [during(25, 26)] : [];
      const failed = seconds.filter(
        (at) =>
          conclude(criterion, { firing: [during(at, at + 1), ...wanted], rule, run: { pauses } }).result === 'fail',
      );
      expect(seconds.filter((at) => judgeFiring(record, rules, sample(at)).kind === 'forbidden')).toEqual(failed);
    }
  }
});

test('a fault that is not healed yet excuses, and one that never recovers does so only up to the objective', () => {
  const criteria: Criterion[] = [{ alert: 'A', expect: 'silent', outside: 'faults' }];
  const kindAt = (at: number, healedAt?: number) => {
    const faults = [{ name: 'kill', kind: 'kill', target: 'any', injectedAt: s(20), healedAt }] as const;
    return judgeFiring(recordWith(criteria, { faults }), rulesWith(false), sample(at)).kind;
  };
  expect([kindAt(500), kindAt(49, s(30)), kindAt(50, s(30))]).toEqual(['allowed', 'allowed', 'forbidden']);
});

test('says why', () => {
  const record = recordWith([{ alert: 'A', expect: 'firing', during: 'kill' }]);
  const at = (alert: string, second: number) =>
    Object.values(judgeFiring(record, rulesWith(false), sample(second, {}, alert)));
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
    const rules = parseRules([{ name: 'alerts/a.yml', text }], 1000);
    return judgeFiring(recordWith([{ alert: 'A', expect: 'silent', stretch: 'auto' }]), rules, sample(1)).kind;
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
  const kindAt = (node: string) => judgeFiring(record, rulesWith(false), sample(600, { node })).kind;
  expect([kindAt('1'), kindAt('0')]).toEqual(['allowed', 'forbidden']);
});

test.each<[Omit<Criterion, 'alert'>, number, string]>([
  [{ expect: 'silent' }, 25, 'forbidden: it must stay silent'],
  [{ expect: 'silent', outside: 'faults' }, 5, 'forbidden: it must stay silent outside faults'],
  [{ expect: 'silent', outside: 'faults' }, 25, 'allowed: it may fire during kill'],
  [{ expect: 'silent', during: 'kill' }, 25, 'forbidden: it must stay silent during kill'],
  [{ expect: 'silent', during: 'kill' }, 5, 'allowed: it may fire outside kill'],
  [{ expect: 'firing' }, 5, 'expected: it must fire in this run'],
])('%j at %d s is %s', (criterion, second, text) => {
  const { kind, because } = judgeFiring(recordWith([{ alert: 'A', ...criterion }]), rulesWith(false), sample(second));
  expect(`${kind}: ${because}`).toBe(text);
});

test.each([
  ['RecoveryTooSlow', 32, 38],
  ['Other', 32, 34],
  ['RecoveryTooSlow', 36, 39],
  ['RecoveryTooSlow', 50, 39],
])('%s, after an outage until %d s, is excused until %d s', (alert, outageEnd, until) => {
  const record = recordWith([{ alert, expect: 'silent', outside: 'faults' }]);
  const impact = { outages: [{ from: s(20), to: s(outageEnd) }], failed: 9, counted: 'requests' } as const;
  const text = JSON.stringify({ groups: [{ name: 'a', rules: [{ alert, expr: 'x > 1' }] }] });
  const rules = parseRules([{ name: 'alerts/a.yml', text }], 1000);
  const faults = [{ ...record.faults[0]!, impact }];
  const kindAt = (second: number) => judgeFiring({ ...record, faults }, rules, sample(second, {}, alert)).kind;
  expect([kindAt(until - 1), kindAt(until)]).toEqual(['allowed', 'forbidden']);
});

test('a forbidden firing has the excuse that the verdict will give it', () => {
  const record = recordWith([{ alert: 'A', expect: 'silent' }], {
    backend: 'processes',
    runtime: { cpus: 2 } as never,
  });
  const excuseWith = (cores: number) =>
    judgeFiring({ ...record, scenario: { ...record.scenario, cores } }, rulesWith(false), sample(5)).excuse;
  expect([excuseWith(2), excuseWith(4)]).toEqual([undefined, 'too few cores']);
});
