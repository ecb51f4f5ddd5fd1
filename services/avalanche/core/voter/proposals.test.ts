import { expect, test } from '@jest/globals';
import { Electorate } from '../agreement.ts';
import { consensusRules } from '../rules.ts';
import { report } from '../testing/content.ts';
import type { Report } from '../types.ts';
import { isValid } from './proposals.ts';

/** Five of the six units are a quorum. */
const electorate = new Electorate([1, 1, 1, 3], consensusRules);
const by = (...nodes: number[]) => nodes.map((node) => report(node, []));
const joint = (...signers: number[]): Report => ({ ...report(signers[0]!, []), signers });

function accepts(named: readonly Report[], given = named): boolean {
  return isValid({ id: 'c', height: 1, previous: '', reports: named.map(({ id }) => id) }, given, electorate);
}

test('a checkpoint with the reports of a quorum is valid', () => {
  expect([accepts(by(0, 1, 3)), accepts([joint(0, 3), ...by(1)])]).toEqual([true, true]);
});

test.each([
  ['no reports', []],
  ['exactly two thirds of the stake', by(0, 3)],
  ['most nodes but half of the stake', by(0, 1, 2)],
  ['a report twice', by(3, 3)],
  ['a node in two reports', [joint(0, 3), ...by(3)]],
  ['a node that is no validator', by(0, 1, 3, 4)],
  ['reports out of order', by(1, 0, 3)],
  ['a report for an earlier height', [...by(0, 1), report(3, [], [], 0)]],
  ['a report for a later height', [...by(0, 1), report(3, [], [], 2)]],
])('a checkpoint with %s is not valid', (_, reports) => {
  expect(accepts(reports)).toBe(false);
});

test('only the reports that a checkpoint names can make it valid, and all of them are needed', () => {
  expect(accepts(by(0, 1, 2), by(0, 1, 3))).toBe(false);
  expect(accepts(by(0, 1), by(0, 1, 3))).toBe(false);
  expect(accepts([joint(0, 1, 3), ...by(2)], [joint(0, 1, 3)])).toBe(false);
});
