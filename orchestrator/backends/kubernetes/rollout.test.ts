import { expect, test } from '@jest/globals';
import { withGoals } from './deployment.ts';
import { stateOf } from './rollout.ts';
import { RUNNER_IS_READY } from './runner_objects.ts';
import { type Fixture, object, workload } from './testing/chart.ts';

const READY = { conditions: [{ type: 'Ready', status: 'True' }] };
const pod = (name: string, status = {}, restartPolicy = 'Always') =>
  object('Pod', name, { spec: { restartPolicy }, status });
const job = (status = {}) => object('Job', 'migrate', { status });
const goalOf = (pods: number) => withGoals([[job(), workload('Deployment', 'api', pods)]])[0]!.goal!;
const waiting = (objects: Fixture[], pods: number) => stateOf(objects, goalOf(pods)).waiting;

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
  expect(stateOf([failed], goalOf(0)).obstacles).toMatchObject([
    { text: expect.stringContaining('the Job migrate has failed'), isFinal: true },
  ]);
});

test('a stage waits for its hooks, and only the last one or a wave waits for pods', () => {
  const stages = [[job()], [], [workload('Deployment', 'api', 2)], [object('Job', 'seed')]];
  const goals = (hasWaves: boolean) =>
    withGoals(stages, hasWaves).map(({ goal }) => goal && `${goal.pods} pods, ${goal.jobs.length} Jobs`);
  expect(goals(false)).toEqual(['0 pods, 1 Jobs', undefined, '2 pods, 2 Jobs']);
  expect(goals(true)).toEqual(['0 pods, 1 Jobs', '2 pods, 1 Jobs', '2 pods, 2 Jobs']);
});

test('the runner and the copy each wait only for their own pods', () => {
  const runner = { ...pod('runner'), metadata: { name: 'runner', labels: { 'gameday/role': 'runner' } } };
  const all = [runner, pod('api'), job({ completionTime: 'now' })];
  expect(stateOf(all, RUNNER_IS_READY)).toMatchObject({ waiting: ['runner'], progress: 'starting the runner' });
  expect(waiting(all, 1)).toEqual(['api']);
});
