import { expect, test } from '@jest/globals';
import type { Model } from '../../api/checkers.ts';
import { operation } from '../algorithms/testing/operation.ts';
import type { HistoryChecker } from '../checker.ts';
import { FINAL_READER, finalEntries } from '../history/final_reads.ts';
import { historyOf } from '../history/history.ts';
import type { Operation, Step } from '../types/findings.ts';
import { HISTORY_CHECKERS } from './list.ts';

const clients = (...lines: string[]) => lines.map(operation);
const final = (value: string, node = 0) => ({ ...operation(`read ${value} 90-91`), process: FINAL_READER, node });
const transaction = (at: number, step: Step, process = 0) => ({
  ...operation(`transaction ${at}-${at}`),
  key: null,
  steps: [step],
  process,
});

test.each<[keyof typeof HISTORY_CHECKERS, Model, Operation[], string[], number | undefined]>([
  [
    'linearizability',
    'register',
    clients('create a 1-2', 'update b 3-4', 'read a 7-8'),
    ['non-linearizable operation 7'],
    7,
  ],
  [
    'durability',
    'register',
    [...clients('create a 1-2', 'update b 3-4'), final('b'), final('a', 1)],
    ['lost write 3'],
    3,
  ],
  ['durability', 'counter', [...clients('add 2 1-2', 'read 2 3-4', 'read 0 7-8'), final('0')], [], 7],
  ['durability', 'counter', [...clients('add 2 1-2', 'read 2 3-4'), final('0')], [], undefined],
  ['reads', 'counter', [...clients('add 2 1-2', 'read 0 7-8'), final('0')], ['impossible read 7'], 7],
  ['reads', 'set', [...clients('create a 3-4'), final('x')], ['altered write 3'], 3],
  ['message_integrity', 'queue', clients('append a 1-2', 'take x 7-8'), ['message that was never sent 7'], 7],
  [
    'log_agreement',
    'log',
    [
      ...clients('append a 1-2', 'append b 7-8'),
      final('a'),
      final('b'),
      final('absent'),
      final('a', 1),
      final('absent', 1),
    ],
    ['message on which logs differ 7'],
    7,
  ],
  [
    'transactions',
    'list-append',
    [transaction(3, ['append', 'k', 'a']), transaction(90, ['read', 'k', ['a', 'a']], FINAL_READER)],
    ['anomaly duplicate-elements 3'],
    3,
  ],
])('%s of a %s marks and dates only what the history shows (%#)', async (name, model, operations, marks, from) => {
  const checker: HistoryChecker = HISTORY_CHECKERS[name];
  const history = historyOf(operations);
  const marked: string[] = [];
  const result = await checker.check({
    model,
    history,
    claims: { isolation: 'serializable' },
    finalStates: finalEntries(history),
    mark: (what, { start }, reason) => marked.push(reason() && `${what} ${start}`),
  });
  expect(marked).toEqual(marks);
  expect(checker.finding(result)!.dated?.occurrences.from).toBe(from);
});
