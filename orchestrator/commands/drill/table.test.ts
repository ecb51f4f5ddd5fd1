import { expect, test } from '@jest/globals';
import { createColors } from '../../../basics/text_stream.ts';
import type { DrillOutcome } from '../../drill/index.ts';
import type { RunRecord } from '../../model/record.ts';
import { drillTable, otherFailures } from './table.ts';

const NO_LEADER: DrillOutcome = {
  alert: 'NoLeader',
  scenario: 'kv/drills/outage',
  fault: 'pause followers',
  result: 'pass',
  reason: 'fired as expected',
  detectMs: 6000,
  resolveMs: 4000,
  stays: false,
  healthy: 'pass',
  at: 0,
  runId: 'run',
};

test('the table says what was done, how fast it was seen and how fast it was over', () => {
  const reason = 'in the run without a fault: fired for 3 s';
  const outcomes: DrillOutcome[] = [
    NO_LEADER,
    { ...NO_LEADER, alert: 'Burn', stretch: 60, detectMs: 360_000, resolveMs: 240_000 },
    { ...NO_LEADER, alert: 'Lost', staysBecause: 'a count', healthy: 'fail', result: 'fail', reason },
  ];
  expect(drillTable(outcomes, createColors(false)).split('\n')).toEqual([
    'alert     fault            expected  fired after  resolved after             without fault  result',
    'NoLeader  pause followers  firing    6 s          4 s                        silent         ✔ pass',
    'Burn      pause followers  firing    6 min *      4 min *                    silent         ✔ pass',
    'Lost      pause followers  firing    6 s          keeps firing, as intended  fail           ✘ fail',
    '',
    '  Lost: in the run without a fault: fired for 3 s',
    '  * simulated time: the scenario judges the run as if it had lasted longer (`stretch`)',
  ]);
});

test('a run that fails beside a drill that passes is explained', () => {
  const run = (result: string) =>
    ({
      id: 'run',
      scenario: { id: 'outage' },
      verdict: { result, criteria: [], reasons: ['k6 crossed'], findings: [] },
    }) as unknown as RunRecord;
  expect(otherFailures([NO_LEADER], [run('fail')])).toEqual([
    'the report of outage says FAIL for a reason that a drill does not count: k6 crossed',
  ]);
  expect(otherFailures([NO_LEADER], [run('pass')])).toEqual([]);
  expect(otherFailures([{ ...NO_LEADER, result: 'fail' }], [run('fail')])).toEqual([]);
});
