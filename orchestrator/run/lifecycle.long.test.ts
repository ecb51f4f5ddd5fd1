import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { RunDirectories } from '../context/directory.ts';
import { newRecord } from '../context/journal.ts';
import { Systems } from '../inputs/manifest/systems.ts';
import { PROJECT_ROOT as root, scenarioLoader } from '../inputs/project.ts';
import type { Cluster } from '../members/types.ts';
import { runExperiment } from './lifecycle.ts';
import { openRun } from './open_run.ts';

const path = mkdtempSync(join(tmpdir(), 'gameday-lifecycle-'));
afterAll(() => rmSync(path, { recursive: true }));

const systems = await Systems.file(join(root, 'orchestrator/testing/bare/system.ts'), path);
const loaded = await scenarioLoader(root, systems).load('scenarios/calm.yaml', { ci: false, timeScale: 1 });
const ORDER = ['start', 'steps', 'beforeHeal', 'afterHeal', 'withStop', 'stop', 'afterStop'];

test.each(ORDER)('if %s fails, all that was started is still cleaned up', async (failing) => {
  const called: string[] = [];
  const step = (name: string) => async () => {
    called.push(name);
    if (name === failing) throw new Error(`${name} has failed`);
  };
  const directory = { id: failing, path };
  const { signal } = new AbortController();
  const options = { root, loaded, signal, seed: 1, directories: new RunDirectories(path), emit: () => {} };
  using run = openRun(options, directory, newRecord(directory, { ...options, backend: { name: 'test' } }));
  const cluster = { nodes: [], all: [], stop: step('stop') } as unknown as Cluster;
  const driver = { start: () => step('start')().then(() => cluster) };
  const cleanUp = () => Object.fromEntries(ORDER.map((name) => [name, [step(name)]]));
  await expect(runExperiment(run, driver, { steps: step('steps'), cleanUp })).rejects.toThrow(`${failing} has failed`);
  expect(called).toEqual(failing === 'start' ? ORDER.filter((name) => name !== 'steps' && name !== 'stop') : ORDER);
});
