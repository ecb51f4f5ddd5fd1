import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult, Result } from '../model/verdict.ts';
import { concludeRun } from './conclusion.ts';
import { inputOf } from './testing/evidence.ts';
import type { CrossedThreshold } from './thresholds.ts';

/** Of a run whose load was served. */
function conclude(changes: Partial<RunRecord>, results: readonly CriterionResult[], crossed: CrossedThreshold[] = []) {
  const input = inputOf();
  const alerts = results.map(({ alert }) => ({ name: alert, selectors: [], isOwn: false }));
  const load = { ...input.load!, crossed };
  return concludeRun({
    record: { ...input.record, ...changes },
    results: results.map((each) => ({ ...each, expr: each.expr ?? '', firing: [] })),
    alerts,
    load,
  });
}

test('a run whose criteria are met does not pass without the evidence of its load', () => {
  const verdict = concludeRun({ ...inputOf(), load: null });
  expect(verdict).toMatchObject({
    result: 'inconclusive',
    reasons: ['k6 left no summary, so the load cannot be verified'],
  });
  expect(verdict.evidence!.map(({ kind, result }) => `${kind} ${result}`)).toEqual([
    'load inconclusive',
    'faults pass',
    'judged pass',
    'changes pass',
  ]);
});

test('with too few cores a run cannot pass, and fails only by a critical alert that is not about speed', () => {
  const { scenario, runtime } = inputOf().record;
  const needing = (cores: number, backend = 'processes') => ({
    backend,
    scenario: { ...scenario, cores },
    runtime: { ...runtime, cpus: 64, cores: 2 },
  });
  const firing = (expr: string) =>
    ({
      alert: 'A',
      expect: 'silent',
      result: 'fail',
      reason: 'fired',
      firing: [],
      labels: { severity: 'critical' },
      annotations: {},
      expr,
    }) as unknown as CriterionResult;
  const lack = 'the scenario needs 4 cores, and this machine has 2';
  expect(conclude(needing(4), [firing('k6_operations_total > 0')])).toMatchObject({
    result: 'inconclusive',
    reasons: expect.arrayContaining([lack]),
  });
  expect(conclude(needing(4), [firing('leaders > 1')]).result).toBe('fail');
  for (const enough of [needing(2), needing(4, 'kubernetes')])
    expect(conclude(enough, [firing('k6_operations_total > 0')]).result).toBe('fail');
});

test.each([
  ['http_req_duration', 'inconclusive'],
  ['http_req_failed', 'inconclusive'],
  ['checks', 'inconclusive'],
  ['duplicate_writes', 'fail'],
  ['stale_reads', 'fail'],
])('with too few cores, a crossed threshold on %s makes the run %s', (metric, result) => {
  const input = inputOf();
  const { scenario, runtime } = input.record;
  const record = {
    ...input.record,
    backend: 'processes',
    scenario: { ...scenario, cores: 4 },
    runtime: { ...runtime, cores: 2 },
  };
  const load = { ...input.load!, crossed: [{ metric, expression: 'count<1', value: 3 }] };
  expect(concludeRun({ ...input, record, load }).result).toBe(result);
});

test('a missed objective fails the run', () => {
  const scenario = { objectives: { availability: { unit: 'ratio', value: 0.999 } } };
  expect(concludeRun(inputOf({ scenario, requests: [{ all: 72 }, { all: 48, outcome: 'error' }] }))).toMatchObject({
    result: 'fail',
    failures: 1,
    reasons: ['the availability was 60%, but the objective is 99.9%: 48 of 120 requests failed'],
  });
});

