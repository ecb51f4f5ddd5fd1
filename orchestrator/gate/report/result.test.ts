import { expect, test } from '@jest/globals';
import { type Finding, resultOf } from '../../model/findings.ts';
import { printMarkdown } from '../../print/markdown.ts';
import { screenOf } from '../../report/testing/printed.ts';
import { interrupted, unmeasured } from '../compare.ts';
import type { GateRecord, SystemResult } from '../record.ts';
import { countedFindings, outcomeOf, withDoubts, withExcuse } from '../regression/findings.ts';
import { gateResult } from './result.ts';

const found = (...findings: Finding[]): SystemResult => ({
  system: 'kv',
  rounds: [],
  figures: [],
  ...outcomeOf(findings),
});
const PASSED = found({ kind: 'alert', result: 'pass', text: 'nothing is worse' });
const OPEN = found({ kind: 'alert', result: 'inconclusive', text: 'the bounds are wide' });
const SLOWER = found(
  { kind: 'alert', result: 'fail', text: 'GET / is slower' },
  { kind: 'change', result: 'not judged', text: 'queries went up' },
);
const WRONG = found({ kind: 'script', result: 'fail', text: 'GET / has errors' });

function recordOf(systems: SystemResult[], expected?: string): GateRecord {
  const sides = { base: { name: 'main' }, head: { name: 'the worktree' } };
  return { version: 1, id: 'gate', startedAt: 0, machine: 'a machine', sides, expected, systems };
}

const resultFor = (systems: SystemResult[], expected?: string) => gateResult(recordOf(systems, expected), [], 1);

test.each<[SystemResult, Partial<SystemResult>]>([
  [SLOWER, { result: 'fail', reason: 'GET / is slower; queries went up', doubts: undefined }],
  [
    withDoubts(PASSED, ['a', 'b']),
    { result: 'inconclusive', reason: 'nothing is worse; but a; and b', doubts: ['a', 'b'] },
  ],
  [withDoubts(OPEN, ['a']), { result: 'inconclusive', reason: 'the bounds are wide; and a', doubts: ['a'] }],
  [withDoubts(SLOWER, ['a']), { result: 'fail', reason: 'GET / is slower; queries went up; but a', doubts: ['a'] }],
  [withExcuse(PASSED, 'x is blocked', 'blocked host'), { result: 'pass', doubts: undefined }],
  [
    withExcuse(WRONG, 'x is blocked', 'blocked host'),
    { result: 'inconclusive', doubts: ['x is blocked. As it is, GET / has errors'], answersWrongly: true },
  ],
  [unmeasured('kv', 'skipped', 'no change'), { result: 'skipped', reason: 'no change', doubts: undefined }],
  [unmeasured('kv', 'error', 'no build'), { result: 'error', reason: 'no build', doubts: undefined }],
  [
    interrupted('kv', AbortSignal.abort()),
    { result: 'inconclusive', doubts: [expect.stringContaining('interrupted') as never] },
  ],
])('the outcome derives from the findings: %#', (system, outcome) => {
  expect(system).toMatchObject(outcome);
});

test('an announcement lets a regression pass, also without evidence, and nothing else', () => {
  const systems = [withDoubts(SLOWER, ['a']), WRONG, OPEN];
  const results = systems.map((each) => resultOf(countedFindings(each, { expected: 'a commit' })));
  expect(results).toEqual(['pass', 'fail', 'inconclusive']);
  const { tests, ...result } = resultFor([SLOWER], 'a commit');
  expect(screenOf(result).split('\n')).toEqual([
    '! EXPECTED  kv: GET / is slower',
    '  Cause     queries went up',
    '  Expected  announced by a commit',
  ]);
  expect(tests!.cases).toMatchObject([{ name: 'kv: no regression', result: 'pass' }]);
});

test('the headline is the finding that has decided, of the system with the gravest result', () => {
  const result = resultFor([unmeasured('graph', 'skipped', 'no change'), withDoubts(PASSED, ['no load'])]);
  expect(screenOf(result).split('\n')).toEqual([
    '? INCONCLUSIVE  kv: no load',
    '  Measured  nothing is worse',
    '  ✔ SKIPPED graph: no change',
  ]);
  expect(result.tests!.cases.map(({ name, result }) => `${name}: ${result}`)).toEqual([
    'graph: both versions are measured: not judged',
    'kv: no regression: pass',
    'kv: evidence: inconclusive',
  ]);
});

test('an error keeps the log that follows its first line', () => {
  const screen = screenOf(resultFor([unmeasured('kv', 'error', 'it does not build\nno such file')]));
  expect(screen).toMatch(/\n {2}no such file\n\n– COULD NOT RUN {2}kv: it does not build$/);
});

test('the Markdown draws the drift of the main branch', () => {
  const figures = [{ figure: 'cpu', base: 1, head: 1.1, change: 0.1, lower: 0, upper: 0.2 }] as const;
  const entry = (base: string, head: string) => ({ version: 1, at: 0, system: 'kv', base, head, figures }) as const;
  const result = gateResult(recordOf([{ ...PASSED, figures }]), [entry('a', 'b'), entry('b', 'c')], 1);
  expect(printMarkdown(result)).toMatch(/```mermaid\nxychart-beta\n.*\nline \[0, 10\.0, 21\.0\]\n```/s);
});
