import { expect, test } from '@jest/globals';
import type { Event, Pod } from 'kubernetes-types/core/v1.d.ts';
import type { Named } from '../../../model/kubernetes.ts';
import { flawsOf, whyEnded, whyUnready } from './causes.ts';

const podWith = (container: object, status?: object) =>
  ({
    metadata: { name: 'api-7d9', uid: 'a' },
    spec: { containers: [{ name: 'api', ...container }] },
    status,
  }) as Named<Pod>;
const event = (message: string, second: number, uid = 'a') =>
  ({
    message,
    lastTimestamp: new Date(1000 * second).toISOString(),
    involvedObject: { uid, fieldPath: 'spec.containers{api}' },
  }) as Event;

const PROBED = podWith({ livenessProbe: { httpGet: { path: '/health' }, failureThreshold: 2 } });
const END = { reason: 'Completed', startedAt: new Date(100_000).toISOString() };
const KILLING = 'Container api failed liveness probe, will be restarted';

test('names the limit that a container has exceeded', () => {
  const limited = podWith({ resources: { limits: { memory: '48Mi' } } });
  expect(whyEnded(limited, 'api', { reason: 'OOMKilled' }, []).how).toBe(
    'was killed for exceeding its memory limit of 48Mi',
  );
  expect(whyEnded(podWith({}), 'api', { reason: 'OOMKilled' }, []).how).toBe(
    'was killed because its node ran out of memory',
  );
});

test('names the probe that has restarted a container, and its answer', () => {
  const events = [event(KILLING, 130), event('Liveness probe failed: HTTP probe failed with statuscode: 503', 130)];
  expect(whyEnded(PROBED, 'api', END, events)).toEqual({
    how: 'was restarted by its liveness probe',
    diagnosis: 'the liveness probe GET /health failed 2 times in a row (HTTP probe failed with statuscode: 503)',
  });
});

test('tells a probe that got no answer in time', () => {
  const events = [event(KILLING, 130), event('Liveness probe failed: Get "/health": context deadline exceeded', 130)];
  expect(whyEnded(PROBED, 'api', END, events).isForSlowness).toBe(true);
});

test('blames no probe that has only failed, or has killed an earlier container or another pod', () => {
  const events = [event('Liveness probe failed: refused', 130), event(KILLING, 90), event(KILLING, 130, 'b')];
  expect(whyEnded(PROBED, 'api', END, events)).toEqual({});
});

test('tells a pod for which the cluster has no room from one that crashes', () => {
  const conditions = [{ type: 'PodScheduled', status: 'False', message: 'Insufficient cpu' }];
  expect(whyUnready(podWith({}, { conditions }), []).isOfCluster).toBe(true);
  const containerStatuses = [{ state: { waiting: { reason: 'CrashLoopBackOff', message: 'back-off 20s' } } }];
  expect(whyUnready(podWith({}, { containerStatuses }), [])).toEqual({
    text: 'the pod api-7d9 is not ready: back-off 20s',
  });
});

test('names only what the pod lacks', () => {
  const settings = { way: 'rollout', service: 'api', strategy: { type: 'Recreate' }, isBudgeted: false } as const;
  expect(flawsOf({ ...settings, pod: podWith({}) })).toEqual({
    stop: expect.stringContaining('no preStop hook'),
    start: expect.stringContaining('no readiness probe'),
    gap: expect.stringContaining('`type: Recreate`'),
  });
  expect(
    flawsOf({ ...settings, way: 'evict', pod: podWith({ readinessProbe: {}, lifecycle: { preStop: {} } }) }),
  ).toEqual({
    gap: 'api had no ready pod, and no PodDisruptionBudget prevents that',
  });
});
