import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../tools/testing/folders.ts';
import { screenOf } from '../report/testing/printed.ts';
import { ACCEPTED_FILE, readAcceptances } from './accepted.ts';
import type { RowResult } from './audit.ts';
import { findingsOf } from './findings.ts';
import { auditResult } from './result.ts';
import { unrunRow } from './rows.ts';
import { attempt, judgedRow, NOT_BACK } from './testing/rows.ts';

const folder = folderForEachTest();
const PAGES = { Errors: 'fires' } as const;
const killed = judgedRow(PAGES, NOT_BACK);
const moved = judgedRow(PAGES, { ...NOT_BACK, row: { fault: 'failover' }, clue: 'The client is closed after 7 ms' });
const idsOf = (results: readonly RowResult[], accepted = {}) =>
  findingsOf(results, new Map(Object.entries(accepted))).map(
    ({ ids, fails }) => `${ids.join(' ')}${fails ? ' fails' : ''}`,
  );

function page(results: readonly RowResult[], accepted = {}) {
  const acceptances = new Map<string, string>(Object.entries(accepted));
  const leftOut = [{ name: 'api-deploy', reason: 'there is no git repository' }];
  const findings = findingsOf(results, acceptances);
  return screenOf(auditResult({ title: 'Audit', results, leftOut, acceptances, findings }, []), 200);
}

test('one cause is one finding, and another cause or service is another', () => {
  expect(idsOf([killed, moved])).toEqual(['redis-kill/no-recovery redis-failover/no-recovery fails']);
  const stale = judgedRow(PAGES, { ...NOT_BACK, row: { fault: 'failover' }, clue: 'Redis did not answer' });
  const other = judgedRow(PAGES, { ...NOT_BACK, row: { service: 'cache' } });
  expect(idsOf([killed, stale, other])).toHaveLength(3);
});

test('findings are ranked by harm, whatever the order of the rows', () => {
  const fails = (kind: string) => ({ result: 'fail', findings: [{ kind, result: 'fail', text: 'why' }] }) as const;
  const results = [
    judgedRow({ Down: 'silent' }, { row: { fault: 'slow' } }),
    judgedRow(PAGES, { row: { fault: 'pause' }, clients: { hasHung: true } }),
    judgedRow(PAGES, { row: { fault: 'disk-full' }, ...fails('exit') }),
    killed,
    judgedRow(PAGES, { row: { fault: 'failover' }, ...fails('threshold') }),
  ];
  expect(idsOf(results)).toEqual([
    'redis-failover/wrong-data fails',
    'redis-kill/no-recovery fails',
    'redis-disk-full/crash fails',
    'redis-pause/no-timeout',
    'redis-slow/unpaged',
  ]);
});

test('a wrong metric is one finding for all rows, and a missing page says what the closest alert read', () => {
  const untrusted = ['a_total', 'b_total'].map((name) => ({ kind: 'falls', job: 'api', names: [name], cause: name }));
  const readings = [{ alert: 'Down', selectors: [{ selector: 'up', as: 'level', before: [1], during: [0, 1] }] }];
  const results = (['kill', 'pause'] as const).map((fault) => {
    const findings = [{ kind: 'coverage', result: 'pass', text: 'a_total went down', isRemark: true }];
    const { row, run } = judgedRow({ Down: 'silent' }, { row: { fault }, findings });
    return {
      row,
      run: { record: { ...run.record, verdict: { ...run.record.verdict, untrusted, readings } } },
    } as never;
  });
  expect(findingsOf(results, new Map())).toMatchObject([
    { ids: ['api/wrong-metric'], fails: false, rows: ['redis-kill', 'redis-pause'] },
    { harm: 'unpaged', cause: 'Down read `up` (1 before, 0 to 1 during).' },
  ]);
});

const served = { requests: 70, failed: 70, unanswered: 0, p95Ms: 4000, checks: 0, failedChecks: 0 };

test('requests that a timeout ends have one, however long they wait', () => {
  const paused = (p95Ms: number) =>
    judgedRow(PAGES, {
      row: { fault: 'pause', faultMs: 8000 },
      clients: { hasHung: true, during: { ...served, p95Ms } },
    });
  expect([idsOf([paused(4000)]), idsOf([paused(7000)])]).toEqual([[], ['redis-pause/no-timeout']]);
});

