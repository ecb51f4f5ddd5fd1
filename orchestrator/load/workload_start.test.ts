import { expect, test } from '@jest/globals';
import { fakeBridge } from '../checking/testing/fake_bridge.ts';
import { chooseSendTo } from './workload_start.ts';

async function choose(load: Parameters<typeof chooseSendTo>[0], word: string, methods = { read: true, role: true }) {
  using bridge = await fakeBridge(
    ['member', word].map((role) => ({ role, entries: {} })),
    methods,
  );
  return await chooseSendTo(load, bridge.urls[0]!, new AbortController().signal, 0);
}

const NO_ROLE = { read: true, role: false };

test('clients send to the leader if `role` names one, unless the scenario says otherwise', async () => {
  expect(await choose({ workload: 'set' }, 'leader')).toBe('leader');
  expect(await choose({ workload: 'set', sendTo: 'any' }, 'leader')).toBe('any');
  expect(await choose({ workload: 'set' }, 'member')).toBe('any');
  // The bridge calls every node of a connection without `role` a leader.
  expect(await choose({ workload: 'set' }, 'leader', NO_ROLE)).toBe('any');
});

test('send_to: leader is refused without a leader', async () => {
  const load = { workload: 'set', sendTo: 'leader' } as const;
  await expect(choose(load, 'master')).rejects.toThrow('no node\'s `role()` has said "leader"');
  await expect(choose(load, 'leader', NO_ROLE)).rejects.toThrow('returns no `role()`: add it, or use `send_to: any`');
});
