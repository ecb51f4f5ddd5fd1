import { expect, test } from '@jest/globals';
import { createColors } from '../../../basics/text_stream.ts';
import { widthOf } from '../../commands/cli/terminal.ts';
import type { RunRecord } from '../../model/record.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { printBlock } from '../../print/terminal.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { inputOf } from '../testing/printed.ts';
import { criteriaSections } from './criteria.ts';

function verdictTable(record: RunRecord, width: number, isColoured = false): string {
  const { blocks } = criteriaSections(inputOf({ record }))[0]!;
  return printBlock({ kind: 'group', look: 'plain', blocks }, { width, colors: createColors(isColoured) });
}

const whole = syntheticRecord('fail');
const criterion = (change: Partial<CriterionResult>): CriterionResult =>
  ({
    ...whole.verdict!.criteria.find(({ expect, during }) => expect === 'silent' && during === undefined),
    expect: 'silent',
    result: 'pass',
    reason: 'silent for 65 s, and it could have fired',
    ...change,
  }) as CriterionResult;

const record = {
  ...whole,
  verdict: {
    result: 'fail',
    criteria: [
      criterion({ alert: 'AvailabilityBelowObjective' }),
      criterion({
        alert: 'TargetMissing',
        expect: 'firing',
        during: 'leader-dies',
        withinMs: 9000,
        reason: '5.5 s after the injection',
      }),
      criterion({
        alert: 'WriteLatencyHigh',
        outside: 'faults',
        result: 'fail',
        reason: 'fired for 2 s (+11.6 s to +13.6 s) with no fault active; highest value 0.052',
      }),
      criterion({
        alert: 'LoadIterationsDropped',
        result: 'inconclusive',
        reason: 'its expression had no value at any time',
      }),
    ],
    reasons: ['WriteLatencyHigh: fired for 2 s', 'LoadIterationsDropped: no value'],
  },
} as unknown as RunRecord;

test('a line for each criterion', () => {
  const text = verdictTable(record, 100);
  const table = text.split('\n').slice(0, 5);
  for (const line of table) expect(line.length).toBeLessThanOrEqual(100);
  expect(table[1]).toMatch(/^AvailabilityBelowObjective {2}silent +✔ pass +silent for 65 s$/);
  expect(table[2]).toMatch(/firing during leader-dies within 9s +✔ pass/);
  expect(table[3]).toMatch(/silent outside faults +✘ fail +see below$/);
});

test('alerts that the scenario does not name share a line; so do those that were not judged', () => {
  const byDefault = { byDefault: true } as const;
  const verdict = {
    ...record.verdict!,
    criteria: [
      criterion({ alert: 'TargetMissing', expect: 'firing', during: 'leader-dies', reason: 'fired' }),
      criterion({ alert: 'A', ...byDefault }),
      criterion({ alert: 'B', ...byDefault, result: 'fail', reason: 'fired for 2 s' }),
      criterion({ alert: 'C', ...byDefault }),
    ],
    notJudged: [
      ...['Burn', 'Leak'].map((alert) => ({ alert, reason: 'it needs 1h' })),
      { alert: 'Latency', reason: 'no objective', applies: false as const },
    ],
  };
  const lines = verdictTable({ ...record, verdict }, 100).split('\n');
  expect(lines.slice(1).map((line) => line.trimEnd().replace(/ {2,}/g, ' | '))).toEqual([
    'TargetMissing | firing during leader-dies | ✔ pass | fired',
    'B | silent | ✘ fail | see below',
    '2 other alerts | silent | ✔ pass',
    '– not judged: Burn, Leak (the report says why)',
  ]);
});

test.each([
  [80, '– not judged: WriteLatencyHigh, ReadLatencyHigh and 2 more (the report says why)'],
  [79, '– not judged: WriteLatencyHigh and 3 more (the report says why)'],
  [50, '– not judged: 4 (the report says why)'],
])('in %i columns the line of what was not judged names as many alerts as fit', (width, line) => {
  const alerts = ['WriteLatencyHigh', 'ReadLatencyHigh', 'WriteDuplicated', 'ImpossibleRead'];
  const verdict = { ...record.verdict!, notJudged: alerts.map((alert) => ({ alert, reason: '' })) };
  const lines = verdictTable({ ...record, verdict }, width).split('\n');
  expect(lines.at(-1)).toBe(line);
});

test('a file has no width: nothing is cut or broken there', () => {
  const reason = 'waited '.repeat(40).trim();
  const long = {
    ...record,
    verdict: { ...record.verdict!, criteria: [criterion({ alert: 'A', reason })] },
  };
  const text = verdictTable(long, widthOf({ columns: 80, write: () => undefined }));
  expect(text.split('\n')[1]).toMatch(new RegExp(`${reason}$`));
  expect(text).not.toContain('…');
});

test('a terminal gets its own width: a column without room is left out', () => {
  const width = widthOf({ isTTY: true, columns: 80, write: () => undefined });
  const text = verdictTable(record, width);
  for (const line of text.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
  expect(text.split('\n')[0]).not.toContain('why');
});

test('colours only when they are asked for', () => {
  expect(verdictTable(record, 100, true)).toContain('[31m✘ fail');
  expect(verdictTable(record, 100)).not.toContain('\u001b');
});
