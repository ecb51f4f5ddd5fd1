import { expect, test } from '@jest/globals';
import { ISOLATION_LEVELS, type IsolationLevel } from '../../api/claims.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import type { AnomalyType, Transaction } from '../types/transactions.ts';
import { checkListAppend } from './check.ts';
import { withoutRepeats } from './cycles.ts';
import { type Hop, RW, WR } from './graph.ts';
import { transaction as t } from './testing/notation.ts';
import { SHAPES } from './testing/shapes.ts';

const typesOf = (history: Transaction[], level: IsolationLevel = 'strict-serializable') =>
  checkListAppend(history, level).anomalies.map(({ type }) => type);
const at = (start: number) => ({ start, end: start + 1 });
const FINAL = { process: FINAL_READER, ...at(100) };
const turn = (number: number) => ({ session: [7, number] }) as const;
const isViolated = (history: Transaction[], level: IsolationLevel) => checkListAppend(history, level).valid === false;

/** Compares two levels by their names. */
function implies(level: IsolationLevel, other: IsolationLevel): boolean {
  const order = (name: string) => (name.startsWith('strong-session') ? 1 : /^(strong|strict)/.test(name) ? 2 : 0);
  const base = (name: string) => ISOLATION_LEVELS.findIndex((plain) => name.endsWith(plain));
  return order(level) >= order(other) && base(level) >= base(other);
}

test.each<[AnomalyType[], IsolationLevel, Transaction[]]>([
  [['lost-append'], 'read-uncommitted', [t('x+1'), t('x+2'), t('x=1', FINAL)]],
  [['unwritten-element'], 'read-uncommitted', [t('x+1'), t('x=1,9')]],
  [['duplicate-elements'], 'read-uncommitted', [t('x+1'), t('x=1,1')]],
  [['G0'], 'read-uncommitted', [t('x+1 y+1'), t('x+2 y+2'), t('x=1,2 y=2,1')]],
  [['G1a'], 'read-committed', [t('x+1', { outcome: 'refused' }), t('x=1 y+1')]],
  [['G1b'], 'read-committed', [t('x+1 x+2'), t('x=1')]],
  [['G1c'], 'read-committed', [t('x+1 y=1'), t('y+1 x=1')]],
  [['incompatible-order'], 'read-committed', [t('x+1'), t('x+2'), t('x=1,2'), t('x=2,1')]],
  [['incompatible-order'], 'read-committed', [t('x+1 x+2'), t('x=2')]],
  [['internal'], 'read-committed', [t('x+1 x=')]],
  [['internal'], 'read-committed', [t('x=1 x+1')]],
  [['G-single'], 'snapshot-isolation', [t('x+1 y+1'), t('x=1 y=')]],
  [['G-single', 'non-repeatable-read'], 'snapshot-isolation', [t('x+1'), t('x= x=1')]],
  [['lost-update', 'G2-item'], 'snapshot-isolation', [t('x= x+1'), t('x= x+2')]],
  [['G-nonadjacent'], 'snapshot-isolation', [t('x+1'), t('y+1'), t('x=1 y='), t('x= y=1')]],
  [['G2-item'], 'repeatable-read', [t('x= y+1'), t('y= x+1')]],
  [['G0-realtime'], 'strong-read-uncommitted', [t('x+1', at(0)), t('x+2', at(2)), t('x=2,1')]],
  [['G1c-realtime'], 'strong-read-committed', [t('x=1', at(0)), t('x+1', at(2))]],
  [['G-single-realtime'], 'strong-snapshot-isolation', [t('x+1', at(0)), t('x=', at(2))]],
  [['G2-item-realtime'], 'strict-serializable', [t('x+1', at(0)), t('y=', at(2)), t('x= y+1')]],
  [['G-nonadjacent-realtime'], 'strong-snapshot-isolation', [t('x+1', at(0)), t('y=', at(2)), t('y+1'), t('x= y=1')]],
])('%j is found at every level, and forbidden from %s', (types, from, history) => {
  for (const level of ISOLATION_LEVELS)
    expect([level, typesOf(history, level), isViolated(history, level)]).toEqual([level, types, implies(level, from)]);
});

test.each<[AnomalyType, IsolationLevel, Transaction[]]>([
  ['G0-process', 'strong-session-read-uncommitted', [t('x+1', turn(1)), t('x+2', turn(2)), t('x=2,1')]],
  ['G1c-process', 'strong-session-read-committed', [t('x=1', turn(1)), t('x+1', turn(2))]],
  ['G-single-process', 'strong-session-snapshot-isolation', [t('x=', turn(2)), t('x+1', turn(1))]],
  ['G-single-process', 'strong-session-snapshot-isolation', [t('x+1'), t('x=1', turn(1)), t('x=', turn(2))]],
  [
    'G-nonadjacent-process',
    'strong-session-snapshot-isolation',
    [t('x+1', turn(1)), t('y=', turn(2)), t('y+1'), t('x= y=1')],
  ],
  ['G2-item-process', 'strong-session-serializable', [t('x+1', turn(1)), t('y=', turn(2)), t('x= y+1')]],
])('%s is forbidden from %s, also where the times overlap', (type, from, history) => {
  expect(typesOf(history, from)).toEqual([type]);
  for (const level of ISOLATION_LEVELS)
    expect([level, isViolated(history, level)]).toEqual([level, implies(level, from)]);
});