test('requests that queue before a slow service do not show that a timeout is missing', () => {
  const clients = { hasHung: true, during: { ...served, p95Ms: 7000 } } as const;
  expect(idsOf([judgedRow(PAGES, { row: { fault: 'slow', faultMs: 8000 }, clients })])).toEqual([]);
});

test('calls are a retry storm only if they outgrow the requests', () => {
  const refused = (requests: number, during: number) =>
    judgedRow(PAGES, {
      row: { service: 'pay', fault: 'http-429' },
      fault: { callRates: [{ caller: 'api', before: 20, during }] },
      clients: { during: { ...served, requests } },
    });
  expect(idsOf([refused(140, 400)])).toEqual(['pay-http-429/retry-storm']);
  expect(idsOf([refused(140, 80)])).toEqual([]);
  expect(idsOf([refused(2800, 400)])).toEqual([]);
});

test('a throughput that falls is a collapse only if the limit is that of the service', () => {
  const beyondLimit = (isAtLeast: boolean) => {
    const limit = { kind: isAtLeast ? 'machine' : 'pool', text: 'it is full', notes: [] };
    const rates = { requestsPerSecond: 400, failsAt: 430, beyond: { servedPerSecond: 100, failedShare: 0 } };
    const capacity = { ...rates, isAtLeast, limit, counted: 'requests', conditions: [], earlyAlerts: [], curve: [] };
    const verdict = { result: 'pass', criteria: [], findings: [], capacity };
    return judgedRow({}, { row: { fault: 'capacity' }, record: { verdict } });
  };
  expect([idsOf([beyondLimit(false)]), idsOf([beyondLimit(true)])]).toEqual([['capacity/collapse'], []]);
});

test('an accepted finding does not fail, and accepts neither another row nor another harm', () => {
  expect(idsOf([killed, moved], { 'redis-kill/no-recovery': 'why' })).toEqual([
    'redis-failover/no-recovery fails',
    'redis-kill/no-recovery',
  ]);
  expect(idsOf([killed, moved], { 'redis-*/no-recovery': 'why' }).join()).not.toContain('fails');
  expect(idsOf([killed], { 'redis-kill/crash': 'why' })).toEqual(['redis-kill/no-recovery fails']);
});

test('an exit on a full disk is named with its cause, and fails nothing', () => {
  const exitsUnderFaults = [{ name: 'redis', how: 'exited with code 1', cause: 'ENOSPC' }];
  const full = judgedRow(PAGES, { row: { fault: 'disk-full' }, record: { exitsUnderFaults } });
  expect(findingsOf([full], new Map())).toMatchObject([{ harm: 'exit', fails: false, cause: 'It logged "ENOSPC".' }]);
});

test('an accepted finding hides no crash in the same row', () => {
  const crashed = judgedRow(PAGES, {
    ...NOT_BACK,
    findings: [...NOT_BACK.findings, { kind: 'exit', result: 'fail', text: 'api exited' }],
  });
  expect(idsOf([crashed])).toEqual(['redis-kill/no-recovery redis-kill/crash fails']);
  expect(idsOf([crashed], { 'redis-kill/no-recovery': 'why' })[0]).toBe('redis-kill/crash fails');
});

test('an audit without a row does not pass, and a row without a verdict cannot be accepted', () => {
  expect(page([])).toMatch(/NO VERDICT +No row/);
  const refused = { row: unrunRow(attempt, ['redis kill: it cannot be killed']) };
  expect(findingsOf([refused], new Map([['*/*', 'all']]))).toMatchObject([
    { result: 'inconclusive', accepted: undefined },
  ]);
});

test('the page has the worst row first, its cause, what was left out, and how to accept', () => {
  const text = page([
    judgedRow(PAGES, { row: { fault: 'pause' } }),
    killed,
    { row: unrunRow({ ...attempt, fault: 'slow' }) },
  ]);
  expect(text).toMatch(
    /^✘ +redis is down +61 % fail +no +after 2 min 15 s, by Errors +api logged "The client is closed.*\n✔ +redis is paused.*\n– +redis is slow +not run/m,
  );
  expect(text).toContain('api-deploy: there is no git repository');
  expect(text).toContain('redis-kill/no-recovery: your reason');
  expect(text).toMatch(/^✘ FAIL +The service did not recover after redis was killed/m);
});