test.each<[Result[], Partial<RunRecord>, Result]>([
  [['pass', 'pass'], {}, 'pass'],
  [['pass', 'inconclusive'], {}, 'inconclusive'],
  [['inconclusive', 'fail'], {}, 'fail'],
  [['pass'], { inconclusive: ['x'] }, 'inconclusive'],
  [['fail'], { inconclusive: ['x'] }, 'fail'],
  [['pass'], { load: { exitCode: 99, logPath: 'logs/k6.log' } as RunRecord['load'] }, 'fail'],
  [['pass'], { load: { exitCode: 110, logPath: 'logs/k6.log' } as RunRecord['load'] }, 'fail'],
  [['fail'], { interrupted: { signal: 'SIGINT', at: 5 } }, 'fail'],
  [['pass'], { interrupted: { signal: 'SIGINT', at: 5 } }, 'inconclusive'],
  [
    [],
    { scenario: { faults: [], criteria: [], objectives: {}, load: {} } as unknown as RunRecord['scenario'] },
    'inconclusive',
  ],
])('criteria %j of the run %j make %s', (results, changes, expected) => {
  const criteria = results.map(
    (result, i) => ({ alert: `A${i}`, result, reason: `because ${i}` }) as unknown as CriterionResult,
  );
  const verdict = conclude(changes, criteria);
  expect(verdict.result).toBe(expected);
  expect(verdict.reasons.length > 0).toBe(expected !== 'pass');
});

test('an alert that nobody named and that could not fire leaves the verdict to the others', () => {
  const result = (alert: string, change: Partial<CriterionResult>) =>
    ({ alert, result: 'inconclusive', reason: 'too short', annotations: {}, ...change }) as CriterionResult;
  const unableToFire = result('Burn', { byDefault: true, couldFire: false });
  const judge = (...criteria: CriterionResult[]) => conclude({}, criteria);

  expect(judge(result('A', { result: 'pass' }), unableToFire)).toMatchObject({
    result: 'pass',
    criteria: [{ alert: 'A' }],
    notJudged: [{ alert: 'Burn', reason: 'too short' }],
  });
  // It fired, its evaluations were missed, or the scenario names it.
  expect(judge(result('A', { result: 'fail', byDefault: true, annotations: {} })).result).toBe('fail');
  expect(judge(result('A', { byDefault: true })).result).toBe('inconclusive');
  expect(judge(result('A', { couldFire: false })).result).toBe('inconclusive');
  const mayFire = [result('A', { result: 'pass' }), result('B', { outside: 'faults', couldFire: false })];
  expect(judge(...mayFire).result).toBe('inconclusive');
  // Nothing was proved of the system, whatever watched the test.
  const watch = result('GamedayMetricsMissing', {
    result: 'pass',
    byDefault: true,
    annotations: { watches: 'the test' },
  });
  for (const all of [[unableToFire], [unableToFire, watch]])
    expect(judge(...all)).toMatchObject({ result: 'inconclusive', reasons: ['none of the alerts could have fired'] });
});

test('a rule that watches the test makes a run inconclusive, unless the scenario names it', () => {
  const annotations = { watches: 'the test, not the system' };
  const fired = {
    alert: 'CheckersMissing',
    result: 'fail',
    reason: 'fired',
    annotations,
  } as unknown as CriterionResult;
  expect(conclude({}, [{ ...fired, byDefault: true }]).result).toBe('inconclusive');
  expect(conclude({}, [fired]).result).toBe('fail');
});

test('what k6 found counts beside what the script said, and is open where the machine explains it', () => {
  const load = { exitCode: 110, logPath: 'logs/k6.log' } as RunRecord['load'];
  const criteria = [{ alert: 'A', result: 'pass' } as unknown as CriterionResult];
  const slow = { metric: 'http_req_duration', expression: 'p(95)<200', value: 250 };
  const judge = (exitCode: number, crossed: CrossedThreshold) =>
    conclude({ load: { ...load!, exitCode } }, criteria, [crossed]);
  expect(judge(110, slow).reasons).toEqual([
    'k6 crossed the threshold `p(95)<200` on http_req_duration: it was 250 ms',
    'the load script marked the test as failed (`exec.test.fail()`): see logs/k6.log',
  ]);
  expect(judge(99, slow).result).toBe('fail');
  const input = inputOf();
  const machine = { waiting: [], others: [], fsync: [[2000, 0.2] as const], timerDelay: [] };
  const { result, findings } = concludeRun({ ...input, machine, load: { ...input.load!, crossed: [slow] } });
  expect([result, findings![0]]).toMatchObject(['inconclusive', { kind: 'threshold', excuse: 'busy machine' }]);
});

