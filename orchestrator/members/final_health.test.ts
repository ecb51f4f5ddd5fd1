import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../api/system.ts';
import type { FaultRecord } from '../model/record.ts';
import { checkFinalHealth } from './final_health.ts';
import type { ClusterNode } from './types.ts';

const DEAD = {
  state: 'stopped',
  exitStatus: { code: 2, signal: null },
  logTail: () => 'hello\npanic: bad wal',
} as const;
const LEADS = { hasRole: async () => true };
const ROLES = { roles: { leader: async () => true } };

function call(
  traits: readonly Partial<ClusterNode>[],
  faults: readonly Partial<FaultRecord>[] = [],
  manifest: Partial<SystemManifest> = ROLES,
) {
  const nodes = traits.map((own, index) => ({
    index,
    name: `node ${index}`,
    state: 'running' as const,
    logTail: () => '',
    readiness: async () => true as const,
    hasRole: async () => false,
    serves: async () => true,
    ...own,
  }));
  return checkFinalHealth(nodes, faults as FaultRecord[], manifest as SystemManifest, 0, new AbortController().signal);
}

test('a dead node is named with the cause from its log, and a leader that serves speaks for the others', async () => {
  expect(await call([DEAD, LEADS, {}])).toMatchObject({
    missing: ['node 0 stopped unexpectedly (it exited with code 2): panic: bad wal'],
    nodes: [{ index: 1 }, { index: 2 }],
    unreadable: undefined,
  });
});

test.each([
  ['nobody leads', {}, ROLES],
  ['the leader serves nobody', { ...LEADS, serves: async () => false }, ROLES],
  ['the system has no leaders', LEADS, {} as typeof ROLES],
])('a dead node may hold what the others lack if %s', async (_, other, manifest) => {
  expect((await call([DEAD, other], [], manifest)).unreadable).toContain(
    'node 0 may hold data that the others are missing',
  );
});

test('a node that stays unready has failed, and one that misses a question has not', async () => {
  const answers: (true | string)[] = ['busy', true];
  const { missing } = await call([{ readiness: async () => 'refused' }, { readiness: async () => answers.shift()! }]);
  expect(missing).toEqual(['node 0 did not become ready again before the run ended (refused)']);
});

test('a node that a permanent fault has lost is not missed', async () => {
  expect(await call([DEAD, {}], [{ lost: [0] }])).toMatchObject({ missing: [], unreadable: undefined });
});

test('nodes under a fault that could not be healed prove nothing', async () => {
  const { unreadable } = await call([LEADS, {}], [{ name: 'cut', injection: 2, error: 'could not be healed: no nft' }]);
  expect(unreadable).toBe('the fault "cut-2" may still be in force');
});

test('nodes that are all ready have to serve a client, if the manifest has a probe', async () => {
  const probed = { paths: { probe: '/probe' } };
  const wedged = { serves: async () => false };
  const answers = [false, true];
  const busy = { serves: async () => answers.shift()! };
  expect(await call([wedged, wedged], [], probed)).toMatchObject({ servesNobody: true, unreadable: undefined });
  expect(await call([wedged, busy], [], probed)).toMatchObject({ servesNobody: false });
  expect(await call([wedged, wedged])).toMatchObject({ servesNobody: false });
});
