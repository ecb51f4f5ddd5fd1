import { describe, expect, test } from '@jest/globals';
import type { Criterion } from '../model/scenario.ts';
import type { Interval } from '../model/verdict.ts';
import { judgeAlert } from './evaluate.ts';
import type { RuleData } from './inputs.ts';
import { during, QUIET, RULE, RUN, s } from './testing/judgement.ts';

describe('several rules of one name are one alert', () => {
  const one = (severity: string, firing: Interval[], data: Partial<RuleData> = {}) => ({
    rule: { ...RULE, labels: { severity } },
    data: { ...QUIET, life: { pending: [], firing }, ...data },
    run: RUN,
  });
  const unseen = { rule: RULE, data: { because: 'it reads `x @ 1`' }, run: RUN };
  const missing = { missing: ['x'] };

  test.each<[string, Omit<Criterion, 'alert'>, Parameters<typeof judgeAlert>[1], string, string]>([
    [
      'all are silent',
      { expect: 'silent' },
      [one('warning', []), one('critical', [])],
      'pass',
      'severity="warning": silent',
    ],
    [
      'one fires',
      { expect: 'silent' },
      [one('warning', []), one('critical', [during(50, 55)])],
      'fail',
      'severity="critical": fired',
    ],
    [
      'one has no data',
      { expect: 'silent' },
      [one('warning', []), one('critical', [], missing)],
      'inconclusive',
      'no series matched',
    ],
    ['one cannot be judged', { expect: 'silent' }, [one('warning', []), unseen], 'inconclusive', 'it reads `x @ 1`'],
    [
      'one fires, whatever the other does',
      { expect: 'silent' },
      [unseen, one('warning', [during(50, 55)])],
      'fail',
      'fired',
    ],
    [
      'one has to fire',
      { expect: 'firing', during: 'kill' },
      [one('warning', []), one('critical', [during(22, 30)])],
      'pass',
      'fired 2 s',
    ],
    [
      'none fires',
      { expect: 'firing', during: 'kill' },
      [one('warning', []), one('critical', [])],
      'fail',
      'stayed silent',
    ],
    [
      'none fires, one has no data',
      { expect: 'firing' },
      [one('a', []), one('b', [], missing)],
      'inconclusive',
      'no series matched',
    ],
    [
      'the other fires at another time',
      { expect: 'firing', during: 'kill' },
      [one('warning', [during(50, 55)]), one('critical', [during(22, 30)])],
      'fail',
      'severity="warning": must fire only during',
    ],
  ])('%s', (_, criterion, rules, result, reason) => {
    expect(judgeAlert({ alert: 'A', ...criterion }, rules)).toMatchObject({
      result,
      reason: expect.stringContaining(reason),
    });
  });

  test('what they did is told in order', () => {
    const rules = [one('warning', [during(50, 55)]), one('critical', [during(22, 30)])];
    const { firing, labels } = judgeAlert({ alert: 'A', expect: 'silent' }, rules);
    expect(firing.map(({ from }) => from)).toEqual([s(22), s(50)]);
    expect(labels).toEqual({ severity: 'warning' });
  });
});

test('an alert has fired for as long as the reason says: what is beyond the window does not count', () => {
  const life = { pending: [], firing: [during(-4, 2), during(68, 71)] };
  const rules = [{ rule: RULE, data: { ...QUIET, life }, run: RUN }];
  const { firing, reason } = judgeAlert({ alert: 'A', expect: 'silent' }, rules);
  expect(firing.map(({ from, to }) => [from, to])).toEqual([
    [0, s(2)],
    [s(68), s(70)],
  ]);
  expect(reason).toContain('fired for 2 s');
});
