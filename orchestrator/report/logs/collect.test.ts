import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { inflateSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { newSecret } from '../../model/secret.ts';
import { syntheticRecord } from '../testdata/synthetic.ts';
import { at, failingBy, type Logged, losingWrites, writeLogs } from '../testing/logged_run.ts';
import { collectLogs } from './collect.ts';
import { findFailureTimes } from './failure_times.ts';

const directory = folderForEachTest();

function collected(record: RunRecord, logs: Record<string, Logged[]>) {
  writeLogs(directory, logs);
  return collectLogs(record, directory, findFailureTimes(record));
}

async function clueTexts(record: RunRecord, lines: Logged[]) {
  return (await collected(record, { 'node_0.log': lines })).clues?.map(({ text }) => text);
}

const eachSecond = (text: (second: number) => string) =>
  Array.from({ length: 60 }, (_, second): Logged => [second, text(second)]);

function fault(kind: FaultRecord['kind'], from: number): FaultRecord {
  return {
    name: kind,
    kind,
    target: 'node:0',
    node: 0,
    injectedAt: at(from),
    healedAt: at(from + 2),
    recoveredAt: at(from + 3),
  };
}

test('a clue is new: no usual error, no line of the start and none of the shutdown', async () => {
  const { clues } = await collected(losingWrites(20, 30), {
    'node_0.log': [
      [-3, 'listening on 4001'],
      ...eachSecond((n) => `ERROR cache miss for k${n}`),
      [31, 'listening on 4002'],
      [72, 'FATAL bye'],
    ],
    'node_1.agent.log': [
      [-3, 'ready'],
      [30, '12:00:30.123 starting afresh'],
    ],
    'prometheus.log': [[30, 'error in a tool']],
  });
  expect(clues).toEqual([
    {
      at: at(30),
      source: 'agent of node 1',
      isOfMember: true,
      file: 'logs/node_1.agent.log',
      line: 2,
      text: 'starting afresh',
      count: 1,
    },
  ]);
});

test('what a follower logs at its start is news from the former leader', async () => {
  const logs: Record<string, Logged[]> = { 'node_0.log': [[30, 'full sync']], 'node_1.log': [[-3, 'full sync']] };
  expect((await collected(losingWrites(20, 30), logs)).clues).toMatchObject([{ source: 'node 0' }]);
});

test("a follower's start may last into the load, but what it repeats there is routine", async () => {
  const sourcesWith = async (...seconds: number[]) => {
    const follower = seconds.map((second): Logged => [second, 'full sync']);
    const { clues } = await collected(losingWrites(20, 30), {
      'node_0.log': [[30, 'full sync']],
      'node_1.log': follower,
    });
    return clues!.map(({ source }) => source);
  };
  expect(await sourcesWith(2)).toEqual(['node 0']);
  expect(await sourcesWith(2, 4)).toEqual([]);
  expect(await sourcesWith(12)).toEqual([]);
});

test('data that are dropped some time after the last lost write still rank above symptoms', async () => {
  const lines: Logged[] = [
    [20, 'connection lost'],
    [40, 'discarding 12 entries'],
  ];
  expect(await clueTexts(losingWrites(20, 30), lines)).toEqual(['discarding 12 entries', 'connection lost']);
});

test('a loss of all earlier writes is dated by the last one', async () => {
  const lines = eachSecond((n) => `WARN slow client ${n}`);
  expect(await clueTexts(losingWrites(0, 30), [...lines, [30, 'starting afresh']])).toEqual(['starting afresh']);
});

test('a loss that goes on from the start has the error that does', async () => {
  const lines = [...eachSecond(() => 'queue is full, dropping a write'), ...eachSecond(() => 'tick')];
  expect(await clueTexts(losingWrites(0, 59), lines)).toEqual(['queue is full, dropping a write']);
});

test('without a good time to compare with, the routine of the load is no clue', async () => {
  const lines = [...eachSecond(() => 'GET /cart 200'), ...eachSecond(() => 'GET /cart 500')];
  expect(await clueTexts(failingBy({}), lines)).toEqual(['GET /cart 500']);
});

test('the cause of an alert may come before it is pending', async () => {
  const span = (from: number, to: number) => [{ from: at(from), to: at(to), labels: {}, peak: 1 }];
  const record = failingBy({ pending: span(30, 50), firing: span(50, 55) });
  expect(
    await clueTexts(record, [
      [5, 'warmed up'],
      [22, 'compaction is off'],
    ]),
  ).toEqual(['compaction is off']);
});

test('the shutdown that a fault orders is no clue, unless it goes wrong', async () => {
  const record = { ...losingWrites(20, 30), faults: [fault('restart', 30)] };
  const lines: Logged[] = [
    [30.1, 'got SIGTERM'],
    [30.1, 'WARN closing'],
    [30.2, 'cannot save'],
    [72, 'WARN closing'],
  ];
  expect(await clueTexts(record, lines)).toEqual(['cannot save']);
});

test('what an earlier, harmless fault logged too comes last', async () => {
  const record = { ...losingWrites(40, 41), faults: [fault('kill', 10), fault('kill', 40)] };
  const lines: Logged[] = [
    [12, 'ERROR unclean stop'],
    [42, 'ERROR unclean stop'],
    [42, 'WARN index is short'],
  ];
  expect(await clueTexts(record, lines)).toEqual(['WARN index is short', 'ERROR unclean stop']);
});

test('a loss of data ranks above symptoms, and a stack is no clue', async () => {
  const lines: Logged[] = [
    [20, 'ERROR connection refused'],
    [20, '    at open (file.js:1:2)'],
    [21, 'hello'],
    [25, 'discarding 12 entries'],
  ];
  expect(await clueTexts(losingWrites(20, 30), lines)).toEqual([
    'discarding 12 entries',
    'ERROR connection refused',
    'hello',
  ]);
});

test('a run that passed has its logs, without the secret, and no clues', async () => {
  const { clues, packs } = await collected(syntheticRecord('pass'), { 'node_0.log': [[2, `ERROR in ${newSecret()}`]] });
  expect(clues).toBeUndefined();
  expect(JSON.parse(inflateSync(Buffer.from(packs[0]!, 'base64')).toString())).toEqual([
    [2000, 1, -1, `ERROR in ${'REDACTED'.padEnd(40, 'X')}`],
  ]);
});

test('an older run has its lines without times, and claims nothing about them', async () => {
  const record = losingWrites(20, 30);
  writeLogs(directory, { 'node_0.log': [[25, 'ERROR']] });
  rmSync(join(directory, 'logs/marks.ndjson'));
  const { clues, data } = await collectLogs(record, directory, findFailureTimes(record));
  expect(clues).toBeUndefined();
  expect(data.end.text).toContain('no times');
  expect(data.sources[0]!.packs).toMatchObject([{ from: data.end.at, count: 1 }]);
});

test.each([-3, 3])('an error that fills the failure is a clue, although it occurred once at %i s', async (second) => {
  const lines = eachSecond(() => 'ERROR pool is empty').slice(20, 30);
  expect(await clueTexts(losingWrites(20, 30), [[second, 'ERROR pool is empty'], ...lines])).toEqual([
    'ERROR pool is empty',
  ]);
});

test.each([
  ['Python', ['Traceback (most recent call last):', '    assert handle_error(e)', 'db.OperationalError: locked']],
  [
    'Java',
    [
      'ERROR request failed',
      'Caused by: a.WrapException: no',
      '\tat a.b(C.java:1)',
      'Caused by: b.PoolException: all are busy',
    ],
  ],
  ['nginx', ['"GET /a HTTP/1.1" 502 12', '[alert] 7#7: worker_connections are not enough']],
])('the best clue of %s is the root cause', async (_, texts) => {
  const found = await clueTexts(
    losingWrites(20, 30),
    texts.map((text) => [20, text]),
  );
  expect(found![0]).toBe(texts.at(-1));
});

test('neither a served request nor an ordinary line long after the failure is a clue', async () => {
  expect(
    await clueTexts(losingWrites(20, 30), [
      [25, 'GET /users/ivan 200'],
      [59, 'rotating files'],
    ]),
  ).toEqual([]);
});

test("an error that only Gameday's probe provoked is no clue", async () => {
  const { clues } = await collected(losingWrites(20, 30), {
    'node_1.log': [
      [21, 'ERROR a standby takes no writes'],
      [22, 'promoted'],
    ],
    'bridge.log': [[21, "Gameday's probe: node 1: `write` failed: a standby takes no writes"]],
  });
  expect(clues).toMatchObject([{ text: 'promoted' }]);
});

test('the replica that differs may warn in the words of its first start', async () => {
  const warns: Logged[] = [
    [-3, 'listening'],
    [-3, 'WARN got 1, expected 0'],
    [25, 'listening'],
    [25, 'WARN got 58, expected 31'],
  ];
  const checkers = { convergence: { nodes: [0, 1, 2], odd: [2] } };
  const { clues } = await collected({ ...losingWrites(20, 30), checkers } as unknown as RunRecord, {
    'node_0.log': [[20, 'java.io.IOException: Channel is not open']],
    'node_1.log': warns,
    'node_2.log': warns,
  });
  expect(clues!.map(({ source, text }) => `${source}: ${text}`)).toEqual([
    'node 2: WARN got 58, expected 31',
    'node 0: java.io.IOException: Channel is not open',
  ]);
});

test('what goes on after the heal ranks above what ended with the fault', async () => {
  const record = { ...failingBy({}), faults: [fault('kill', 20)] };
  const verdict = { ...record.verdict!, findings: [{ kind: 'recovery', result: 'fail', text: 'not back' } as const] };
  const lines: Logged[] = [[20, 'ERROR no route'], ...eachSecond(() => 'ERROR no script').slice(30)];
  expect(await clueTexts({ ...record, verdict }, lines)).toEqual(['ERROR no script', 'ERROR no route']);
});

test('a difference gives the clues its member and its time', async () => {
  const record = { ...failingBy({}), faults: [fault('kill', 20)] };
  const differences = [{ kind: 'stopped', subject: 'worker', span: { from: at(30), to: at(60) } }];
  const { clues } = await collected(
    { ...record, verdict: { ...record.verdict, differences } } as unknown as RunRecord,
    {
      'container-api.log': [[20, 'ERROR no route']],
      'container-worker-2.log': [[21, 'WARN the consumer was cancelled']],
    },
  );
  expect(clues!.map(({ source }) => source)).toEqual(['worker-2', 'api']);
});

test('the clues look around the start of the worst incident', async () => {
  const incident = { cause: 'none', symptoms: ['errors'], routes: [], text: '' } as const;
  const incidents = [
    { ...incident, from: at(10), to: at(12) },
    { ...incident, from: at(30), to: at(60) },
  ];
  const lines: Logged[] = [
    [10, 'rotating the index'],
    [29, 'reloading the configuration'],
    [55, 'sweeping sessions'],
  ];
  expect(await clueTexts({ ...failingBy({}), faults: [], incidents }, lines)).toEqual(['reloading the configuration']);
});

test('where data are lost, what a member says of its data at each start is the cause', async () => {
  const start = (second: number): Logged[] => [
    [second, 'listening, data directory /var/data'],
    [second, 'started without any data'],
  ];
  const record = { ...losingWrites(0, 30), faults: [fault('kill', 30)] };
  const { clues } = await collected(record, {
    'node_0.log': [...start(-3), ...start(32)],
    'bridge.log': [[30, 'node 0: `write` failed: connect ECONNREFUSED']],
  });
  expect(clues).toMatchObject([{ text: 'started without any data', isOfMember: true }]);
});

test('a member that has explained itself leaves no room for the routine and the start of healthy ones', async () => {
  const members = ['node 0', 'nginx', 'redis'].map((name, position) => ({
    name,
    log: `logs/container-${position === 0 ? 'api' : name}.log`,
    states: [],
  }));
  const record = { ...failingBy({}), members, faults: [{ ...fault('kill', 20), name: 'redis' }] };
  const findings = [{ kind: 'recovery', subject: 'redis', result: 'fail', text: 'not back' } as const];
  const { clues } = await collected(
    { ...record, verdict: { ...record.verdict!, findings } },
    {
      'container-api.log': eachSecond(() => 'the client is closed').slice(20),
      'container-nginx.log': eachSecond(() => '"GET /cart HTTP/1.1" 500 5').slice(20),
      'container-redis.log': [
        [22, 'WARNING Memory overcommit must be enabled'],
        [22, 'Ready to accept connections'],
      ],
    },
  );
  expect(clues).toMatchObject([{ source: 'api', text: 'the client is closed', count: 40, until: at(59) }]);
});
