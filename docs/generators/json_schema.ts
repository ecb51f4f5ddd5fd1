/** Generates the JSON Schema of `run.json` and of the `--json` documents from the types in `json_documents.ts`. */
import { execFileSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Parts } from './json_documents.ts';

export const JSON_SCHEMA = 'docs/reference/generated/gameday.schema.json';

interface Schema {
  type?: string | string[];
  description?: string;
  const?: unknown;
  enum?: unknown[];
  anyOf?: Schema[];
  items?: Schema | Schema[];
  prefixItems?: Schema[];
  properties?: Record<string, Schema>;
  required?: string[];
  additionalProperties?: Schema | boolean;
  $ref?: string;
}

/** The names under `$defs` that other definitions refer to. */
export const SHARED = Object.keys({
  record: true,
  time: true,
  exitCode: true,
  result: true,
  intervals: true,
  moments: true,
  occurrences: true,
  problems: true,
  trials: true,
  fit: true,
  bill: true,
} satisfies Record<keyof Parts | 'record', true>);

// The types describe what this release writes. The schema must also accept the documents of other releases, so it is
// looser at the following paths.

/** The fields that the runs of older releases lack. */
const ABSENT_IN_OLDER_RUNS = [
  'record.scenario.version',
  'record.scenario.load.history',
  'record.files',
  'record.backend',
  'record.checkers.model',
  'record.verdict.findings',
];

/** The fields to which later releases may add values. */
const OPEN_ENDED = [
  'record.scenario.version',
  'record.scenario.startFrom',
  'record.scenario.others.expect',
  'record.phases.name',
  'record.faults.kind',
  'record.programs.source',
  'record.checkers.model',
  'record.verdict.evidence.kind',
  'record.verdict.findings.kind',
  'record.verdict.findings.excuse',
  'record.verdict.criteria.excuse',
  'record.scenario.ignores',
  'record.interrupted.signal',
  'plan.clouds.name',
];

/** The objects whose fields the schema does not list, since they may change between releases. */
const UNLISTED = [
  'record.scenario.faults',
  'record.scenario.simulator',
  'record.files',
  'record.faults.parameters',
  'record.peak',
  'record.capacity',
  'record.scenario.healthyMeasures',
  'record.observed',
  'record.paging',
  'record.checkers.history.clockSteps',
  'record.checkers.linearizability.violations',
  'record.checkers.reads.impossible',
  'record.checkers.durability.lost',
  'record.verdict.slowTraces',
];

/** Returns the text of the schema. Its root describes `run.json`. This takes several seconds. */
export function jsonSchemaFile(): string {
  const generated = generateDefinitions();
  const shared = Object.entries(generated).filter(([name]) => SHARED.includes(name));
  const $defs = mapValues(generated, (schema) => withReferences(schema, shared));
  for (const path of ABSENT_IN_OLDER_RUNS) {
    const parent = schemaAt($defs, path.replace(/\.\w+$/, ''));
    parent.required = parent.required?.filter((name) => !path.endsWith(`.${name}`));
  }
  for (const path of OPEN_ENDED) Object.assign(schemaAt($defs, path), { enum: undefined, const: undefined });
  for (const path of UNLISTED) Object.assign(schemaAt($defs, path), { properties: undefined, required: undefined });
  const $schema = 'https://json-schema.org/draft/2020-12/schema';
  return `${JSON.stringify({ $schema, title: 'run.json of Gameday', $ref: '#/$defs/record', $defs }, null, 2)}\n`;
}

/** Returns a schema for each definition, with all types inlined, so that no name from the code is published. */
function generateDefinitions(): Record<string, Schema> {
  const generator = createRequire(import.meta.url).resolve('ts-json-schema-generator/bin/ts-json-schema-generator.js');
  const words = [
    ...['--path', join(import.meta.dirname, 'json_documents.ts'), '--type', 'Definitions'],
    ...['--tsconfig', join(import.meta.dirname, '../../tsconfig.json'), '--no-type-check'],
    ...['--expose', 'none', '--no-top-ref', '--functions', 'hide', '--additional-properties', '--unstable', '--minify'],
  ];
  const text = execFileSync(process.execPath, [generator, ...words], { encoding: 'utf8' });
  return (JSON.parse(text) as Required<Schema>).properties;
}

/** Copies a schema, and replaces each of its parts that equals a shared definition with a reference. */
function withReferences(schema: Schema, shared: readonly (readonly [string, Schema])[]): Schema {
  const convert = (part: Schema): Schema => {
    const [name, found] = shared.find(([, definition]) => isSameType(part, definition)) ?? [];
    if (found === undefined) return withReferences(part, shared);
    return {
      $ref: `#/$defs/${name}`,
      ...(part.description !== found.description && { description: part.description }),
    };
  };
  const { items, additionalProperties: others } = schema;
  return {
    ...schema,
    description: schema.description?.replaceAll(/(?<!\n)\n(?![\n-])/g, ' '),
    anyOf: schema.anyOf?.map(convert),
    properties: schema.properties && mapValues(schema.properties, convert),
    additionalProperties: typeof others === 'object' ? convert(others) : others,
    // The generator writes draft 7, which describes a tuple by a list in `items`.
    ...(Array.isArray(items)
      ? { items: undefined, prefixItems: items.map(convert) }
      : { items: items && convert(items) }),
  };
}

/** A field may have its own description, except that only the description tells a time from any other number. */
function isSameType(part: Schema, definition: Schema): boolean {
  const ignored = definition.type === 'number' && definition.enum === undefined ? {} : { description: '' };
  return isDeepStrictEqual({ ...part, ...ignored }, { ...definition, ...ignored });
}

/** Follows a path of fields. An array stands for its items, and a nullable field for its other type. */
function schemaAt(definitions: Record<string, Schema>, path: string): Schema {
  let schema: Schema = { properties: definitions };
  for (const name of path.split('.')) {
    const field = schema.properties?.[name];
    if (field === undefined) throw new Error(`the types have no field ${path}: correct its path in json_schema.ts`);
    const present = field.anyOf?.find(({ type }) => type !== 'null') ?? field;
    schema = (present.items as Schema | undefined) ?? present;
  }
  return schema;
}

function mapValues(schemas: Record<string, Schema>, change: (schema: Schema) => Schema): Record<string, Schema> {
  return Object.fromEntries(Object.entries(schemas).map(([name, schema]) => [name, change(schema)]));
}
