import { expect, test } from '@jest/globals';
import { mayBeOnPurpose } from '../../model/exits.ts';
import { concludeRun } from '../conclusion.ts';
import { inputOf } from '../testing/evidence.ts';
import { exitFindings } from './exits.ts';

/** The queue is down from 5 s to 13 s, and all have recovered at 14 s. */
function resultOf(restarts: number[], { state = 'running', end = 20_000, target = 'queue' } = {}) {
  const exit = { name: 'worker', target: 'worker', at: restarts[0], how: 'exited with code 1', restarts };
  const input = inputOf({
    scenario: { objectives: { recovery: { value: 30 } } },
    faults: [{ name: 'dies', kind: 'kill', target, injectedAt: 5000, healedAt: 13_000, recoveredAt: 14_000 }],
    record: {
      exits: [{ ...exit, count: restarts.length, wasRestarted: true }],
      members: [{ name: 'worker', states: [{ at: 0, state }] }],
      phases: [{ name: 'stopping', from: end }],
    },
  } as never);
  const [{ result, isRemark } = {}] = exitFindings(input);
  return isRemark ? 'remark' : result;
}

test.each([
  ['once in the fault', resultOf([5100]), 'remark'],
  ['again and again until the heal', resultOf([5100, 5500, 6400, 8000, 11_000, 13_500]), 'remark'],
  ['without a fault', resultOf([3000]), 'fail'],
  ['in a loop after the recovery', resultOf([5100, 14_500, 15_000, 15_500]), 'fail'],
  ['again long after the heal', resultOf([5100, 30_000], { end: 50_000 }), 'fail'],
  ['just before the run ends', resultOf([5100, 18_000]), 'inconclusive'],
  ['and waits for its next start', resultOf([5100], { state: 'stopped' }), 'inconclusive'],
  ['and stays down', resultOf([5100], { state: 'stopped', end: 50_000 }), 'fail'],
  ['after its own kill', resultOf([13_500], { target: 'worker' }), 'fail'],
])('a worker that exits %s', (_, result, expected) => expect(result).toBe(expected));

test.each([
  ['exited with code 0', undefined, true],
  ['exited with code 1', 'pika.exceptions.StreamLostError: Transport indicated EOF', true],
  ['exited with code 2', 'panic: the channel was closed by the broker', true],
  ['exited with code 2', 'panic: runtime error: invalid memory address', false],
  ['exited with code 2', 'panic: send on closed channel', false],
  ['exited with code 1', 'TypeError: terminated', true],
  ['exited with code 1', "TypeError: Cannot read properties of undefined (reading 'ack')", false],
  ['exited with code 1', 'java.lang.OutOfMemoryError: Java heap space', false],
  ['exited with code 139', undefined, false],
  ['ran out of memory and exited with code 137', undefined, false],
  ['was ended by SIGSEGV', undefined, false],
])('%s, with %s, may be on purpose: %s', (how, cause, expected) => {
  expect(mayBeOnPurpose({ how, cause })).toBe(expected);
});

test('a full machine excuses a liveness probe that timed out, and no other', () => {
  const level = (share: number) => [[10_000, share] as const];
  const judged = (isForSlowness: true | undefined, others: number) => {
    const exits = [{ name: 'api', target: 'api', at: 20_000, how: 'was restarted', count: 1, isForSlowness }];
    const machine = { waiting: level(0.1), others: level(others), members: level(0.1), fsync: [], timerDelay: [] };
    const input = inputOf({ record: { exits, kubernetes: {} } } as never);
    return concludeRun({ ...input, machine }).findings.find(({ kind }) => kind === 'exit')!.result;
  };
  expect([judged(true, 0.95), judged(true, 0.3), judged(undefined, 0.95)]).toEqual(['inconclusive', 'fail', 'fail']);
});
