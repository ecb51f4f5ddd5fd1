import { Ajv2020 } from 'ajv/dist/2020.js';
import { type DocumentName, jsonSchema } from '../json_schema.ts';

const STRICT_SCHEMA = jsonSchema('refused');

/** Lists where a document differs from the schema. By default a field that the schema does not list is a difference, too. */
export function schemaProblems(name: DocumentName, document: unknown, schema: object = STRICT_SCHEMA): string[] {
  const validate = new Ajv2020({ allErrors: true, strict: false }).compile({ ...schema, $ref: `#/$defs/${name}` });
  validate(document);
  return (validate.errors ?? []).map(
    (error) => `${error.instancePath} ${error.message} ${JSON.stringify(error.params)}`,
  );
}
