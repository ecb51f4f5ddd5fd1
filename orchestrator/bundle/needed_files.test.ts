import { mkdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { NeededFiles } from './needed_files.ts';

const home = folderForEachTest();

test('of a Helm chart, only its own parts and the values files in use are needed', () => {
  const used = {
    'system.ts': "export default { kubernetes: { path: '.', values: ['values-test.yaml'] } };",
    'Chart.yaml': 'name: shop',
    'values-test.yaml': 'replicas: 1',
    'templates/rules.yaml': '{{ .Files.Get "alerts.yml" }}',
    'alerts.yml': 'groups: []',
  };
  mkdirSync(join(home, 'templates'));
  for (const [name, text] of Object.entries({ ...used, 'values-prod.yaml': 'replicas: 9', 'main.go': 'package main' }))
    writeFileSync(join(home, name), text);
  const needed = new NeededFiles(home, join(home, 'load.yaml'));
  needed.follow(join(home, 'system.ts'));
  expect([...needed.files.keys()].map((file) => relative(home, file)).sort()).toEqual(Object.keys(used).sort());
});
