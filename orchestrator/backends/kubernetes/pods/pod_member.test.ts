import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import type { Fixture } from '../testing/chart.ts';
import { PodLog } from './pod_log.ts';
import { PodMember } from './pod_member.ts';
import { PodRoster } from './pod_roster.ts';

const finishedAt = '2026-01-01T00:00:05Z';
const at = Date.parse(finishedAt);
const leaving = { deletionTimestamp: finishedAt };
const running = { running: { startedAt: '2026-01-01' } };
const ended = (exitCode: number, reason = 'Error', containerID = 'c') => ({
  terminated: { containerID, exitCode, reason, finishedAt, message: 'Error: bad log' },
});

/** Kubernetes sorts the statuses by name. */
function pod(main: object = {}, metadata: Fixture = {}, exporter = {}): Fixture {
  const containerStatuses = [
    { name: 'exporter', containerID: 'e', restartCount: 0, state: running, ...exporter },
    { name: 'main', containerID: 'c', restartCount: 0, state: running, ...main },
  ];
  const spec = {
    restartPolicy: 'Always',
    containers: [
      { name: 'main', image: 'api:1', livenessProbe: {} },
      { name: 'exporter', image: 'e:1' },
    ],
  };
  const { uid = 'first' } = metadata;
  const labels = { 'gameday/workload': 'api' };
  return { metadata: { uid, name: uid, labels, ...metadata }, spec, status: { containerStatuses } };
}

function gated(uid: string) {
  const made = pod({}, { uid });
  return { ...made, spec: { ...made.spec, schedulingGates: [{ name: 'gameday/held' }] }, status: {} };
}

/** A namespace with the pods `first`, of which each is a member. */
function watched(...first: Fixture[]) {
  const reports: unknown[] = [];
  const calls: string[] = [];
  const events: object[] = [];
  const api: Fixture = {
    ask: async (path: string, { method, body }: Fixture = {}) =>
      calls.push(`${method} ${path} ${JSON.stringify(body)}`),
    insist: (path: string, body: object) => api.ask(path, { method: 'PATCH', body }),
    exec: async () => {
      calls.push('STOP');
      const ended = Promise.withResolvers();
      const stdin = new PassThrough().resume().on('finish', () => {
        calls.push('KILL');
        ended.resolve(0);
      });
      return { stdin, stdout: new PassThrough().end('\n'), stderr: new PassThrough().end(), exitCode: ended.promise };
    },
  };
  const pods = new Map((first.length > 0 ? first : [pod()]).map((each) => [each.metadata.uid, each]));
  let listener: Fixture;
  const all = {
    get all() {
      return [...pods.values()];
    },
    listen: (given: unknown) => {
      listener = given;
    },
  };
  const roster = new PodRoster(api, all as never);
  let isServing = false;
  const members = roster.slotsFor([], []).map((slot) => {
    const hooks = {
      events: { all: events },
      onLost: (how: string) => reports.push(how),
      onReleased: () => roster.update(),
    };
    const member = new PodMember({ ...slot, ...hooks, api, logFile: 'none', isServing: () => isServing } as never);
    member.ends.listen(({ code }, details) => reports.push({ code, ...details }));
    return member;
  });
  roster.follow(members);
  isServing = true;
  const see = async (...changes: Fixture[]) => {
    for (const change of changes) listener(pods.set(change.metadata.uid, change) && change, false);
    await turn();
  };
  return { member: members[0]!, members, reports, calls, events, see };
}

const LOST = expect.stringContaining('lost its pod');

test.each([
  ['a crash is one exit', [pod({ state: ended(2) }), pod({ lastState: ended(2) })], { code: 2 }, 'running'],
  ['also before the restart', [pod({ state: { waiting: {} }, lastState: ended(2) })], { code: 2, at }, 'stopped'],
  [
    'another container is a sidecar',
    [pod({}, {}, { state: ended(1, 'Error', 'e') })],
    { code: 1, at, wasRestarted: true, name: 'exporter of api', cause: 'Error: bad log' },
    'running',
  ],
  [
    'a restart of the machine is no exit',
    [pod({ lastState: ended(255, 'Unknown') })],
    expect.stringContaining('unexpectedly exited with code 255'),
    'running',
  ],
  ['nor is the end of a lost pod', [pod({ state: ended(143) }, leaving), pod({}, { uid: 'second' })], LOST, 'running'],
])('%s', async (_, changes, report, state) => {
  const { member, reports, see } = watched();
  await see(...changes);
  expect(reports).toMatchObject([report]);
  expect(member.state).toBe(state);
});

test('an exit before the cluster serves does not count', async () => {
  const { reports, see } = watched(pod({ lastState: ended(1) }));
  await see(pod({ lastState: ended(1) }));
  expect(reports).toEqual([]);
});

