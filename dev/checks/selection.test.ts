import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForAllTests } from '../../tools/testing/folders.ts';
import { isSelected, projectFiles, type Selection, systemOf } from './selection.ts';

const systems = ['kv', 'graph'];
const root = folderForAllTests();

test.each([
  ['services/kv/core/raft/log.test.ts', 'kv'],
  ['alerts/kv.rules.yml', 'kv'],
  ['alerts/tests/kv_storage.test.yml', 'kv'],
  ['orchestrator/cli/graph-report.test.ts', 'graph'],
  ['loadtests/testing/fake_kv.ts', undefined],
  ['services/kit/http.test.ts', undefined],
])('%s belongs to %s', (path, system) => {
  expect(systemOf(path, systems)).toBe(system);
});

test("what is named: a system's files and shared ones that name it, or files and folders", () => {
  const files = {
    'services/kv/a.test.ts': '',
    'services/graph/a.test.ts': 'as in kv',
    'orchestrator/run.test.ts': "run('kv/smoke')",
    'orchestrator/other.test.ts': "run('graph/smoke')",
    'node_modules/kv/a.test.ts': '',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(join(root, path, '..'), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const found = projectFiles(root, '**/*.test.ts');
  expect(found).toEqual(Object.keys(files).slice(0, 4).sort());
  const select = (choice: Partial<Selection>) =>
    found.filter((path) => isSelected(root, path, { systems, chosen: [], paths: [], ...choice }));
  expect(select({})).toEqual(found);
  expect(select({ chosen: ['kv'] })).toEqual(['orchestrator/run.test.ts', 'services/kv/a.test.ts']);
  const paths = ['services/graph', 'orchestrator/run.test.ts', 'services/k'];
  expect(select({ paths })).toEqual(['orchestrator/run.test.ts', 'services/graph/a.test.ts']);
});
