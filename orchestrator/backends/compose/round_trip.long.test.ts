/** Compose reads a project as Gameday has read it just as it reads the original. The tests need Compose, but start no container. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { describeWith } from '../../../basics/testing/needs.ts';
import { folderForEachTest } from '../../../tools/testing/folders.ts';
import { readProject } from '../../inputs/compose/reading.ts';
import { type Schema, specification } from './testing/specification.ts';

const folder = folderForEachTest();
const hasCompose = spawnSync('docker', ['compose', 'version'], { env: process.env }).status === 0;

/** A copy drops or replaces these, Compose has applied them, or it takes fewer values than their schema. */
const SKIPPED =
  /^(extends|develop|provider|models|env_file|label_file|profiles|credential_spec|ports|ssh|type|additional_contexts|(update|rollback)_config)$/;
/** The least that a mapping needs, by its key. */
const BASES: Readonly<Record<string, object>> = {
  service: { image: 'i' },
  build: { context: '.' },
  volumes: { type: 'bind', source: '/tmp', target: '/t' },
  secrets: { source: 'given' },
  configs: { source: 'given' },
  core: { soft: 1, hard: 2 },
  other: { condition: 'service_started' },
  devices: { source: '/dev/null', target: '/dev/null' },
  'reservations devices': { capabilities: ['gpu'] },
  post_start: { command: 'a' },
  pre_start: { command: 'a' },
  pre_stop: { command: 'a' },
};
const NAMES: Readonly<Record<string, string>> = { ulimits: 'core', depends_on: 'other', networks: 'default' };
/** The texts that are valid for a key. The first pattern counts. */
const TEXTS: readonly (readonly [RegExp, readonly string[]])[] = [
  [/ (interval|timeout|start_interval|(start|stop_grace)_period|delay|window)$/, ['0s', '90s']],
  [/ memory$/, ['0', '2']],
  [/ (gpus|pull_policy|network_mode|volumes_from|links|depends_on|networks|secrets|configs|extra_hosts)$/, []],
  [/ (volumes|devices|dockerfile_inline|source|container_name)$/, []],
  [/ test$/, ['NONE']],
  [/ tmpfs$/, ['/a$$b']],
  [/./, ['a$$b']],
];

/** Yields values that differ in one place: each key with zero, with nothing, and with something. */
function* valuesOf(schema: Schema | undefined, path: string[], all: Record<string, Schema>): Generator<unknown> {
  if (schema === undefined) return;
  const { $ref = '', oneOf = [], allOf = [], properties = {}, patternProperties = {} } = schema;
  // Beside a number, a text is only another way to write it.
  const forms = oneOf.some(({ type }) => type === 'integer') ? oneOf.filter(({ type }) => type !== 'string') : oneOf;
  for (const each of [all[$ref.split('/').at(-1)!], ...forms, ...allOf]) yield* valuesOf(each, path, all);
  const types = [schema.type].flat();
  const key = path.at(-1)!;
  if (schema.enum) return yield* schema.enum;
  if (key === 'cpus') return yield* ['0', '0.5'];
  if (types.includes('boolean')) yield* [false, true];
  else if (types.includes('integer') || types.includes('number')) yield* /^mem/.test(key) ? [-1, 0, 2] : [0, 2];
  else if (types.includes('string')) yield* TEXTS.find(([pattern]) => pattern.test(path.join(' ')))![1];
  if (types.includes('array')) for (const item of valuesOf(schema.items, path, all)) yield [item];
  if (!types.includes('object')) return;
  const named = Object.entries(patternProperties).filter(([pattern]) => pattern !== '^x-');
  const fields = [...Object.entries(properties), ...named.map(([, each]) => [NAMES[key] ?? 'KEY', each] as const)];
  const base = BASES[path.slice(-2).join(' ')] ?? BASES[key];
  for (const [name, field] of fields.filter(([name]) => !SKIPPED.test(name)))
    for (const value of valuesOf(field, [...path, name], all)) yield { ...base, [name]: value };
}

/** Writes the project, and returns Compose's YAML of it, which shows more than its JSON. */
function shown(project: string): unknown {
  writeFileSync(join(folder, 'compose.yaml'), project);
  const options = { cwd: folder, env: process.env, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync('docker', ['compose', 'config'], options);
  if (status !== 0) throw new Error(stderr);
  // Compose prints the keys of `build.ssh` in any order.
  return parse(stdout, (key, value) => (key === 'ssh' ? (value as string[]).sort() : value), { intAsBigInt: true });
}

async function expectRoundTrip(project: string) {
  const original = shown(project);
  const read = await readProject([join(folder, 'compose.yaml')]);
  expect(shown(JSON.stringify(read))).toEqual(original);
}

describeWith('compose', hasCompose)('the round trip through `docker compose config`', () => {
  test.each([
    ['as JSON', {}],
    [
      'as YAML, which a path in `build.ssh` needs',
      { build: { context: '.', ssh: ['default', 'key=./key', 'agent='] } },
    ],
  ])('keeps every key of a service %s', async (_, other) => {
    const all = specification();
    const values = [...valuesOf(all.service, ['service'], all)];
    const services = values.map((value, index) => [`s${index}`, value]);
    expect(services.length).toBeGreaterThan(250);
    const given = { given: { file: './given' } };
    const project = { services: { ...Object.fromEntries(services), other: { image: 'i', ...other } } };
    await expectRoundTrip(JSON.stringify({ ...project, secrets: given, configs: given }));
  });

  test.each(['[default]', '[key=./key]'])('keeps odd texts, numbers and names with `ssh: %s`', async (ssh) => {
    await expectRoundTrip(`
      services:
        __proto__:
          build: { context: ., ssh: ${ssh} }
          environment: { SHA: '1234e5678', KEY: '0x1FFFFFFFFFFFFFFFFFFF', ON: 'on', NONE: 'null', A$B: '007' }
          ulimits: { memlock: 9223372036854775807 }
          networks: [constructor]
          configs: [empty]
      networks: { constructor: {} }
      configs: { empty: { content: '' } }`);
  });

  test('keeps the white space at the start of a text', async () => {
    writeFileSync(join(folder, 'compose.yaml'), 'services: { api: { image: i, command: ["\\n  a\\nb"] } }');
    expect((await readProject([join(folder, 'compose.yaml')])).services.api!.command).toEqual(['\n  a\nb']);
  });
});
