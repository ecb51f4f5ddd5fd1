import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { deferred } from '../../basics/deferred.ts';
import { Systems } from '../inputs/manifest/systems.ts';
import { PROJECT_ROOT, scenarioLoader } from '../inputs/project.ts';
import type { Verdict } from '../model/verdict.ts';
import type { Backend } from './backend.ts';
import { conduct } from './conductor.ts';
import { RunDirectories } from './directory.ts';

const directory = mkdtempSync(join(tmpdir(), 'gameday-conductor-'));
afterAll(() => rmSync(directory, { recursive: true }));

const systems = await Systems.file(join(PROJECT_ROOT, 'orchestrator/testing/bare/system.ts'), directory);
const loaded = await scenarioLoader(PROJECT_ROOT, systems).load('scenarios/calm.yaml', { ci: false, timeScale: 1 });
const PASS = { result: 'pass' } as Verdict;

/** A run whose nodes do not stop until the judge has begun. */
async function conducted(stopNodes: () => void) {
  const judging = deferred<void>();
  const { record, directory: run } = await conduct({
    ...{ root: PROJECT_ROOT, systems, loaded, seed: 1, keep: false, arguments: [] },
    directories: new RunDirectories(directory),
    signal: new AbortController().signal,
    emit: () => undefined,
    backend: { name: 'test', features: [] } as unknown as Backend,
    source: {
      tools: [],
      async gather({ series }) {
        series!.prepare();
        series!.stored();
        await judging.promise;
        stopNodes();
      },
    },
    async judge() {
      judging.resolve();
      return PASS;
    },
    report: async () => undefined,
  });
  expect(readdirSync(run.path).filter((name) => name.startsWith('.judge'))).toEqual([]);
  return record;
}

test('a run is judged while its nodes stop', async () => {
  expect((await conducted(() => undefined)).verdict).toEqual(PASS);
});

test('if they fail to stop, the run has that error and no verdict', async () => {
  const { verdict, error } = await conducted(() => {
    throw new Error('a node is still there');
  });
  expect([verdict, error?.message]).toEqual([undefined, expect.stringContaining('a node is still there')]);
});
