import { expect, test } from '@jest/globals';
import { commandLine } from '../commands/testing/command_line.ts';
import type { ClientsRecord } from '../model/clients.ts';
import type { RunRecord } from '../model/record.ts';
import type { AlertIfFaultLasted, Result } from '../model/verdict.ts';
import { screenOf } from '../report/testing/printed.ts';
import { dependenciesResult } from './result.ts';
import { type DependencyRow, hasFailedEarly, readRow, unrunRow } from './rows.ts';

const attempt = { service: 'redis', fault: 'kill' } as const;
const served = { requests: 100, failed: 0, unanswered: 0, p95Ms: 5, checks: 0, failedChecks: 0 };
const CLIENTS: ClientsRecord = { before: served, during: { ...served, failed: 61 }, isNoticed: true };

interface Changes {
  readonly clients?: Partial<ClientsRecord>;
  readonly fault?: object;
  readonly notJudged?: readonly object[];
  readonly result?: Result;
  readonly findings?: readonly object[];
  readonly differences?: readonly string[];
  readonly clue?: string;
  readonly isNearing?: true;
}

function row(outcomes: Record<string, AlertIfFaultLasted['outcome'] | undefined>, changes: Changes = {}) {
  const { clients, fault, notJudged, result = 'pass', clue, isNearing } = changes;
  const alerts = Object.entries(outcomes).flatMap(([alert, outcome]) =>
    outcome === undefined
      ? []
      : { alert, outcome, reason: 'why', isNearing, ...(outcome === 'fires' && { afterMs: 135_000 }) },
  );
  const { findings = result === 'pass' ? [] : [{ kind: 'recovery', result, text: 'the reason' }] } = changes;
  const differences = changes.differences?.map((text) => ({ text }));
  const record = {
    id: 'run',
    scenario: { notJudged },
    faults: [
      {
        name: 'dies',
        injectedAt: 5000,
        healedAt: 13_000,
        recoveredAt: 15_000,
        clientsServedAt: 15_000,
        effect: 'it died',
        ...fault,
      },
    ],
    clients: { ...CLIENTS, ...clients },
    inconclusive: [],
    clues: clue && [{ source: 'api', text: clue, count: 1 }],
    verdict: { result, criteria: [], findings, differences, ifFaultsLasted: [{ fault: 'dies', alerts }] },
  };
  return readRow(attempt, record as unknown as RunRecord);
}

const tableOf = (rows: readonly DependencyRow[]) => screenOf(dependenciesResult(rows, []));

test('only a failure that rests on the first seconds after the heal asks for a longer run', () => {
  const criteria = [{ alert: 'A', reason: 'it would fire', ifLasted: {} }];
  const supposed = { kind: 'alert', result: 'fail', text: 'A: it would fire' };
  const open = { kind: 'threshold', result: 'inconclusive' };
  const isEarly = (findings: { result: string; kind?: string }[], to = 19_000) =>
    hasFailedEarly({
      scenario: { objectives: { recovery: { value: 30 } } },
      faults: [{ healedAt: 13_000 }],
      load: { to },
      verdict: { result: findings[0]?.result ?? 'pass', criteria, findings },
    } as unknown as RunRecord);
  expect(isEarly([supposed])).toBe(true);
  expect(isEarly([open])).toBe(true);
  expect(isEarly([])).toBe(false);
  expect(isEarly([supposed], 47_000)).toBe(false);
  expect(isEarly([supposed, { ...open, result: 'fail' }])).toBe(false);
  expect(isEarly([open, { ...open, kind: 'load' }])).toBe(false);
});

test('an alert whose value moves towards its limit is not missing', () => {
  expect(row({ Queue: 'silent' }, { isNearing: true })).toMatchObject({
    lacksAlert: false,
    findings: ['redis was down, 61 % of the requests failed, and Queue would fire only later: why'],
  });
});

test('a missing alert is a finding', () => {
  expect(row({ Down: 'silent', Slow: 'silent' })).toMatchObject({
    lacksAlert: true,
    findings: ['redis was down, 61 % of the requests failed, and no alert would fire'],
  });
  expect(row({ Down: 'silent', Errors: 'fires' })).toMatchObject({ lacksAlert: false, findings: [] });
});

test.each([
  ['could not be judged', row({ Down: 'silent', Errors: 'unknown' })],
  ['may fire without the fault', row({ Errors: 'fires' }, { notJudged: [{ alert: 'Errors', reason: 'it flaps' }] })],
])('no alert is missed, and none is promised, if one %s', (_, { lacksAlert, findings }) => {
  expect(lacksAlert).toBe(false);
  expect(findings).toEqual([
    expect.stringContaining('unclear whether an alert would fire, since Errors could not be judged'),
  ]);
});

