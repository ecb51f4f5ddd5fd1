import { expect, test } from '@jest/globals';
import { BEGINNING } from '../core/chain.ts';
import { LIMITS } from '../core/limits.ts';
import { report, transaction, vertex } from '../core/testing/content.ts';
import { startVoter } from '../core/testing/voter.ts';
import type { ChainSnapshot, Report, Statement, Vertex } from '../core/types.ts';
import { impliedLocks, type Preference } from './implied_locks.ts';

/** T is a rival of both R and U. */
const [R, T, U] = [transaction('R', 'x', 0), transaction('T', 'x', 0, 1), transaction('U', 'x', 1)];
const ALL = [vertex('r', [R]), vertex('t', [T]), vertex('u', [U])];
const prefers = (id: string, height: number) => ({ height, transaction: id });

/** The locks at checkpoint 2, each as transaction and vertex. */
function locksOf(vertices: Vertex[], choices: (Preference | Report)[] = [], chain: Partial<ChainSnapshot> = {}) {
  return impliedLocks({ chain: { ...BEGINNING, height: 2, ...chain }, vertices, snapshotHeight: 0 }, choices, LIMITS)
    .filter((each) => each.type === 'lock')
    .flatMap(({ lock }) => lock.places.map((place) => `${place.transaction.id} in ${lock.vertex.id}`));
}

test('the first of two rivals is locked in every vertex that holds it', () => {
  expect(locksOf([...ALL, vertex('again', [R], [], 2)])).toEqual(['R in r', 'U in u', 'R in again']);
});

test('the latest preference or report comes before the order of arrival', () => {
  expect(locksOf(ALL, [prefers('R', 1), prefers('T', 1)])).toEqual(['T in t']);
  expect(locksOf(ALL, [prefers('U', 2), report(0, ['t'])])).toEqual(['R in r', 'U in u']);
  expect(locksOf(ALL, [report(0, [], [{ vertex: 't', index: 0 }])])).toEqual(['T in t']);
  expect(locksOf([...ALL, vertex('tip', [], ['t'])], [report(0, ['tip'])])).toEqual(['T in t']);
});

test('on a contested input only a choice since the last checkpoint is locked', () => {
  expect(locksOf(ALL, [prefers('T', 2)], { contested: [R, T] })).toEqual([]);
  expect(locksOf(ALL, [prefers('T', 3)], { contested: [R, T] })).toEqual(['T in t']);
});

test('rivals that two nodes have reported for the next checkpoint are both locked', () => {
  expect(locksOf(ALL, [report(0, ['r'], [], 3), report(1, ['t'], [], 3)])).toEqual(['R in r', 'T in t']);
});

test('if a snapshot may have deleted the choice between two rivals, the voter is silent until their vertices are void', () => {
  const vertices = [vertex('void', [R], [], 9), vertex('t', [T], [], 16), vertex('r', [R], [], 16)];
  const upgrade = (stored: Vertex[], ...choices: Report[]) =>
    impliedLocks({ chain: { ...BEGINNING, height: 16 }, vertices: stored, snapshotHeight: 16 }, choices, LIMITS);
  const startAt = (height: number, statements: Statement[]) => startVoter({ chain: { height }, statements });
  const unknown = upgrade(vertices);
  expect([startAt(16, unknown).votesOn('t'), startAt(22, unknown).report()]).toEqual([0, []]);
  expect(startAt(23, unknown).report()).toMatchObject([{ report: { tips: [], loose: [] } }]);
  const shown = report(0, [], [{ vertex: 'void', index: 0 }], 14);
  expect(startAt(16, upgrade(vertices, shown)).votesOn('r')).toBe(1);
  expect(startAt(16, upgrade(vertices, report(0, [], [], 16))).votesOn('t')).toBe(1);
  expect(startAt(16, upgrade(vertices.slice(2))).votesOn('r')).toBe(1);
});

test('what is void, decided or waiting has had no vote', () => {
  const waiting = [vertex('ahead', [T], [], 3), vertex('child', [T], ['ahead'])];
  expect(locksOf([...waiting, vertex('r', [R])])).toEqual(['R in r']);
  expect(locksOf([vertex('r', [R]), vertex('t', [T], [], 7)], [], { height: 7 })).toEqual(['T in t']);
  expect(locksOf(ALL, [prefers('T', 2)], { accounts: [['x', 1, []]] })).toEqual(['U in u']);
});
