import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import type { RunRecord } from '../../model/record.ts';
import { ClusterWatch } from './cluster_watch.ts';
import { Lanes } from './lanes.ts';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

function watched(roles: object, bridge?: { roleAt(position: number): unknown }) {
  const node = {
    index: 0,
    name: 'node 0',
    state: 'running',
    isReady: async () => true,
    hasRole: jest.fn(async () => true),
  };
  const record = { faults: [] } as unknown as RunRecord;
  const journal = { record, directory: { path: '/' }, update: (change: object) => Object.assign(record, change) };
  const until = (at: number) => new Promise<void>((resolve) => setTimeout(resolve, at - Date.now()));
  const watch = new ClusterWatch([node as never], Object.keys(roles), { now: () => Date.now(), until });
  watch.show(new Lanes({ all: [node], bridge } as never, { roles } as never, journal as never));
  return { watch, node, journal, seen: () => record.members![0]!.states.map(({ state, role }) => role ?? state) };
}

test('records each change of the state and of the role that the bridge sees', async () => {
  const bridge = {
    roles: ['leader'] as (string | null)[],
    roleAt: (position: number): unknown => bridge.roles[position],
  };
  const { node, seen } = watched({}, bridge);
  for (const [state, role] of [
    ['running', 'leader'],
    ['stopped', 'leader'],
    ['running', null],
    ['running', 'replica'],
  ] as const) {
    node.state = state;
    bridge.roles = [role];
    await jest.advanceTimersByTimeAsync(1000);
  }
  expect(seen()).toEqual(['leader', 'stopped', 'silent', 'replica']);
});

test("asks the manifest's roles seldom, unless a fault is in force", async () => {
  const { node, journal, seen } = watched({ primary: () => {} });
  await jest.advanceTimersByTimeAsync(9000);
  expect(node.hasRole).toHaveBeenCalledTimes(2);
  expect(seen().at(-1)).toBe('primary');
  node.hasRole.mockResolvedValue(false);
  journal.update({ faults: [{ injectedAt: Date.now() }] });
  await jest.advanceTimersByTimeAsync(500);
  expect(seen().at(-1)).toBe('running');
});

test('a close look begins and ends without an event, and without a gap in the lane', async () => {
  const { watch, node, seen } = watched({ primary: () => {} });
  node.hasRole.mockResolvedValue(false);
  await jest.advanceTimersByTimeAsync(6000);
  node.hasRole.mockResolvedValue(true);
  const [end, see] = [new AbortController(), jest.fn()];
  watch.listen({ type: 'role_change' }, see);
  watch.observe(end.signal);
  await jest.advanceTimersByTimeAsync(300);
  end.abort();
  await jest.advanceTimersByTimeAsync(300);
  expect(see).not.toHaveBeenCalled();
  expect(seen()).toEqual(['primary', 'running', 'primary']);
});
