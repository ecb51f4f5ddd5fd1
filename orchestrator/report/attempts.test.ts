import { expect, test } from '@jest/globals';
import { AttemptTally, errorsText, outcomeText } from './attempts.ts';

test("the driver's errors are counted by kind, and are not called an answer of the node", () => {
  const tally = new AttemptTally();
  for (const error of ['READONLY', 'ECONNREFUSED 127.0.0.1:7001', 'ECONNREFUSED 127.0.0.1:7002', undefined])
    tally.add({ end: 1, node: 0, outcome: 'unavailable', error });
  expect(tally.result().map(errorsText)).toEqual([
    ['2 × ECONNREFUSED 127.0.0.1:7001, or similar', '1 × READONLY', '1 × other errors'],
  ]);
  expect(outcomeText('unavailable', { bridge: { url: '' } })).toContain('driver');
  expect(outcomeText('unavailable', {})).toContain('the node was unavailable');
});
