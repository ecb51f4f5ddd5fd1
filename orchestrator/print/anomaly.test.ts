import { expect, test } from '@jest/globals';
import type { TitledAnomaly } from '../../checkers/index.ts';
import { checkListAppend } from '../../checkers/transactions/check.ts';
import { transaction as t } from '../../checkers/transactions/testing/notation.ts';
import { SHAPES } from '../../checkers/transactions/testing/shapes.ts';
import type { Transaction } from '../../checkers/types/transactions.ts';
import { describeExample } from './anomaly.ts';
import { renderAnomaly } from './page/anomaly.ts';

function anomalyOf(history: Transaction[]): TitledAnomaly {
  const { type, example } = checkListAppend(history, 'strict-serializable').anomalies[0]!;
  return { title: type, ...example };
}

test('the text has the transactions of a cycle, and why each comes before the next', () => {
  expect(describeExample(anomalyOf([t('x+1'), t('x=', { start: 20, end: 21 })])).split('\n')).toEqual([
    'G-single-realtime:',
    '    T0: append 1 to x',
    '    T1: read x: []',
    '  T0 comes before T1: it ended before T1 began.',
    '  T1 comes before T0: T1 read list x as [], without the 1 that T0 appended.',
    '  So T0 comes before itself.',
  ]);
});

test.each([
  [2, 2],
  [100, 13],
])('a cycle of %i transactions is drawn with %i cards and arrows', (length, drawn) => {
  const { text } = renderAnomaly(anomalyOf(SHAPES['one cycle through all'](length)));
  expect([text.match(/class="card"/g)!.length, text.match(/class="arrow"/g)!.length]).toEqual([drawn, drawn]);
});

test('what a database answered stays text, and an anomaly without a cycle has no drawing', () => {
  const { text } = renderAnomaly(anomalyOf([t('x+1'), t('x=<i>')]));
  expect(text).toContain('nobody appended &lt;i&gt;');
  expect(text).not.toContain('<svg');
});
