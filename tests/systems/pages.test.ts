import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from '@jest/globals';
import { marked, type Tokens } from 'marked';
import { Systems } from '../../orchestrator/inputs/manifest/systems.ts';
import { scenarioLoader } from '../../orchestrator/inputs/project.ts';
import { folderForEachTest } from '../../tools/testing/folders.ts';

const ROOT = resolve(import.meta.dirname, '../..');

/** Blocks that are a whole file. Those of the guides have a title, and are carried out by a test beside them. */
function scenariosIn(page: string): string[] {
  return marked
    .lexer(readFileSync(join(ROOT, page), 'utf8'))
    .filter((token): token is Tokens.Code => token.type === 'code' && token.lang === 'yaml')
    .map(({ text }) => text)
    .filter((text) => /^id: /m.test(text));
}

const directory = folderForEachTest();

test('every whole scenario that the documentation shows can be run', async () => {
  const loader = scenarioLoader(ROOT, await Systems.project(ROOT));
  const file = join(directory, 'scenario.yaml');
  const scenarios = ['scenarios/README.md', ...globSync('docs/**/*.md', { cwd: ROOT })].flatMap(scenariosIn);
  expect(scenarios.length).toBeGreaterThan(1);
  for (const text of scenarios) {
    writeFileSync(file, text);
    expect((await loader.load(file, { ci: false, timeScale: 1 })).warnings).toEqual([]);
  }
});
