import { expect, test } from '@jest/globals';
import { MemberChange } from './membership.ts';
import type { NodeMembership } from './membership_hooks.ts';
import type { ClusterNode } from './types.ts';

/** A stopped node of a system that has all hooks but `join`. `steps` lists what is done to it. */
function stoppedNode({ isListed = true, hasOthers = true }) {
  const steps: string[] = [];
  const own: Partial<NodeMembership> = {
    readyTimeoutMs: 60_000,
    has: (hook) => hook !== 'join',
    hasOthers: () => hasOthers,
    isMember: async () => isListed || node.state === 'running',
    run: async (step) => void steps.push(step),
    setOutside: async (isOutside) => void Object.assign(node, { isOutside }),
    renew: async () => void steps.push('renew'),
    start: async () => void Object.assign(node, { state: 'running' }),
  };
  const isReady = async () => true;
  const node = {
    name: 'node 1',
    state: 'stopped',
    isOutside: false,
    sidecars: [],
    membership: own,
    isReady,
    readiness: isReady,
  };
  return { node, steps, change: new MemberChange(node as unknown as ClusterNode, new AbortController().signal) };
}

test('a stopped node keeps its data if no other member runs', async () => {
  const { steps, change } = stoppedNode({ hasOthers: false });
  await expect(change.replaceStopped()).rejects.toThrow('there is no running member to admit a new node 1');
  expect(steps).toEqual([]);
});

test('a stopped node that an earlier attempt has taken out does not leave again', async () => {
  const { node, steps, change } = stoppedNode({ isListed: false });
  await change.replaceStopped();
  expect(steps).toEqual(['renew', 'beforeJoin', 'join']);
  expect(node).toMatchObject({ state: 'running', isOutside: false });
});

/** A running member whose `leave` fails at first, as without a quorum. It may have taken effect all the same. */
function failingLeave({ takesEffect = false, isExcused = true }) {
  let [calls, isListed] = [0, true];
  const own: Partial<NodeMembership> = {
    withinMs: 60_000,
    has: () => true,
    isMember: async () => isListed,
    setOutside: async (isOutside) => void Object.assign(node, { isOutside }),
    async run() {
      calls += 1;
      isListed = calls === 1 && !takesEffect;
      if (calls === 1) throw new Error('no quorum');
    },
  };
  const node = {
    name: 'node 1',
    state: 'running',
    membership: own,
    allowExit() {},
    terminate: async () => {},
    async outOfService() {},
  };
  const change = new MemberChange(
    node as unknown as ClusterNode,
    new AbortController().signal,
    () => {},
    () => isExcused,
  );
  return { change, calls: () => calls };
}

test.each([
  [false, 2],
  [true, 1],
])('a hook that fails under another fault runs again unless it took effect (%s)', async (takesEffect, expected) => {
  const { change, calls } = failingLeave({ takesEffect });
  expect(await change.remove(false)).toContain('the other members no longer list it');
  expect(calls()).toBe(expected);
});

test('a hook that fails without another fault ends the change', async () => {
  const { change, calls } = failingLeave({ isExcused: false });
  await expect(change.remove(false)).rejects.toThrow('no quorum');
  expect(calls()).toBe(1);
});

test.each([
  ['panic: runtime error: index out of range', false],
  ['panic: cluster ID mismatch', true],
  ['error: connection refused', true],
])('a node that joins under another fault and ends with "%s" may do so: %s', async (log, expected) => {
  const { node } = stoppedNode({ isListed: false });
  const allowed: Parameters<ClusterNode['allowExit']>[0][] = [];
  const ended = { exitStatus: { code: 2, signal: null }, logTail: () => log };
  Object.assign(node, { allowExit: allowed.push.bind(allowed) });
  await new MemberChange(node as unknown as ClusterNode, new AbortController().signal, undefined, () => true).add();
  expect(allowed[0]!(ended as unknown as ClusterNode)).toBe(expected);
});