test('no alert is missed for a fault that the clients did not notice', () => {
  expect(row({ Down: 'silent' }, { clients: { isNoticed: false } })).toMatchObject({ lacksAlert: false, findings: [] });
});

test('no alert is missed while requests only wait, since a timeout may raise one', () => {
  const { lacksAlert, findings } = row({ Errors: 'silent' }, { clients: { hasHung: true } });
  expect(lacksAlert).toBe(false);
  expect(findings).toEqual([expect.stringContaining('too short for them to time out')]);
});

const failing = (kind: string, text: string, subject?: string) => ({ kind, result: 'fail', text, subject });

test('a row says what was seen, and its best clue', () => {
  const notBack = { result: 'fail', text: '30 s later, 61 % of the requests failed' };
  const findings = [
    failing('alert', 'Errors: it fired'),
    failing('recovery', `not back after "dies": ${notBack.text}`),
  ];
  const changes = { fault: { notBack }, result: 'fail', findings, clue: 'ERROR NOSCRIPT in 12 ms' } as const;
  expect(row({ Errors: 'fires' }, changes).findings).toEqual([
    'redis kill: did not recover after the heal: 30 s later, 61 % of the requests failed',
    'redis kill: api logs: ERROR NOSCRIPT in 12 ms',
  ]);
  const differences = ['api: logs "ERROR NOSCRIPT in 3 ms" 15 times a second'];
  expect(row({ Errors: 'fires' }, { ...changes, differences }).findings.slice(1)).toEqual([
    `redis kill: ${differences[0]}`,
  ]);
});

test('a row whose work stands still has not come back, and says so once', () => {
  const differences = ['worker: its jobs stopped'];
  const findings = [failing('recovery', `${differences[0]} after the fault`, 'worker')];
  expect(row({ Errors: 'fires' }, { result: 'fail', findings, differences })).toMatchObject({
    backAfterMs: undefined,
    findings: ['redis kill: worker: its jobs stopped after the fault'],
  });
});

test('the table has the remarks, and the thresholds that were suspended', () => {
  const findings = [
    { kind: 'exit', result: 'pass', text: 'worker exited', isRemark: true },
    { kind: 'threshold', result: 'not judged', subject: 'checks' },
  ];
  const table = tableOf([row({ Errors: 'fires' }, { findings })]);
  expect(table).toMatch(/redis kill: worker exited$.*^! {2}redis .*suspended .* on checks$.*PASS/ms);
});

test('a row without an alert has no tick', () => {
  const table = tableOf([row({ Down: 'silent' })]);
  expect(table).toMatch(/^! {2}redis .*^! PASS .*^ {2}1 fault: 1 pass; 1 would raise no alert$/ms);
});

test('rows without an effect, without a baseline or without a run show no figures', () => {
  const rows = [
    row({ Errors: 'fires' }),
    row({ Down: 'silent' }, { result: 'inconclusive', fault: { noEffect: 'it went on running' } }),
    row({ Down: 'silent' }, { result: 'inconclusive', clients: { noBaseline: 'it failed before' } }),
    unrunRow(attempt),
  ];
  expect(tableOf(rows).split('\n')).toEqual([
    'what the rows found',
    '  redis kill: it went on running',
    '  redis kill: it failed before',
    '',
    '   service  fault  failed  p95          first alert, if it lasted  recovered',
    '✔  redis    kill   61 %    5 ms → 5 ms  Errors after 2 min 15 s    after 2 s',
    '?  redis    kill   –       –            –                          not judged',
    '?  redis    kill   –       –            –                          not judged',
    '–  redis    kill   –       –            –                          not run',
    '',
    expect.stringMatching(/^\? INCONCLUSIVE /),
    '  4 faults: 1 pass, 2 inconclusive, 1 without a verdict',
  ]);
});

test('a reason that all rows give is said once', () => {
  const rows = (['kill', 'slow'] as const).map((fault) => unrunRow({ ...attempt, fault }, [`redis ${fault}: why`]));
  expect(tableOf(rows)).toMatch(/found\n {2}all rows: why\n\n/);
});

test.each([
  [['kv/smoke', '--dependencies'], 'no service that kv depends on'],
  [['kv', '--only', 'redis'], 'takes the load of one scenario'],
  [['--dependencies'], 'name a k6 script'],
  [['kv/smoke', '--dependencies', '--observe'], 'cannot be used with'],
])('run %j is refused', async (words, text) => {
  expect(await commandLine(['run', ...words])).toMatchObject({ code: 2, stderr: expect.stringContaining(text) });
});
