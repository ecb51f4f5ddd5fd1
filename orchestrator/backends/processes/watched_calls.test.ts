import { beforeAll, expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { whyNotResumable } from '../../context/pause.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { whyNoCallWatcher } from '../../programs/call_watcher/availability.ts';
import { whyNoCrashPoints } from '../../run/index.ts';
import { elsewhere } from '../elsewhere/backend.ts';
import { callObstacle } from './watched_calls.ts';

let systems: Systems;
let plain: LoadedScenario;
let loaded: LoadedScenario;

beforeAll(async () => {
  systems = await Systems.project(PROJECT_ROOT);
  plain = await scenarioLoader(PROJECT_ROOT, systems).load('scenarios/kv/leader-kill.yaml', {
    ci: true,
    timeScale: 1,
  });
  const faults = plain.scenario.faults.map((plan) => ({
    ...plan,
    parameters: { call: 'rename', moment: 'before' } as const,
  }));
  loaded = { ...plain, scenario: { ...plain.scenario, faults } };
});

test('on macOS only a scenario with a crash point is refused', () => {
  const lack = whyNoCallWatcher({ platform: 'darwin', architecture: 'arm64', release: '23.4.0' });
  expect(callObstacle(loaded, lack)).toMatch(
    /\(kill\) waits for a system call, which needs Linux, and this is macOS: run it in/,
  );
  expect(callObstacle(plain, lack)).toBeUndefined();
});

test('a search has no crash points on a backend that sees no calls', async () => {
  expect(await whyNoCrashPoints(elsewhere)).toMatch(/^Gameday does not start these nodes/);
});

test('a run with a crash point is not resumed', () => {
  expect([whyNotResumable(plain.scenario), whyNotResumable(loaded.scenario)]).toEqual([
    undefined,
    'it has a crash point',
  ]);
});
