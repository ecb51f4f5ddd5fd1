import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { Systems } from '../../orchestrator/inputs/manifest/systems.ts';
import { PROJECT_ROOT, scenarioLoader } from '../../orchestrator/inputs/project.ts';
import { folderForEachTest } from '../../tools/testing/folders.ts';

const directory = folderForEachTest();

test('a load with more operations than the checkers take is refused, unless it records none', async () => {
  const loader = scenarioLoader(PROJECT_ROOT, await Systems.project(PROJECT_ROOT));
  const load = (more: string) => {
    const file = join(directory, 'day.yaml');
    writeFileSync(
      file,
      `version: 2\nid: day\ntitle: A day\nsystem: kv\nload: { script: kv/steady.ts, profile: steady, duration: 24h, ${more} }\n`,
    );
    return loader.load(file, { ci: false, timeScale: 1 });
  };
  await expect(load('rate: 100/s')).rejects.toThrow('8,640,000 operations, but the checkers handle at most 5,000,000');
  await load('rate: 100/s, history: false');
  await load('rate: 50/s');
});
