import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import type { Operation } from '../types/findings.ts';
import { MESSAGE_MISTAKES } from '../types/messages.ts';
import { checkQueue, type QueueOptions } from './queue.ts';
import { append, precedes, randomOperations, take } from './testing/histories.ts';

const ab = [append('a', 0), append('b', 10)];
const check = (takes: readonly Operation[], options: Partial<QueueOptions> = {}) =>
  checkQueue([...ab, ...takes], { isDrained: true, ...options });
const mistakes = (takes: readonly Operation[], options: Partial<QueueOptions> = {}) => {
  const result = check(takes, options);
  return MESSAGE_MISTAKES.flatMap((mistake) => result[mistake].examples.map((text) => `${mistake}: ${text}`));
};
const B_FIRST = 'reordered: "a" was acknowledged before "b" was sent, but the queue "q" gave "b" first';

test.each([
  [[take('b', 20)], 'lost: "a" was acknowledged, but the queue "q" never delivered it'],
  [
    [take(null, 20)],
    'lost: "b" was acknowledged, but the queue "q" never delivered it; of its 2 missing messages, takes with an unknown outcome explain only 1',
  ],
  [[take('a', 20), take('b', 30), take('a', 40)], 'duplicated: the queue "q" gave "a" twice, but it was sent once'],
  [[take('a', 20), take('b', 30), take('x', 40)], 'neverSent: the queue "q" gave "x", which nobody sent to it'],
  [[take('a', 2), take('b', 5)], 'neverSent: the queue "q" gave "b" before it was sent'],
  [[take('b', 20), take('a', 30)], B_FIRST],
  [[take('b', 20), take('a', 20)], B_FIRST],
  [
    [take('b', 20), take(null, 30)],
    `${B_FIRST}; "a" is missing, so it is lost, or went late to a take with an unknown outcome`,
  ],
])('finds mistake %#', (takes, sentence) => expect(mistakes(takes)).toEqual([sentence]));

test('concurrent takes have no order', () => {
  expect(check([take('b', 20), take('a', 21)]).valid).toBe(true);
});

test('a take with an unknown outcome explains one message of its own queue', () => {
  expect(check([take(null, 5), take('b', 20)])).toMatchObject({ valid: true, acknowledged: 2, excused: 1 });
  expect(check([take(null, 5, { key: 'other' }), take('b', 20)]).lost.count).toBe(1);
});

test('under at-least-once a late message may be the second delivery after a take with an unknown outcome', () => {
  const late = [take('b', 20), take('a', 30)];
  expect(mistakes([take(null, 15), ...late], { delivery: 'at-least-once' })).toEqual([]);
  expect(mistakes([take(null, 25), ...late], { delivery: 'at-least-once' })).toEqual([B_FIRST]);
  expect(mistakes([take(null, 15), ...late])).toEqual([B_FIRST]);
  expect(mistakes([take('a', 15), ...late], { delivery: 'at-least-once' })).toEqual([]);
});

test('without a drain nothing is lost, and missing messages leave the result open', () => {
  expect(check([take('a', 20)], { isDrained: false })).toMatchObject({
    valid: 'unknown',
    reason: 'the queue "q" was not drained, so 1 message may be lost or still in it',
  });
  expect(check([take('a', 20), take('b', 30)], { isDrained: false }).valid).toBe(true);
  expect(mistakes([take('b', 20)], { isDrained: false })).toEqual([B_FIRST]);
});

test('a message that is sent twice has to come twice', () => {
  const takes = [append('a', 15), take('b', 20), take('a', 30)];
  expect([check(takes).lost.count, check([...takes, take('a', 40)]).valid]).toEqual([1, true]);
});

/** Tries every order of the operations on a real queue, which has to end empty. */
function isPossible(history: readonly Operation[], ordered: boolean): boolean {
  const step = (left: readonly Operation[], queue: readonly string[]): boolean => {
    if (queue.length === 0 && left.every(({ end }) => end === null)) return true;
    return left.some((next) => {
      if (left.some((other) => precedes(history, other, next))) return false;
      const rest = left.filter((each) => each !== next);
      if (next.operation === 'append') return step(rest, [...queue, next.value!]);
      return queue
        .slice(0, ordered ? 1 : undefined)
        .some((message, at) => (next.value ?? message) === message && step(rest, queue.toSpliced(at, 1)));
    });
  };
  return step(history, []);
}

/** Three appends and about as many takes, which come later more often than not. */
function randomHistory(random: Prng): Operation[] {
  const messages = ['0', '1', '2'].sort(() => random.float() - 0.5);
  return randomOperations(random, random.integer(5, 8), (index) => {
    if (index < 3) return append(String(index), 0, { outcome: random.pick(['ok', 'ok', 'ok', 'unknown']) });
    return take(random.float() < 0.3 ? null : (messages.pop() ?? random.pick(['0', '3'])), 0);
  });
}

test.each([true, false])('with ordered = %s, valid means that a real queue can do it', (ordered) => {
  const random = new Prng(2);
  const counts = { true: 0, false: 0 };
  for (let round = 0; round < 1500; round++) {
    const touching = randomHistory(random);
    // With these times, real time alone has each client's order.
    const apart = touching.map((each, place) => ({
      ...each,
      start: each.start * 100 + place * 2,
      end: each.end === null ? null : each.end * 100 + place * 2 + 1,
    }));
    const isValid = (history: Operation[]) => checkQueue(history, { ordered, isDrained: true }).valid;
    const expected = isPossible(apart, ordered);
    if (isValid(apart) !== expected) expect(apart).toBe(expected ? 'valid' : 'invalid');
    if (!isValid(touching) && isPossible(touching, ordered)) expect(touching).toBe('valid');
    counts[`${expected}`] += 1;
  }
  expect(Math.min(counts.true, counts.false)).toBeGreaterThan(150);
});
