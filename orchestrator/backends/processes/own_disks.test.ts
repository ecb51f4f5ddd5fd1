import { expect, test } from '@jest/globals';
import { ScenarioCatalogue } from '../../inputs/scenario/catalogue.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { type FaultKind, faultOfOwnDisks } from '../../model/fault_kinds.ts';
import { root } from '../../testing/cli.ts';
import { assertOwnMounts } from './own_disks.ts';

function loaded(kind: FaultKind, listed: readonly string[]): LoadedScenario {
  const manifest = { nodeFaults: { kinds: listed } };
  return { scenario: { faults: [{ name: 'strike', kind }] }, manifest } as unknown as LoadedScenario;
}

test.each([
  ['power_failure', [], true],
  ['disk_stall', ['disk_full'], true],
  ['disk_full', ['slow_fsync'], true],
  ['disk_full', ['disk_full'], false],
  ['corrupt_file', [], false],
] as const)('%s, where the nodes implement %j, needs disks: %s', (kind, listed, expected) => {
  const { scenario, manifest } = loaded(kind, listed);
  expect(faultOfOwnDisks(scenario.faults, manifest) !== undefined).toBe(expected);
});

test('no disk is mounted outside a namespace that Gameday has made', () => {
  expect(assertOwnMounts).toThrow('which only `run`, `start`, `drill` and `search` create');
});

test('a suite has no scenario that needs root, unless it is named', () => {
  const names = (...words: string[]) => new ScenarioCatalogue(root).find(words, root).map(({ name }) => name);
  expect(names('all', 'kv').filter((name) => name.includes('as-root'))).toEqual([]);
  expect(names('kv/as-root')).toEqual(['kv/as-root/power-failure']);
});
