import { expect, test } from '@jest/globals';
import { Requests } from './outbox.ts';

test('two silent nodes that show the same vertex do not keep a third from being asked', () => {
  const requests = new Requests(100);
  const asked = [0, 13, 26, 39, 130].flatMap((tick) => [1, 2, 3].filter((node) => requests.isDue('v', node, tick)));
  expect(asked).toEqual([1, 2, 3, 1]);
});
