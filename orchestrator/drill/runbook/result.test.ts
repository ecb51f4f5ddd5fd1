import { expect, test } from '@jest/globals';
import { type StepResult, withRunbook } from './result.ts';

test.each<[string, StepResult['result'][], string, string]>([
  ['pass', ['pass', 'not run'], 'pass', 'it fired'],
  ['pass', ['inconclusive', 'fail'], 'fail', 'A.md: `step 1` is fail'],
  ['pass', ['pass', 'inconclusive'], 'inconclusive', 'A.md: `step 1` is inconclusive'],
  ['inconclusive', ['fail'], 'fail', 'A.md: `step 0` is fail'],
  ['inconclusive', ['pass', 'inconclusive'], 'inconclusive', 'it fired'],
  ['fail', ['pass', 'fail'], 'fail', 'it fired'],
])('a drill with the result %s and the steps %j is %s', (before, results, result, reason) => {
  const steps = results.map((each, place) => ({ text: `step \\\n  ${place}`, result: each, reason: `is ${each}` }));
  const outcome = { result: before as 'pass', reason: 'it fired' };
  expect(withRunbook(outcome, { file: 'A.md', steps })).toMatchObject({ result, reason });
});
