import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, test } from '@jest/globals';
import { distributionOf } from '../../../tools/catalogue.ts';
import { ENVIRONMENT, SOURCE_FILES, SOURCE_FOLDERS } from './images.ts';
import { ROOT } from './layout.ts';

const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
const dockerfile = read('deploy/Dockerfile');
const kubernetesTarget = dockerfile.slice(dockerfile.indexOf(' AS kubernetes\n'));
const pinned = parseEnv(read('.env'));

test('the Dockerfile and Compose have the same version of Node', () => {
  expect(dockerfile).toContain(`\nARG NODE_VERSION=${pinned.NODE_VERSION}\n`);
});

test.each(['k6', 'prometheus'] as const)('the Dockerfile has the pinned version of %s', (tool) => {
  const { version } = distributionOf(tool);
  const variable = `${tool.toUpperCase()}_VERSION`;
  expect(dockerfile).toContain(`\nARG ${variable}=${version}\n`);
  expect(pinned[variable] ?? version).toBe(version);
});

test("the Dockerfile and the tests' image hold the same source and set the same variables", () => {
  const allowed = read('.dockerignore').split('\n');
  for (const folder of SOURCE_FOLDERS) expect(kubernetesTarget).toContain(`\nCOPY ${folder}/ ${folder}/\n`);
  expect(kubernetesTarget.match(/^COPY (\w+)\/ \1\/$/gm)).toHaveLength(SOURCE_FOLDERS.length);
  for (const path of [...SOURCE_FOLDERS.map((folder) => `${folder}/`), ...SOURCE_FILES])
    expect(allowed).toContain(`!${path.replace(/\/.*/, '/')}`);
  for (const setting of ENVIRONMENT) expect(kubernetesTarget).toContain(setting);
});

test('Compose names its target, and the last target is the one for Kubernetes', () => {
  expect(read('docker-compose.scale-test.yml')).toContain('dockerfile: deploy/Dockerfile\n      target: nodes\n');
  expect(dockerfile).toContain(' AS nodes\n');
  expect(dockerfile.match(/^FROM .*$/gm)?.at(-1)).toMatch(/ AS kubernetes$/);
});
