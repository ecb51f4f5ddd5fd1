import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, test } from '@jest/globals';
import { PodLog } from './pod_log.ts';
import { PodMember } from './pod_member.ts';

const finishedAt = '2026-01-01T00:00:05Z';
const at = Date.parse(finishedAt);
const running = { running: {} };
const ended = (exitCode: number, reason = 'Error') => ({
  terminated: { containerID: 'c', exitCode, reason, finishedAt, message: 'Error: bad log' },
});

/** Kubernetes sorts the statuses by name. */
function pod(main: object = {}, metadata = {}, exporter = {}) {
  const containerStatuses = [
    { name: 'exporter', state: running, ...exporter },
    { name: 'main', state: running, ...main },
  ];
  const spec = { containers: [{ name: 'main' }, { name: 'exporter' }] };
  return { metadata: { uid: 'first', ...metadata }, spec, status: { containerStatuses } } as never;
}

async function watched(first = pod()) {
  const reports: unknown[] = [];
  let isServing = false;
  const member = new PodMember({
    name: 'node 0',
    logFile: 'none',
    kubectl: { run: async () => '', patch: async () => '' },
    isServing: () => isServing,
    onLost: (how: string) => reports.push(how),
  } as never);
  member.log.save = async () => {};
  member.ends.listen(({ code }, details) => reports.push({ code, ...details }));
  await member.see(first);
  isServing = true;
  return { member, reports };
}

const LOST = expect.stringContaining('lost its pod');

test.each([
  [
    'a crash is one exit',
    [pod({ state: ended(2) }), pod({ lastState: ended(2) })],
    { code: 2, at, wasRestarted: true },
    'running',
  ],
  [
    'also before the restart',
    [pod({ state: { waiting: {} }, lastState: ended(2) })],
    { code: 2, at, wasRestarted: true },
    'stopped',
  ],
  [
    'another container is a sidecar',
    [pod({}, {}, { state: ended(1) })],
    { code: 1, at, wasRestarted: true, name: 'exporter of node 0', cause: 'Error: bad log' },
    'running',
  ],
  [
    'a restart of the machine is no exit',
    [pod({ lastState: ended(255, 'Unknown') })],
    expect.stringContaining('unexpectedly exited with code 255'),
    'running',
  ],
  ['a lost pod is no exit', [pod({}, { uid: 'second' })], LOST, 'running'],
  [
    'nor is its end',
    [pod({ state: ended(143) }, { deletionTimestamp: finishedAt }), pod({}, { uid: 'second' })],
    LOST,
    'running',
  ],
])('%s', async (_, changes, report, state) => {
  const { member, reports } = await watched();
  for (const change of changes) await member.see(change);
  expect(reports).toEqual([report]);
  expect(member.state).toBe(state);
});

test('an exit before the cluster serves does not count', async () => {
  const { member, reports } = await watched(pod({ lastState: ended(1) }));
  await member.see(pod({ lastState: ended(1) }));
  expect(reports).toEqual([]);
});

test.each([
  [0, 'in order'],
  [137, 'killed'],
])('a stop with code %d is "%s", and only a crash of the new pod is an exit', async (code, ending) => {
  const { member, reports } = await watched();
  const stopping = member.terminate(1000);
  await member.see(pod({ state: ended(code) }, { deletionTimestamp: finishedAt }));
  expect(await stopping).toBe(ending);
  await member.see(pod({ state: ended(3) }, { uid: 'second' }));
  await member.start();
  expect(reports).toEqual([{ code: 3, at, wasRestarted: true }]);
});

test('a log that is read again has each line once', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gameday-pod-'));
  const lines = (...numbers: number[]) => numbers.map((each) => `2026-01-01T00:00:05.${each}Z line ${each}`).join('\n');
  const answers = [lines(1, 2), lines(1, 2, 3), lines(1)];
  const spawn = () => ({ stdout: new PassThrough().end(answers.shift()), stderr: new PassThrough() }) as never;
  const log = new PodLog({ spawn }, 'kv-0', join(folder, 'node_0.log'));
  await Promise.all([log.save(), log.save()]);
  log.renew();
  await log.close();
  const found = [readFileSync(log.file, 'utf8'), log.tail(5)];
  rmSync(folder, { recursive: true });
  expect(found).toEqual(['line 1\nline 2\nline 3\nline 1\n', 'line 1']);
});
