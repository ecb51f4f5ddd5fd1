import { expect, test } from '@jest/globals';
import { conditionsOf } from './conditions.ts';
import { readExpression } from './expression.ts';

const split = (expr: string) =>
  conditionsOf(readExpression(expr)).map(({ joined, value, comparison }) =>
    [joined, value, comparison?.operator, comparison?.limit].filter((part) => part !== undefined),
  );

test.each([
  ['rate(errors[1m]) > 0.5', [['rate(errors[1m])', '>', '0.5']]],
  ['lag >= on () group_left () (limit / 2)', [['lag', '>=', '(limit / 2)']]],
  ['0.9 > availability', [['availability', '<', '0.9']]],
  ['(a or 0 * (b == 1)) > 0', [['(a or 0 * (b == 1))', '>', '0']]],
  ['absent(up)', [['absent(up)']]],
  ['a > bool 1', [['a > bool 1']]],
  ['not ( promql', [['not ( promql']]],
  [
    '(a <= 0 and on (job) b > 10) unless c',
    [
      ['a', '<=', '0'],
      ['and', 'b', '>', '10'],
      ['unless', 'c'],
    ],
  ],
])('%s', (expr, conditions) => expect(split(expr)).toEqual(conditions));
