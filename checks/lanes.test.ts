import { setImmediate } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { inLanes } from './lanes.ts';

test('lanes run side by side, and an item without one alone', async () => {
  const items = [undefined, 'a', 'a', 'b', undefined].map((lane, id) => ({ lane, id }));
  const events: string[] = [];
  const results = await inLanes(items, async ({ id }) => {
    events.push(`+${id}`);
    await setImmediate();
    events.push(`-${id}`);
    return id;
  });
  expect(events.join(' ')).toBe('+0 -0 +1 +3 -1 +2 -3 -2 +4 -4');
  expect(results).toEqual([0, 1, 2, 3, 4]);
});
