import { describe, expect, test } from '@jest/globals';
import { Conflicts } from './conflicts.ts';
import { LIMITS } from './limits.ts';
import { transaction } from './testing/content.ts';

const preferred = (conflicts: Conflicts) =>
  [...conflicts.values()].filter(({ isPreferred }) => isPreferred).map(({ transaction: { id } }) => id);

describe('Conflicts', () => {
  test('prefers what comes first, and nothing beside it that shares an input', () => {
    const conflicts = new Conflicts(LIMITS);
    for (const each of [transaction('a', 'x', 0), transaction('b', 'x', 0, 1), transaction('c', 'x', 1)])
      conflicts.add(each);
    expect(preferred(conflicts)).toEqual(['a', 'c']);
  });

  test('what is preferred after its rival was rejected is made durable, if another rival may have been left out', () => {
    const conflicts = new Conflicts(LIMITS);
    const rejected = conflicts.add(transaction('rejected', 'x', 0, 1));
    conflicts.leftOut();
    const waiting = conflicts.add(transaction('waiting', 'x', 0));
    conflicts.remove(rejected);
    conflicts.settle([]);
    expect(waiting).toMatchObject({ isPreferred: true, isStored: false });
    expect(conflicts.takeRemembered()).toEqual(['waiting']);
  });

  test('a stored preference turns it round, and what only the loser stood against is preferred as well', () => {
    const conflicts = new Conflicts(LIMITS);
    for (const each of [transaction('a', 'x', 0), transaction('both', 'x', 0, 1), transaction('c', 'x', 1)])
      conflicts.add(each);
    conflicts.restore('both', false);
    expect(preferred(conflicts)).toEqual(['both']);
    conflicts.restore('a', false);
    expect(preferred(conflicts)).toEqual(['a', 'c']);
  });

  test('who is preferred although others came before it, or may have, is made durable, and counts only then', () => {
    const conflicts = new Conflicts(LIMITS);
    expect(conflicts.add(transaction('alone', 'y', 0)).isStored).toBe(true);
    conflicts.settle([transaction('contested', 'x', 0)]);
    conflicts.add(transaction('barred', 'x', 0, 1));
    expect(conflicts.add(transaction('later', 'x', 1)).isStored).toBe(false);
    expect(conflicts.takeRemembered()).toEqual(['later']);
    conflicts.leftOut();
    expect(conflicts.add(transaction('after what is not here', 'z', 0)).isStored).toBe(false);
    expect(conflicts.takeRemembered()).toEqual(['after what is not here']);
    conflicts.stored('later');
    expect(conflicts.get('later')!.isStored).toBe(true);
  });

  test('an orphan is a rival until it returns: who is preferred on its inputs is made durable', () => {
    const conflicts = new Conflicts(LIMITS);
    const orphan = conflicts.add(transaction('orphan', 'x', 0, 1));
    const heir = conflicts.add(transaction('heir', 'x', 0));
    conflicts.remove(orphan);
    conflicts.fix();
    conflicts.expect([orphan.transaction]);
    const later = conflicts.add(transaction('later', 'x', 1));
    expect([heir.isStored, later.isStored]).toEqual([false, false]);
    expect(conflicts.takeRemembered()).toEqual(['heir', 'later']);
    expect(conflicts.add(transaction('unrelated', 'x', 2)).isStored).toBe(true);
  });

  test('what is not preferred any more is not made durable, so that a start finds the last word', () => {
    const conflicts = new Conflicts(LIMITS);
    for (const each of [transaction('a', 'x', 0), transaction('both', 'x', 0, 1), transaction('c', 'x', 1)])
      conflicts.add(each);
    conflicts.restore('both', true);
    expect(preferred(conflicts)).toEqual(['both']);
    expect(conflicts.takeRemembered()).toEqual([]);
    expect(conflicts.get('c')!.isStored).toBe(true);
  });

  test('where a checkpoint left inputs contested, nothing changes and nobody joins until the next', () => {
    const conflicts = new Conflicts(LIMITS);
    const a = transaction('a', 'x', 0, 1);
    conflicts.add(a);
    const rival = conflicts.add(transaction('b', 'x', 0));
    conflicts.settle([a, rival.transaction]);
    conflicts.restore('b', false);
    conflicts.remove(conflicts.get('a')!);
    conflicts.add(transaction('c', 'x', 1));
    expect(preferred(conflicts)).toEqual([]);
    conflicts.settle([]);
    expect(preferred(conflicts)).toEqual(['b', 'c']);
  });
});