test('the page passes with accepted findings, and names an entry that is no longer needed', () => {
  const accepted = { 'redis-kill/no-recovery': 'Redis goes in March', 'redis-pause/crash': 'x', 'db-kill/crash': 'x' };
  const text = page([killed, judgedRow(PAGES, { row: { fault: 'pause' } })], accepted);
  expect(text).toMatch(
    /Accepted: Redis goes in March.*remove from \S+ redis-pause\/crash\n.*PASS +Nothing fails that you/s,
  );
});

test('a row that was not run, or not judged, keeps the audit from passing', () => {
  expect(page([judgedRow(PAGES), { row: unrunRow({ ...attempt, fault: 'slow' }) }])).toMatch(
    /NO VERDICT +redis-slow was not run/,
  );
  const unstruck = judgedRow(PAGES, { result: 'inconclusive', fault: { noEffect: 'it went on running' } });
  expect(page([unstruck])).toMatch(/INCONCLUSIVE +Not judged when redis is down: it went on running/);
});

function read(text: string) {
  writeFileSync(join(folder, ACCEPTED_FILE), text);
  return Object.fromEntries(readAcceptances(folder));
}

test('the file may be missing, empty, commented, or saved on Windows', () => {
  expect(readAcceptances(folder).size).toBe(0);
  expect(read('# none yet\n')).toEqual({});
  expect(read('\ufeffredis-kill/crash: "see: ticket 7"\r\n')).toEqual({ 'redis-kill/crash': 'see: ticket 7' });
});

test.each([
  ['a/b: why\nredis-kill/crash:\n', ':2: redis-kill/crash needs a reason'],
  ['redis-kill: why', 'is not the id of a finding'],
  ['- redis-kill/crash', 'expected ids with their reasons'],
])('%j is refused', (text, message) => {
  expect(() => read(text)).toThrow(message);
});

test('the findings of Kubernetes have its causes, and a rollout and an eviction share one', () => {
  const replaced = (way: 'rollout' | 'evict', text: string, more: object) => {
    const supervised = { way, service: 'api', flaws: { stop: 'api has no preStop hook' } };
    const findings = [{ kind: 'fault', result: 'fail', subject: 'dies', text }];
    const fault = { kind: way, rollout: { supervised, phases: [], ...more } };
    return judgedRow(PAGES, { row: { service: 'api', fault: way }, result: 'fail', findings, fault });
  };
  const phases = [{ kind: 'stop', from: 0, clients: { requests: 9, failed: 2, dropped: 2 } }];
  const rolled = replaced('rollout', '2 requests failed while the pods of api were rolled out', { phases });
  const evicted = replaced('evict', '2 requests failed while the pods of api were evicted', { phases });
  const blocked = replaced('evict', 'no drain', { stopped: { result: 'fail', text: 'no drain', cause: 'the budget' } });
  expect(idsOf([rolled, evicted])).toEqual(['api-rollout/dropped-requests api-evict/dropped-requests fails']);
  expect(findingsOf([blocked, rolled], new Map())).toMatchObject([
    { id: 'api-rollout/dropped-requests', cause: 'api has no preStop hook.' },
    { id: 'api-evict/blocked-drain', text: 'No drain.', cause: 'The budget.' },
  ]);
});

test('a monitor that scrapes nothing is one finding for all rows', () => {
  const deadMonitors = [{ kind: 'ServiceMonitor', name: 'api', cause: 'it selects app=backend' }];
  const results = (['kill', 'pause'] as const).map((fault) => {
    const findings = [{ kind: 'monitor', result: 'inconclusive', text: 'scrapes nothing' }];
    const { row, run } = judgedRow(PAGES, { row: { fault }, result: 'inconclusive', findings });
    return { row, run: { record: { ...run.record, deadMonitors } } };
  });
  expect(findingsOf(results, new Map())).toMatchObject([
    { ids: ['api/dead-monitor'], result: 'inconclusive', cause: 'it selects app=backend' },
  ]);
});
