/** Names that every JavaScript object has are names like any other in a Compose file. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../tools/testing/folders.ts';
import { readConfig } from './config_output.ts';
import { harmlessPart } from './keys.ts';
import { layoutOf } from './layout.ts';
import { containersOf } from './members.ts';
import { readPlainly } from './plain_reading.ts';

const folder = folderForEachTest();
const NAMES = ['constructor', 'toString', '__proto__'];

test.each(NAMES)('a service named %s is read without Compose, and gets the job of its name', (name) => {
  const files = [
    `services: { ${name}: { image: a, expose: [80], networks: [${name}] } }`,
    `services: { ${name}: { networks: [other] }, db: { image: b, depends_on: [valueOf], hostname: isPrototypeOf } }`,
  ].map((text, index) => {
    writeFileSync(join(folder, `${index}.yaml`), text);
    return join(folder, `${index}.yaml`);
  });
  const project = readPlainly(files, folder);
  expect(Object.keys(project.services[name]!.networks!)).toEqual([name, 'other']);
  const compose = { file: '', services: [name], jobs: { db: 'store' } };
  const layout = layoutOf(project, undefined, { compose, metrics: { path: '/metrics' } });
  expect(layout.started).toEqual([name, 'db']);
  expect(layout.scrapes.map(({ labels }) => labels.job)).toEqual([name]);
  expect([...containersOf(layout).refusals.keys()]).toContain('isPrototypeOf');
});

test.each(NAMES)("Compose's output has %s only where it is written", async (name) => {
  const project = await readConfig(async () => `{ "services": { "${name}": {} }, "volumes": {} }`);
  expect([Object.keys(project.services), project.volumes![name]]).toEqual([[name], undefined]);
});

test.each(NAMES)('%s is no known key of a service', (name) => {
  expect(() => harmlessPart('service', 'api', { [name]: 'x' })).toThrow('does not know whether that is safe');
});
