import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { reasonsOf } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult, Verdict } from '../model/verdict.ts';
import { withFindings } from './older_verdict.ts';

interface Rule {
  readonly alert?: string;
  readonly expr: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
}

/** The alert as the project's own rules have it, having fired. */
function failed(alert: string, file = 'gameday'): CriterionResult {
  const text = readFileSync(new URL(`../../alerts/${file}.rules.yml`, import.meta.url), 'utf8');
  const { groups } = parse(text) as { groups: { rules: Rule[] }[] };
  const { expr, labels, annotations } = groups.flatMap(({ rules }) => rules).find((rule) => rule.alert === alert)!;
  const firing = [{ from: 11_000, to: 12_000, labels: {}, peak: 1 }];
  const window = { from: 0, to: 30_000 };
  return {
    alert,
    result: 'fail',
    reason: 'fired',
    expr,
    labels,
    annotations,
    firing,
    window,
  } as unknown as CriterionResult;
}

function runWith(criteria: readonly CriterionResult[], more: Partial<Verdict> = {}, others: Partial<RunRecord> = {}) {
  const reasons = criteria.map(({ alert, reason }) => `${alert}: ${reason}`);
  const verdict = { result: 'fail', criteria, reasons, judgedAt: 0, ...more };
  return {
    phases: [{ name: 'loading', from: 0, to: 20_000 }],
    faults: [],
    scenario: {},
    ...others,
    verdict,
  } as unknown as RunRecord;
}

const alertsOf = (record: RunRecord) => withFindings(record).verdict!.reasons.map((text) => text.split(':')[0]);

test('lost data comes before unavailability, that before latency, and the rest last', () => {
  const criteria = [
    failed('LoadIterationsDropped'),
    failed('WriteLatencyHigh'),
    failed('ErrorBudgetSpent', 'slo'),
    failed('KvNoLeader', 'kv'),
    failed('KvDiverged', 'kv'),
    failed('StaleRead'),
  ];
  expect(alertsOf(runWith(criteria))).toEqual([
    ...['KvDiverged', 'StaleRead'],
    ...['ErrorBudgetSpent', 'KvNoLeader'],
    ...['WriteLatencyHigh', 'LoadIterationsDropped'],
  ]);
});

test('a lost write comes before what it explains, whichever began first', () => {
  const lost = { ...failed('AcknowledgedWriteLost'), provenBy: { from: 60_000, to: 61_000, nodes: [0] } };
  expect(alertsOf(runWith([failed('StaleRead'), lost]))).toEqual(['AcknowledgedWriteLost', 'StaleRead']);
});

test('two criteria that fail by the same firing give one reason', () => {
  const { verdict } = withFindings(runWith([failed('StaleRead'), { ...failed('StaleRead'), during: 'kill' }]));
  expect(verdict).toMatchObject({ reasons: [expect.stringMatching(/^StaleRead: /)], failures: 1, result: 'fail' });
});

test('of equally grave ones, what happened first comes first', () => {
  const at = (from: number) => ({ from, to: from + 1000, nodes: [0] });
  const criteria = [
    failed('StaleRead'),
    { ...failed('NotLinearizable'), provenBy: at(9000) },
    failed('StatesDiverged'),
  ];
  expect(alertsOf(runWith(criteria))).toEqual(['NotLinearizable', 'StaleRead', 'StatesDiverged']);
});

test('an alert that should have fired and did not is no damage', () => {
  const silent = { ...failed('StaleRead'), firing: [] };
  expect(alertsOf(runWith([silent, failed('WriteLatencyHigh')]))).toEqual(['WriteLatencyHigh', 'StaleRead']);
});

test('thresholds of k6 stand with the alerts that say the same', () => {
  const crossed = (expression: string, metric: string) =>
    `k6 crossed the threshold \`${expression}\` on ${metric}, which comes from the objectives: it was 7`;
  const reasons = [
    crossed('p(99)<100', 'operation_duration{operation:write}'),
    crossed('count<=3', 'operations{outcome:failed}'),
    crossed('count==0', 'stale_reads'),
    'the fault "x" of the scenario was never injected',
  ];
  const record = withFindings(runWith([], { reasons }));
  expect(record.verdict!.reasons).toEqual([reasons[2], reasons[1], reasons[0], reasons[3]]);
  expect(reasonsOf(record.verdict!).map(({ result }) => result)).toEqual(['fail', 'fail', 'fail', 'inconclusive']);
});

test('a threshold of k6 does not repeat an alert that failed', () => {
  const crossed = (metric: string) => `k6 crossed the threshold \`count==0\` on ${metric}: it was 7`;
  const reasons = ['StaleRead: fired', crossed('stale_reads'), crossed('duplicate_writes')];
  const { verdict } = withFindings(runWith([failed('StaleRead')], { reasons, failures: 3 }));
  expect(verdict).toMatchObject({ reasons: [reasons[0], reasons[2]], failures: 2 });
  // Nor one that a busy machine left open.
  const open = { ...failed('StaleRead'), result: 'inconclusive' as const };
  expect(withFindings(runWith([open], { reasons, failures: 0 })).verdict!.reasons).toHaveLength(2);
});

test('what makes a run inconclusive never comes before what makes it fail; its cause comes before the criteria', () => {
  const open = { ...failed('StaleRead'), result: 'inconclusive' as const, reason: 'no data', firing: [] };
  const reasons = ['WriteLatencyHigh: fired', 'StaleRead: no data', 'the load never started'];
  const record = runWith([open, failed('WriteLatencyHigh')], { reasons, failures: 1 });
  expect(withFindings(record).verdict!.reasons).toEqual([reasons[0], reasons[2], reasons[1]]);
});

test('in a run that was interrupted nothing has made it fail', () => {
  const record = runWith([failed('StaleRead')], { result: 'inconclusive' });
  expect(reasonsOf(withFindings(record).verdict!).map(({ result }) => result)).toEqual(['inconclusive']);
});

test('the record of an earlier version is dated by what proves its alerts, and the second time nothing changes', () => {
  const lost = {
    ...failed('AcknowledgedWriteLost'),
    reason: 'fired for 3 s (+21 s to +24 s) 6 s after the fault "kill" was over',
  };
  const operation = { process: 1, operation: 'update', start: 12_000, end: 12_400, node: 2 };
  const checkers = { problems: {}, durability: { lostWrites: 1, lost: [{ operation }] } };
  const faults = [{ name: 'kill', injectedAt: 10_000, healedAt: 13_000 }];
  const record = withFindings(
    runWith([lost], {}, { checkers, faults, scenario: { objectives: {} } } as unknown as RunRecord),
  );
  expect(record.verdict!.reasons).toEqual([
    'AcknowledgedWriteLost: at least 1 acknowledged write is lost, acknowledged at +12 s during the fault "kill"',
  ]);
  expect(record.verdict!.criteria[0]).toMatchObject({
    provenBy: { from: 12_000, to: 12_400, nodes: [2] },
    faultsActive: ['kill'],
  });
  expect(withFindings(record)).toEqual(record);
});
