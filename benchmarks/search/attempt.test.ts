import { expect, test } from '@jest/globals';
import { attempt } from './attempt.ts';
import { type Failure, readOutput, type Searched } from './output.ts';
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

async function attemptWith(answers: readonly (Partial<Searched> | Failure)[], mended = false) {
  const calls: { seed: number; seconds: number }[] = [];
  const result = await attempt(planTasks([BUG], { mended, minutes: 5 })[0]!, async ({ seed, seconds }) => ({
    ...PLAIN,
    ...answers[calls.push({ seed, seconds }) - 1]!,
  }));
  return { ...result, calls };
}

test('another symptom neither counts nor ends the attempt', async () => {
  const result = await attemptWith([
    at(40, 'durability', 'G2-item'),
    at(20, 'transactions', 'G0'),
    at(30, 'transactions', '1 G2-item'),
  ]);
  expect(result).toMatchObject({ outcome: 'found', secondsToFinding: 90, seconds: 90, faults: 12, loadSeconds: 6 });
  expect(result.otherFindings).toHaveLength(2);
  expect(result.calls.map(({ seconds }) => seconds)).toEqual([300, 260, 240]);
  expect(new Set(result.calls.map(({ seed }) => seed)).size).toBe(3);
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
  expect(await attemptWith([answer])).toMatchObject(expected);
});

test('in a mended version every finding counts, even a late one', async () => {
  expect(await attemptWith([at(320, 'bank')], true)).toMatchObject({ outcome: 'found' });
});

test('the progress of the older search gives its further objections and its load', () => {
  const finding = { checker: 'durability', text: '2 writes are lost', secondsToFinding: 30 };
  const document = { seconds: 30, judgedTrials: 2, faultsPerMinute: 6, finding, casualties: [] };
  const output = [
    ' 0:01  trial 1    3 nodes, log, 8 clients, 5s; no fault',
    '                  the connection does not offer this workload',
    ' 0:09  trial 1    3 nodes, set (write, read), 8 clients, 200/s, 5s; no fault',
    '                  no objection to 900 operations under 0 faults',
    ' 0:30  trial 2    3 nodes, set, 1 client, 12.5s; 3 × kill',
    '                  durability: 2 writes are lost; states: 2 differ; see the logs; convergence: 1 key differs',
    JSON.stringify(document, null, 2),
  ];
  expect(readOutput(output.join('\n'))).toMatchObject({
    findings: [
      finding,
      { checker: 'states', text: '2 differ; see the logs' },
      { checker: 'convergence', secondsToFinding: 30 },
    ],
    faults: 3,
    loadSeconds: 17.5,
  });
  expect(readOutput(output[0]!)).toEqual({ problem: 'it ended without a result' });
});
