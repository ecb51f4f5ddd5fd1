import { expect, test } from '@jest/globals';
import { obstaclesOf } from './obstacles.ts';

const pod = (name: string, status: object) =>
  ({ metadata: { name, uid: name }, spec: { containers: [] }, status: { phase: 'Pending', ...status } }) as never;
const unschedulable = (message: string) => ({
  conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
});
const container = (more: object) => ({
  containerStatuses: [{ image: 'r/gameday:1', restartCount: 0, state: {}, ...more }],
});
const waiting = (reason: string, message: string) => container({ state: { waiting: { reason, message } } });
const event = (kind: string, reason: string, message: string) =>
  ({ reason, message, involvedObject: { kind, name: 'kv-0', uid: 'kv-0' } }) as never;

test.each([
  [
    unschedulable('0/3 nodes are available: 3 Insufficient memory. preemption: 0/3 nodes'),
    'the machines are full',
    false,
  ],
  [
    unschedulable('0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }.'),
    'from resource pressure',
    false,
  ],
  [
    unschedulable('0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims.'),
    'is waiting for its volume',
    false,
  ],
  [
    unschedulable("0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector."),
    'change its nodeSelector',
    false,
  ],
  [
    { phase: 'Failed', reason: 'Evicted', message: 'The node was low on resource: memory.' },
    'has evicted a pod',
    false,
  ],
  [waiting('ImagePullBackOff', 'Back-off pulling image'), 'the image r/gameday:1 cannot be pulled', true],
  [waiting('ErrImagePull', 'pull QPS exceeded'), 'is retrying', false],
  [
    container({ restartCount: 3, lastState: { terminated: { exitCode: 137, reason: 'OOMKilled' } } }),
    'exits during startup',
    true,
  ],
])('%j: %s', (status, text, isFinal) => {
  expect(obstaclesOf([pod('kv-0', status), pod('kv-1', status)], [])).toEqual([
    { text: expect.stringContaining(text), isFinal, detail: expect.not.stringContaining('preemption') },
  ]);
});

test('a node that ended once, or is ready by now, is no obstacle', () => {
  const ended = (restartCount: number) => container({ restartCount, lastState: { terminated: { exitCode: 1 } } });
  const ready = pod('kv-0', { ...ended(5), conditions: [{ type: 'Ready', status: 'True' }] });
  expect(obstaclesOf([ready, pod('kv-1', ended(1))], [event('Pod', 'FailedCreatePodSandBox', 'no IP')])).toEqual([]);
});

test('a container that exits is given time until it has started after all that it may need', () => {
  const crashed = (startedAt: string, state = {}) =>
    pod('api', container({ restartCount: 3, state, lastState: { terminated: { exitCode: 1, startedAt } } }));
  const ready = pod('db', { conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: '2026-01-02' }] });
  const isFinal = (...pods: never[]) => obstaclesOf(pods, [])[0]!.isFinal;
  expect(isFinal(crashed('2026-01-03'), pod('db', {}))).toBe(false);
  expect(isFinal(crashed('2026-01-01'), ready)).toBe(false);
  expect(isFinal(crashed('2026-01-03'), ready)).toBe(true);
  expect(isFinal(crashed('2026-01-03', { running: {} }), ready)).toBe(false);
});

test('a quota is final, and an autoscaler that gets no machine may yet get one', () => {
  const events = [
    event('StatefulSet', 'FailedCreate', 'forbidden: exceeded quota: small'),
    event('Pod', 'FailedScaleUp', 'GCE quota exceeded'),
  ];
  expect(obstaclesOf([pod('kv-0', {})], events)).toMatchObject([
    { text: expect.stringContaining('quota is too small'), isFinal: true },
    { text: expect.stringContaining('vCPU quota'), isFinal: false },
  ]);
});

test('pressure is read from the machines, since the scheduler may not say which taint it met', () => {
  const machine = (name: string, status: string) => ({
    metadata: { name },
    status: { conditions: [{ type: 'MemoryPressure', status, message: 'little' }] },
  });
  const pods = [pod('kv-0', unschedulable('0/2 nodes are available: 1 node(s) had untolerated taint(s).'))];
  expect(obstaclesOf(pods, [], [machine('a', 'False'), machine('b', 'True')] as never)[0]).toEqual({
    text: expect.stringContaining('short of memory'),
    detail: 'b: little',
    isFinal: false,
  });
});

test('an image that one machine has got may yet reach the others', () => {
  const running = {
    ...(pod('kv-0', { phase: 'Running' }) as object),
    spec: { containers: [{ image: 'r/gameday:1' }] },
  };
  const [obstacle] = obstaclesOf([running as never, pod('kv-1', waiting('ErrImagePull', 'i/o timeout'))], []);
  expect(obstacle).toMatchObject({ text: expect.stringContaining('is retrying'), isFinal: false });
});

test('without a storage class no volume will come', () => {
  const message = 'no persistent volumes available for this claim and no storage class is set';
  expect(obstaclesOf([], [event('PersistentVolumeClaim', 'FailedBinding', message)])).toMatchObject([
    { text: expect.stringContaining('no default StorageClass'), isFinal: true },
  ]);
});
