import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import type { Verdict } from '../model/verdict.ts';
import { excusedCriterion } from './excuses.ts';
import { findTimeouts, forecasts } from './short_timeout.ts';
import { inputOf } from './testing/evidence.ts';

const FIRED = { result: 'fail', firing: [{}], faultsActive: ['f'], reason: '' };
const ANSWERS = {
  criteria: [
    { ...FIRED, alert: 'Down', expr: 'up == 0' },
    { ...FIRED, alert: 'Errors', expr: 'errors > 1' },
    { ...FIRED, alert: 'Down', expr: 'up == 0', expect: 'silent', result: 'pass' },
  ],
  ifFaultsLasted: [
    {
      fault: 'f',
      alerts: [
        { alert: 'Down', outcome: 'fires', reason: '' },
        { alert: 'Errors', outcome: 'fires', reason: '' },
        { alert: 'Backlog', outcome: 'silent', reason: 'silent, because its series disappear during the fault' },
      ],
    },
  ],
} as unknown as Verdict;
const KEPT = ['fail', 'fail', 'pass', 'fires', 'fires', 'silent'];
const TAKEN_BACK = ['inconclusive', 'fail', 'pass', 'unknown', 'fires', 'unknown'];

test.each([
  ['an exporter waits for a slow service', 'latency', ['redis-exporter:9121'], [], TAKEN_BACK],
  ['an exporter waits for a paused service', 'pause', ['redis-exporter:9121'], [], TAKEN_BACK],
  ['the paused service is a target', 'pause', ['redis-exporter:9121', 'shop-redis-1:80'], [], KEPT],
  ['another target refuses', 'kill', ['redis-exporter:9121'], ['api:80'], KEPT],
  ['no scrape is late', 'latency', [], [], KEPT],
])('if %s', async (_, kind, late, refusing, expected) => {
  const query = async (expr: string) =>
    (expr.includes('>=') ? late : refusing).map((instance) => ({ labels: { instance }, value: 5, timeMs: 0 }));
  const faults = [{ name: 'f', kind, target: 'redis', injectedAt: 5000, healedAt: 13_000 }];
  const record = { teamIntervals: {}, nodes: [], faults } as unknown as RunRecord;
  const timeouts = await findTimeouts({ query }, record);
  const criteria = ANSWERS.criteria.map((criterion) => excusedCriterion(criterion, { ...inputOf(), timeouts }));
  const outcomes = forecasts(ANSWERS, timeouts)![0]!.alerts.map(({ outcome }) => outcome);
  expect([...criteria.map(({ result }) => result), ...outcomes]).toEqual(expected);
});
