import { expect, test } from '@jest/globals';
import { attempt } from './attempt.ts';
import type { Failure, Searched } from './output.ts';
import { planTasks } from './plan.ts';
import { sampleBug } from './testing/samples.ts';

const BUG = sampleBug({ symptoms: [{ checker: 'transactions', text: /G2-item/ }, { crash: /torn/ }] });
const PLAIN = {
  findings: [],
  nodeLosses: [],
  isInterrupted: false,
  judgedTrials: 9,
  seconds: 310,
  faults: 4,
  loadSeconds: 2,
};
const at = (seconds: number, checker: string, text = '') => ({
  seconds,
  findings: [{ checker, text, secondsToFinding: seconds }],
});

function attemptWith(answer: Partial<Searched> | Failure, mended = false) {
  return attempt(planTasks([BUG], { mended, minutes: 5 })[0]!, async () => ({ ...PLAIN, ...answer }));
}

test('another symptom does not count', async () => {
  const all = [at(20, 'durability', 'G2-item'), at(40, 'transactions', 'G0'), at(90, 'transactions', '1 G2-item')];
  const result = await attemptWith({ findings: all.flatMap(({ findings }) => findings) });
  expect(result).toMatchObject({ outcome: 'found', secondsToFinding: 90, judgedTrials: 9, faults: 4, loadSeconds: 2 });
  expect(result.otherFindings).toHaveLength(2);
});

test.each([
  ['a crash with the text', at(9, 'crash', 'panic: torn'), { outcome: 'found' }],
  [
    'a finding after the time',
    { ...at(301, 'crash', 'panic: torn'), nodeLosses: ['panic: torn'] },
    { outcome: 'missed', listedCrash: false },
  ],
  ['a crash that is only listed', { nodeLosses: ['panic: torn'] }, { outcome: 'missed', listedCrash: true }],
  ['another crash that is listed', { nodeLosses: ['panic: nil'] }, { outcome: 'missed', listedCrash: false }],
  ['an inconclusive search', { reason: 'no fault' }, { outcome: 'missed', problem: 'no fault' }],
  [
    'a search without a judged trial',
    { judgedTrials: 0, reason: 'no start' },
    { outcome: 'not run', problem: 'no start' },
  ],
  ['a search that somebody ended', { isInterrupted: true, seconds: 9 }, { outcome: 'not run' }],
  ['an error', { problem: 'no k6' }, { outcome: 'not run', problem: 'no k6' }],
])('%s', async (_, answer, expected) => {
  expect(await attemptWith(answer)).toMatchObject(expected);
});

test('in a mended version every finding counts, even a late one', async () => {
  expect(await attemptWith(at(320, 'bank'), true)).toMatchObject({ outcome: 'found' });
});
