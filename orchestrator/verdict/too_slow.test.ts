import { expect, test } from '@jest/globals';
import { conclude, during, SILENT, s } from './testing/judgement.ts';

test.each([
  ['to the end', during(5, 71), /^still pending at the end, for 65 s of the 10 min/],
  ['until the load ended', during(5, 63), /^still pending at the end of the load/],
])('a rule that had no time to fire, and was pending %s, is not left open', (_, pending, reason) => {
  const result = conclude(SILENT, { rule: { forMs: s(600) }, pending: [pending] });
  expect(result).toMatchObject({ result: 'inconclusive', couldFire: undefined, reason: expect.stringMatching(reason) });
});

test.each([
  ['for a while', during(5, 15)],
  ['because of a fault, and no longer at the end', during(22, 63)],
])('one that was pending %s is', (_, pending) =>
  expect(conclude(SILENT, { rule: { forMs: s(600) }, pending: [pending] }).couldFire).toBe(false),
);
