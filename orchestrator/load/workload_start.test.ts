import { expect, jest, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { earlierKeys } from '../checking/earlier_keys.ts';
import { fakeBridge } from '../checking/testing/fake_bridge.ts';
import { noteEarlierEntries, routeWorkload } from './workload_start.ts';

async function choose(load: { workload: string; sendTo?: string }, word: string, methods = { read: true, role: true }) {
  using bridge = await fakeBridge(
    ['member', word].map((role) => ({ role, entries: {} })),
    methods,
  );
  // The wait for an election is over at the first look.
  let now = performance.now();
  using _ = jest.spyOn(performance, 'now').mockImplementation(() => (now += 3000));
  const record = { scenario: { load } };
  const journal = { record, update: (change: object) => Object.assign(record, change) };
  const options = { loaded: { manifest: {} }, signal: new AbortController().signal };
  await routeWorkload({ options, journal, targets: bridge.urls } as never);
  return record.scenario.load.sendTo;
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
  await expect(choose(load, 'master')).rejects.toThrow('no node\'s `role()` returned "leader"');
  await expect(choose(load, 'leader', NO_ROLE)).rejects.toThrow('returns no `role()`: add it, or use `send_to: any`');
});

const folder = temporaryFolder();

test.each([
  ['processes', {}, new Set(['seed'])],
  ['containers', { containers: { nodes: 1 } }, new Set(['seed'])],
  ['running nodes', { elsewhere: {} }, undefined],
])('the keys from before the load are noted unless others may write too: %s', async (place, manifest, keys) => {
  using bridge = await fakeBridge([{ role: 'leader', entries: { seed: '1' } }]);
  const path = `${folder}/${place}`;
  const loaded = { manifest, scenario: { load: { workload: 'set', history: true } } };
  const options = { loaded, signal: new AbortController().signal };
  await noteEarlierEntries({ options, journal: { directory: { path } }, targets: bridge.urls } as never);
  expect(earlierKeys(path)).toEqual(keys);
});

test("with a script, the manifest's own `readAll` gives the keys that containers start with", async () => {
  const path = `${folder}/script`;
  const manifest = { containers: { nodes: 1 }, checkers: { readAll: (url: string) => [{ key: `seed of ${url}` }] } };
  const options = { loaded: { manifest, scenario: { load: { history: true } } }, signal: new AbortController().signal };
  await noteEarlierEntries({ options, journal: { directory: { path }, record: { nodes: [{ url: 'a' }] } } } as never);
  expect(earlierKeys(path)).toEqual(new Set(['seed of a']));
});