test('a session goes on after an abort, and ends with an unknown outcome', () => {
  const around = (outcome: Transaction['outcome']) => [
    t('x+1', turn(1)),
    t('y+1', { ...turn(2), outcome }),
    t('x=', turn(3)),
  ];
  expect(isViolated(around('refused'), 'strong-session-serializable')).toBe(true);
  expect(isViolated(around('unknown'), 'strong-session-serializable')).toBe(false);
});

test('a level of sessions is unknown if no session has two transactions', () => {
  expect(checkListAppend([t('x+1', turn(1)), t('x=1')], 'strong-session-serializable').valid).toBe('unknown');
});

test('write skew, which snapshots allow, does not hide a stale read of the same transactions', () => {
  const history = [t('x= y+1', at(0)), t('y= x+1', at(2))];
  expect(typesOf(history, 'snapshot-isolation')).toEqual(['G2-item']);
  expect(typesOf(history, 'strong-snapshot-isolation')).toEqual(['G-single-realtime']);
});

test('transactions that touch at one moment are concurrent', () => {
  expect(typesOf([t('x+1', at(0)), t('x=', at(1))])).toEqual([]);
});

test('a transaction of unknown outcome counts only if an append of it was read, and its reads never do', () => {
  const unknown = t('x+1 y+1 z=7', { outcome: 'unknown', end: null });
  expect(typesOf([unknown, t('x= y= w+1', at(50)), t('x=', FINAL)])).toEqual([]);
  expect(typesOf([unknown, t('x=1 y=')])).toEqual(['G-single']);
  expect(typesOf([unknown, t('x=', at(50)), t('x=1', at(60))])).toEqual([]);
});

test('a cycle is said in words, with the steps that make it', () => {
  const [anomaly] = checkListAppend([t('z+1'), t('z=1 x= y+1', { id: 7 }), t('x+2 y=')], 'serializable').anomalies;
  expect(anomaly!.example.sentences).toEqual([
    'T7 comes before T2: T7 read list x as [], without the 2 that T2 appended.',
    'T2 comes before T7: T2 read list y as [], without the 1 that T7 appended.',
    'So T7 comes before itself.',
  ]);
  expect(anomaly!.example.cycle!.links).toMatchObject([
    { name: 'T7', steps: ['read z: [1]', 'read x: []', 'append 1 to y'], dependency: 'rw', from: 1, to: 2 },
    { name: 'T2', steps: ['append 2 to x', 'read y: []'], dependency: 'rw', from: 1, to: 0 },
  ]);
});

test('the example is the smallest cycle, of its component and of all', () => {
  const apart = ['p= q+1', 'q= r+1', 'r= s+1', 's= p+1'];
  const tangled = ['a= b+1', 'b= c+1', 'c= d+1 f+1', 'd= e+1', 'e= a+1', 'f= g+1', 'g= c+2'];
  const history = [...apart, ...tangled].map((steps) => t(steps));
  const [anomaly] = checkListAppend(history, 'serializable').anomalies;
  expect(anomaly).toMatchObject({ type: 'G2-item', count: 2 });
  expect(anomaly!.example.cycle!.links.map(({ name }) => name)).toEqual(['T6', 'T10', 'T9']);
});

test('a walk that passes a transaction twice is cut to the cycle that snapshot isolation forbids', () => {
  const hop = (source: number, kind: Hop['kind'], target: number) => ({ source, kind, target }) as Hop;
  const skew = [hop(1, RW, 2), hop(2, WR, 3), hop(3, RW, 1)];
  expect(withoutRepeats([hop(0, WR, 1), ...skew, hop(1, WR, 4), hop(4, RW, 0)])).toEqual([
    hop(0, WR, 1),
    hop(1, WR, 4),
    hop(4, RW, 0),
  ]);
});

test('a cycle deeper than the stack is found, and told in short', () => {
  const [anomaly] = checkListAppend(SHAPES['one cycle through all'](15_000), 'serializable').anomalies;
  expect(anomaly!.example.cycle).toMatchObject({ links: { length: 12 }, omitted: 14_988 });
});

test.each([
  [[], 'no committed transaction reads'],
  [[t('x+1'), t('x=1', { outcome: 'unknown' })], 'no committed transaction reads'],
  [[t('x+1', { outcome: 'refused' }), t('x=')], 'no committed transaction appends'],
  [[t('x+1'), t('x+1'), t('x=1,1')], '1 is appended to list x more than once'],
])('a history that cannot show anything is unknown (%#)', (history, reason) => {
  expect(checkListAppend(history, 'serializable')).toMatchObject({
    valid: 'unknown',
    reason: expect.stringContaining(reason),
  });
});

test('an aborted append may be repeated with the same element', () => {
  const aborted = t('x+1', { outcome: 'refused' });
  expect(checkListAppend([aborted, t('x+1'), aborted, t('x=1')], 'serializable').valid).toBe(true);
});
