import { expect, test } from '@jest/globals';
import { append, compareAndSet, read, take, transaction } from './calls.ts';

test('a comparison that fails is refused, and keeps both values', () => {
  const { answered, unanswered } = compareAndSet('k', 'old', 'new');
  const line = { operation: 'compare_and_set', key: 'k', expected: 'old', value: 'new' };
  expect([answered(true), answered(false), unanswered]).toEqual(
    ['ok', 'refused', 'unknown'].map((outcome) => ({ ...line, outcome })),
  );
});

test('only a transaction that has committed shows what it read', () => {
  const { answered, unanswered, isRead } = transaction([
    { operation: 'append', key: 'k', value: '2' },
    { operation: 'read', key: 'k' },
  ]);
  const lines = [answered([null, ['1', '2']]), answered('aborted'), unanswered];
  expect(lines.map((line) => [line?.outcome, line?.steps?.[1]?.[2]])).toEqual([
    ['ok', ['1', '2']],
    ['refused', null],
    ['unknown', null],
  ]);
  expect([isRead, transaction([{ operation: 'read', key: 'k' }]).isRead]).toEqual([false, true]);
});

test('a take or an append without an answer is recorded, and a read is not', () => {
  expect(take('q').unanswered).toEqual({ operation: 'take', key: 'q', value: null, outcome: 'unknown' });
  expect(append('q', 'm').unanswered).toEqual({ operation: 'append', key: 'q', value: 'm', outcome: 'unknown' });
  expect(read('k').unanswered).toBeNull();
  expect([take('q').answered(null)?.outcome, take('q').answered('m')?.value]).toEqual(['absent', 'm']);
});
