import { expect, test } from '@jest/globals';
import pc from 'picocolors';
import type { RunRecord } from '../../model/record.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { widthOf } from '../cli/terminal.ts';
import { verdictTable } from './verdict_table.ts';

const criterion = (change: Partial<CriterionResult>): CriterionResult =>
  ({
    expect: 'silent',
    result: 'pass',
    reason: 'silent for 65 s, and it could have fired',
    ...change,
  }) as CriterionResult;

const record = {
  scenario: { id: 'kv-leader-kill' },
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

test('a line for each criterion, and whole sentences below for what did not pass', () => {
  const text = verdictTable(record, 100, pc.createColors(false));
  const table = text.split('\n').slice(0, 5);
  for (const line of table) expect(line.length).toBeLessThanOrEqual(100);
  expect(table[1]).toMatch(/^AvailabilityBelowObjective {2}silent +✔ pass +silent for 65 s$/);
  expect(table[2]).toMatch(/firing during leader-dies within 9s +✔ pass/);
  expect(table[3]).toMatch(/silent outside faults +✘ fail +see below$/);
  expect(text).toContain('✘ FAIL  kv-leader-kill: 2 pass, 1 fail, 1 inconclusive');
  expect(text).toContain('  WriteLatencyHigh: fired for 2 s\n  LoadIterationsDropped: no value');
});

test('alerts that the scenario does not name share a line; what was not judged has its reason', () => {
  const byDefault = { byDefault: true } as const;
  const verdict = {
    ...record.verdict!,
    criteria: [
      criterion({ alert: 'TargetMissing', expect: 'firing', during: 'leader-dies', reason: 'fired' }),
      criterion({ alert: 'A', ...byDefault }),
      criterion({ alert: 'B', ...byDefault, result: 'fail', reason: 'fired for 2 s' }),
      criterion({ alert: 'C', ...byDefault }),
    ],
    notJudged: [{ alert: 'Burn', reason: 'it needs 1h (range 1h, two evaluations) and had 60s' }],
  };
  const lines = verdictTable({ ...record, verdict }, 100, pc.createColors(false)).split('\n');
  expect(lines.slice(1, 5).map((line) => line.trimEnd().replace(/ {2,}/g, ' | '))).toEqual([
    'TargetMissing | firing during leader-dies | ✔ pass | fired',
    'B | silent | ✘ fail | see below',
    '2 other alerts | silent | ✔ pass',
    'Burn | – not judged | it needs 1h',
  ]);
  expect(lines).toContain('✘ FAIL  kv-leader-kill: 3 pass, 1 fail, 1 not judged');
});

test('a file has no width: nothing is cut or broken there', () => {
  const reason = 'waited '.repeat(40).trim();
  const long = {
    ...record,
    verdict: { ...record.verdict!, criteria: [criterion({ alert: 'A', reason })], reasons: [reason] },
  };
  const text = verdictTable(long, widthOf({ columns: 80, write: () => undefined }), pc.createColors(false));
  expect(text.split('\n')[1]).toMatch(new RegExp(`${reason}$`));
  expect(text).toContain(`\n  ${reason}`);
  expect(text).not.toContain('…');
});

test('a terminal gets its own width: sentences break between words, and a column without room is left out', () => {
  const width = widthOf({ isTTY: true, columns: 80, write: () => undefined });
  const reasons = ['WriteLatencyHigh: fired for 2 s (+11.6 s to +13.6 s) with no fault active; highest value 0.052'];
  const text = verdictTable({ ...record, verdict: { ...record.verdict!, reasons } }, width, pc.createColors(false));
  for (const line of text.split('\n')) expect(line.length).toBeLessThanOrEqual(80);
  expect(text.split('\n')[0]).not.toContain('why');
  expect(text).toContain('with no fault active;\n    highest value 0.052');
});

test('colours only when they are asked for', () => {
  expect(verdictTable(record, 100, pc.createColors(true))).toContain('\u001b[31m✘ fail');
  expect(verdictTable(record, 100, pc.createColors(false))).not.toContain('\u001b');
});
