import { expect, test } from '@jest/globals';
import type { Systems } from '../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { scenarioOfSide } from './scenarios.ts';

function sideOf(manifest: object): Promise<LoadedScenario> {
  const systems = { manifest: async () => manifest } as unknown as Systems;
  return scenarioOfSide({ manifest, scenario: { load: {} } } as LoadedScenario, systems);
}

test('nodes that expect a network of their own do not start on that of the machine', async () => {
  expect((await sideOf({ network: 'isolated' })).manifest.network).toBe('isolated');
});

test('nodes that only prefer one start on loopback', async () => {
  const { manifest } = await sideOf({ network: 'isolated', links: { port: 'peer' } });
  expect(manifest.network).toBeUndefined();
});
