import { expect, test } from '@jest/globals';
import { ServiceError } from '../../kit/errors.ts';
import { Conditions } from './conditions.ts';

test('whoever begins to wait wakes a node that rests, or its deadline would be noticed when the rest is over', async () => {
  let nowMs = 0;
  const woken: boolean[] = [];
  const conditions: Conditions = new Conditions(
    () => nowMs,
    () => void woken.push(conditions.isIdle),
  );
  const late = () => new ServiceError('NO_QUORUM', 'too late');
  await conditions.until(() => true, 100, late);
  expect(woken).toEqual([]);
  const waiting = conditions.until(() => false, 100, late);
  expect(woken).toEqual([false]);
  nowMs = 100;
  conditions.tick();
  await expect(waiting).rejects.toMatchObject({ code: 'NO_QUORUM' });
});