test.each([
  [0, 'in order'],
  [137, 'killed'],
])('a stop with code %d is "%s", and the new pod waits at its gate until the start', async (code, ending) => {
  const { member, reports, calls, see } = watched();
  const stopping = member.terminate(1000);
  await see(pod({}, leaving), gated('second'), pod({ state: ended(code) }, leaving));
  expect(await stopping).toBe(ending);
  expect(calls).toEqual(['DELETE pods/first {"gracePeriodSeconds":1}']);
  const starting = member.start();
  await see(pod({ state: ended(3, 'Error', 'new') }, { uid: 'second' }));
  await starting;
  await turn();
  expect(reports).toMatchObject([{ code: 3 }]);
});

test('a kill ends the processes in place, and the images come back at the start', async () => {
  const { member, reports, calls, see } = watched();
  await member.kill();
  await see(pod({ state: ended(137) }, {}, { state: ended(137, 'Error', 'e') }));
  expect(await member.verifyDown()).toBe(true);
  const starting = member.start();
  await see(pod({ containerID: 'new', lastState: ended(137) }));
  await starting;
  const patch = (image: string) => expect.stringMatching(`^PATCH pods/first .*"image":"${image}"`);
  expect(calls).toEqual(['STOP', patch('gameday/KILLED'), 'KILL', patch('api:1')]);
  expect([member.state, reports]).toEqual(['running', []]);
});

test.each([
  [0, 1],
  [1, 0],
])('if the kubelet stops %d containers during a pause, the end after it counts as %d exits', async (kills, exits) => {
  const { member, reports, see, events } = watched();
  await member.pause();
  const involvedObject = { uid: 'first', fieldPath: 'spec.containers{main}' };
  events.push(...Array(kills).fill({ involvedObject, message: 'failed liveness probe', lastTimestamp: finishedAt }));
  await member.resume();
  await see(pod({ lastState: ended(0, 'Completed') }));
  expect(reports).toHaveLength(exits);
});

test('in a rollout, each new pod takes the place of the one that leaves', async () => {
  const { members, reports, calls, see } = watched(pod(), pod({}, { uid: 'other' }));
  const expected = members.map((member) => member.expectReplacement());
  await see(gated('surge'));
  expect(calls).toEqual([expect.stringMatching(/^PATCH pods\/surge .*gameday\/held/)]);
  await see(pod({}, { uid: 'other', ...leaving }));
  expect([members.map((each) => each.pod!.metadata.uid), reports]).toEqual([['first', 'surge'], []]);
  for (const each of expected) each[Symbol.dispose]();
  await see(pod({}, leaving));
  expect(reports).toEqual([LOST]);
});

test("an operator's pods are named after their owner", () => {
  const owned = (uid: string) => pod({}, { uid, labels: {}, ownerReferences: [{ name: 'pg', controller: true }] });
  expect(watched(owned('a'), owned('b')).members.map(({ name }) => name)).toEqual(['pg:0', 'pg:1']);
});

test('a log that is read again has each line once', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'gameday-pod-'));
  const lines = (...numbers: number[]) => numbers.map((each) => `2026-01-01T00:00:05.${each}Z line ${each}`).join('\n');
  const answers = [lines(1, 2), lines(1, 2, 3), lines(1)];
  const log = new PodLog({ open: async () => new PassThrough().end(answers.shift()) }, join(folder, 'node_0.log'));
  log.turnTo({ name: 'first' }, 'main');
  await Promise.all([log.save(), log.save()]);
  log.turnTo({ name: 'second' }, 'main');
  log.renew();
  await log.close();
  const found = [readFileSync(log.file, 'utf8'), log.tail(5)];
  rmSync(folder, { recursive: true });
  expect(found).toEqual(['line 1\nline 2\nline 3\nline 1\n', 'line 1']);
});

test('a pod that is lost while it is kept down makes the run inconclusive', async () => {
  const { member, reports, see } = watched();
  await member.kill();
  await see(pod({}, leaving));
  expect(reports).toEqual([LOST]);
});

test('an eviction for its own limit is an exit', async () => {
  const { reports, see } = watched();
  await see({
    ...pod(),
    status: { phase: 'Failed', message: 'Usage of EmptyDir volume "tmp" exceeds the limit "1Mi".' },
  });
  expect(reports).toMatchObject([{ how: 'was evicted for its use of the disk' }]);
});

test.each([
  [{ emptyDir: {} }, 'PATCH'],
  [{ persistentVolumeClaim: {} }, 'DELETE'],
])('after a second kill, a numbered pod with %j comes back by %s', async (volume, method) => {
  const first = pod({ restartCount: 1 }, { ownerReferences: [{ kind: 'StatefulSet' }] });
  first.spec.volumes = [volume];
  const { member, calls, see } = watched(first);
  await member.kill();
  const starting = member.start();
  await turn();
  await see(pod({ containerID: 'new' }));
  await starting;
  expect(calls.at(-1)).toMatch(`${method} pods/first`);
});