test.each<[Result, Result, Result]>([
  ['fail', 'pass', 'fail'],
  ['inconclusive', 'pass', 'inconclusive'],
  ['inconclusive', 'fail', 'fail'],
])('a stored history that says %s, beside an alert that says %s: %s', (ofHistory, ofAlert, result) => {
  const input = inputOf({ alerts: [{ alert: 'A', result: ofAlert, reason: 'fired' }] });
  const verdict = concludeRun({ ...input, history: [{ result: ofHistory, text: 'it differs' }] });
  expect([verdict.result, verdict.reasons.at(-1)]).toEqual([result, 'it differs']);
});

test('reasons begin with what failed', () => {
  const criteria = [
    { alert: 'A', result: 'inconclusive', reason: 'no data' },
    { alert: 'B', result: 'fail', reason: 'fired' },
  ] as unknown as CriterionResult[];
  expect(conclude({ inconclusive: ['x'] }, criteria).reasons).toEqual(['B: fired', 'x', 'A: no data']);
});

test('a shared alert that cannot apply is marked as such, unless it was judged after all', () => {
  const inapplicable = ['A', 'B'].map((alert) => ({ alert, reason: 'no objective' }));
  const unable = { result: 'inconclusive', couldFire: false, reason: 'no series' } as const;
  const alerts = [
    { alert: 'A', result: 'fail', reason: 'fired' } as const,
    { alert: 'B', ...unable },
    { alert: 'C', ...unable },
  ];
  const { result, notJudged } = concludeRun(inputOf({ scenario: { inapplicable }, alerts }));
  expect(result).toBe('fail');
  expect(notJudged).toEqual([
    { alert: 'B', reason: 'no objective', applies: false },
    { alert: 'C', reason: 'no series' },
  ]);
});

/** Of a run in which a shared alert on stale reads had no series. */
function staleReadOf(metric: string, changes: Partial<RunRecord> = {}) {
  const input = inputOf({ alerts: [{ alert: 'StaleRead', result: 'inconclusive', couldFire: false, reason: 'none' }] });
  const summary = {
    ...input.load!.summary,
    metrics: [metric, 'operations'].map((name) => ({ name, values: { count: 9 } })),
  };
  return concludeRun({
    ...input,
    record: { ...input.record, checkers: undefined, ...changes },
    alerts: [{ name: 'StaleRead', isOwn: false, selectors: [{ name: 'k6_stale_reads_total', matchers: [] }] }],
    load: { ...input.load, summary },
  } as unknown as typeof input);
}

const CHECKED = { problems: {}, history: { besideLoad: { readers: 48, finalReads: 10 } } } as RunRecord['checkers'];

test("an alert on the library's operations does not apply to a plain script on a system without checkers", () => {
  const blindSpot = { alert: 'StaleRead', reason: 'none' };
  expect(staleReadOf('http_reqs').notJudged).toEqual([{ ...blindSpot, applies: false }]);
  expect(staleReadOf('operations_succeeded').notJudged).toEqual([blindSpot]);
  expect(staleReadOf('http_reqs', { checkers: CHECKED }).notJudged).toEqual([blindSpot]);
});

test('the evidence says why the checkers count more operations than the load', () => {
  expect(staleReadOf('operations_succeeded', { checkers: CHECKED }).findings.map(({ text }) => text)).toContain(
    'the checkers also judged 48 reads by the reader at each node and 10 final reads',
  );
});
