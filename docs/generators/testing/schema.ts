import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import type { Documents } from '../json_documents.ts';
import { JSON_SCHEMA } from '../json_schema.ts';

export type DocumentName = keyof Documents;

const text = readFileSync(join(import.meta.dirname, '../../..', JSON_SCHEMA), 'utf8');

export const PUBLISHED_SCHEMA: { readonly $defs: object } = JSON.parse(text);

/** The published schema, changed to refuse the fields that it does not list. */
const STRICT_SCHEMA = JSON.parse(text, (_, value) =>
  value?.properties === undefined ? value : { additionalProperties: false, ...value },
);

/** Lists where a document differs from the schema. By default a field that the schema does not list is a difference, too. */
export function schemaProblems(name: DocumentName, document: unknown, schema: object = STRICT_SCHEMA): string[] {
  const validate = new Ajv2020({ allErrors: true, strict: false }).compile({ ...schema, $ref: `#/$defs/${name}` });
  validate(document);
  return (validate.errors ?? []).map(
    (error) => `${error.instancePath} ${error.message} ${JSON.stringify(error.params)}`,
  );
}
