import { expect, test } from '@jest/globals';
import { stateOf } from './rollout.ts';
import { type Fixture, object } from './testing/chart.ts';

const READY = { conditions: [{ type: 'Ready', status: 'True' }] };
const pod = (name: string, status = {}, restartPolicy = 'Always') =>
  object('Pod', name, { spec: { restartPolicy }, status });
const job = (status = {}) => object('Job', 'migrate', { status });
const waiting = (objects: Fixture[], pods: number) => stateOf(objects, { pods, jobs: [job()] }).waiting;

test('a copy is ready when its pods are, and its Jobs have completed', () => {
  const done = job({ completionTime: 'now' });
  expect(waiting([pod('api', READY), job(), pod('migrate-1', READY, 'Never')], 1)).toEqual(['migrate']);
  expect(waiting([pod('api', READY), done, pod('migrate-1', {}, 'Never')], 1)).toBeUndefined();
  expect(waiting([pod('api', READY), done], 2)).toEqual([]);
  expect(waiting([pod('api', READY), pod('of-operator'), done], 1)).toEqual(['of-operator']);
});

test('a hook does not wait for the pods that need it', () => {
  expect(waiting([pod('api'), job({ completionTime: 'now' })], 0)).toBeUndefined();
});

test('a Job that has given up ends the wait', () => {
  const failed = job({ conditions: [{ type: 'Failed', status: 'True', message: 'backoff limit' }] });
  expect(stateOf([failed], { pods: 0, jobs: [job()] }).obstacles).toMatchObject([
    { text: expect.stringContaining('the Job migrate has failed'), isFinal: true },
  ]);
});
