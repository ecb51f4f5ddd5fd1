import { describe, expect, test } from '@jest/globals';
import { historyOf } from '../history/history.ts';
import { checkLinearizabilityAtOnce } from './linearizability.ts';
import { isLinearizable } from './testing/brute_force.ts';
import { operation as op } from './testing/operation.ts';
import { UNDECIDED, Zones } from './zones.ts';

const check = (lines: readonly string[]) => checkLinearizabilityAtOnce(historyOf(lines.map(op)));

describe('after "create a 0-1"', () => {
  test.each<[string, boolean, readonly string[]]>([
    ['a chain', true, ['swap a b 2-3', 'read b 4-5', 'swap b c 4-9', 'update d 2-9', 'read d 10-11']],
    ['two that replace one value', false, ['swap a b 2-9', 'swap a c 2-9']],
    ['one that replaces what was replaced', false, ['update b 2-3', 'swap a c 4-5']],
    ['a write inside a chain', false, ['swap a b 2-9', 'update c 3-4', 'read b 10-11']],
    ['one that expects what nobody wrote', false, ['swap z b 2-3']],
    ['two that expect each other', false, ['swap b c 2-3', 'swap c b 2-3']],
    ['a read that goes back in a chain', false, ['swap a b 2-9', 'read b 3-4', 'read a 5-6']],
    ['unknown ones of which the last was read', true, ['swap a b 2-?', 'swap b c 2-?', 'read c 5-6']],
    ['an unknown one that lost', true, ['swap a b 2-?', 'swap a c 3-4']],
    ['an unknown one that lost and was read', false, ['swap a b 2-?', 'swap a c 3-4', 'read b 5-6']],
  ])('%s needs no search: %s', (_, expected, rest) => {
    const lines = ['create a 0-1', ...rest];
    expect(isLinearizable(lines.map(op))).toBe(expected);
    expect(new Zones(historyOf(lines.map(op))).verdicts[0]).not.toBe(UNDECIDED);
    expect(check(lines).linearizable).toBe(expected);
  });

  test.each<[string, boolean, readonly string[]]>([
    ['a refusal after a write', true, ['update b 2-3', 'refused a c 4-5']],
    ['a refusal without a reason', false, ['refused a c 4-5']],
    ['a refusal before the create', true, ['refused a c 1-5', 'read a 6-7']],
    ['a refusal that wrote', false, ['update b 2-3', 'refused a c 4-5', 'read c 6-7']],
    ['a refusal by an unknown write', true, ['update b 2-?', 'refused a c 4-5']],
    ['a refusal by an unknown write that is gone', false, ['update b 2-?', 'refused a c 4-5', 'read a 6-7']],
    ['a refusal by an unknown one that cannot happen', false, ['swap z b 2-?', 'refused a c 4-5']],
    [
      'two refusals by one unknown write',
      false,
      ['update b 2-?', 'refused a x 3-4', 'update c 5-6', 'refused c y 7-8'],
    ],
    ['a value that comes back', true, ['swap a b 2-3', 'swap b a 4-5', 'swap a a 6-7', 'swap a b 8-9']],
    ['one that expects no entry', true, ['refused absent b 2-3', 'delete ok 4-5', 'swap absent c 6-7']],
    ['one that expects no entry too early', false, ['swap absent c 6-7']],
    [
      'an unknown write that is needed later',
      true,
      ['create c 2-?', 'swap a b 2-?', 'swap b c 2-?', 'read c 3-4', 'create d 5-6', 'read c 7-8'],
    ],
  ])('%s: %s', (_, expected, rest) => {
    const lines = ['create a 0-1', ...rest];
    expect(isLinearizable(lines.map(op))).toBe(expected);
    expect(check(lines).linearizable).toBe(expected);
  });
});

describe('the window', () => {
  test.each<[readonly string[], readonly string[], string]>([
    [['swap a b 4-9', 'swap a c 5-9'], [], 'replaced "a" with "c" while process 0 replaced "a" with "b": these 2'],
    [['update b 4-5', 'swap a c 6-7'], ['read c 8-9'], 'replaced "a" with "c" after process 0 wrote "b": these 2'],
    [['swap z b 4-5'], [], 'replaced "z" with "b", but nobody wrote "z"'],
    [['swap z b 4-5'], ['update z 6-7'], 'replaced "z" with "b" before the write of "z" began'],
    [['read b 6-7'], ['refused z b 4-5'], 'read "b", but the compare-and-set that would have written "b" was refused'],
    [
      ['update b 4-5', 'refused b c 6-7'],
      ['swap a x 2-?', 'update d 8-9'],
      'was told that the entry did not hold "b" after process 0 wrote "b": these 2',
    ],
  ])('%j beside %j', (shown, others, words) => {
    const { window, reason, impossible } = check(['create a 0-1', 'read a 2-3', ...shown, ...others]).violations[0]!;
    expect(window).toEqual(shown.map(op));
    expect(impossible).toBe(shown.length - 1);
    expect(reason).toContain(`process 0 at node 0 ${words}`);
  });

  test('is cut if all of many operations are needed, and says so', () => {
    const turns = Array.from({ length: 50 }, (_, turn) => {
      return `swap ${turn % 2 === 0 ? 'a b' : 'b a'} ${turn * 10}-${turn * 10 + 15}`;
    });
    const { window, omitted, reason } = check(['create a 0-1', ...turns, 'read b 600-601']).violations[0]!;
    expect(window).toHaveLength(40);
    expect(reason).toContain(`${40 + omitted!} operations are not possible in any order, of which 40 are shown`);
  });

  test('is not looked for if nobody asks', () => {
    const result = checkLinearizabilityAtOnce(historyOf([op('swap a b 0-1')]), { describe: false });
    expect(result).toMatchObject({ linearizable: false, violatingKeys: 1, violations: [] });
  });
});

test('a violation is dated by the compare-and-set that a client saw', () => {
  const { occurrences } = check(['create a 0-1', 'swap a b 20-21', 'swap a c 40-41']);
  expect(occurrences).toMatchObject({ from: 40, to: 41 });
});
