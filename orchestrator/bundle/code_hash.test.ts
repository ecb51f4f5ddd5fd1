import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { hashOfCode } from './code_hash.ts';

const parent = temporaryFolder();
const FILES = {
  'system.ts': "export default { start: () => ['./server', 'main.mjs'] };",
  'main.mjs': "import './log.mjs';",
  'log.mjs': 'export const sync = true;',
  server: '\0a program',
  'notes.txt': 'nothing names this file',
  'trial.yaml': 'id: trial',
};

/** Each project is in a folder of its own. */
function hashWith(changed: Partial<typeof FILES> = {}): Promise<string> {
  const home = mkdtempSync(join(parent, 'project-'));
  mkdirSync(join(home, '.git'));
  for (const [name, text] of Object.entries({ ...FILES, ...changed }))
    writeFileSync(join(home, name), text, { mode: 0o755 });
  const files = { manifestFile: join(home, 'system.ts'), scenarioPath: join(home, 'trial.yaml') };
  const record = { ...files, home, scenario: { load: { workload: 'set' } } };
  const command = { name: 'node 0', words: ['./server', 'main.mjs'], environment: {} };
  return hashOfCode(record as never, join(home, '.gameday/runs/1'), [command]);
}

test.each(['system.ts', 'log.mjs', 'server'] as const)('a change of %s changes the hash', async (name) => {
  expect(await hashWith({ [name]: `${FILES[name]} ` })).not.toBe(await hashWith());
});

test('another folder, another trial and other files do not', async () => {
  expect(await hashWith({ 'notes.txt': 'changed', 'trial.yaml': 'id: other' })).toBe(await hashWith());
});
