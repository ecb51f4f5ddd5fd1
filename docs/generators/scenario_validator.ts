/** The scenario's schema, compiled to code. */
import { Ajv2020 } from 'ajv/dist/2020.js';
import standalone from 'ajv/dist/standalone/index.js';
import { SCENARIO_SCHEMA, scenarioSchema } from './scenario_schema.ts';

export const SCENARIO_VALIDATOR = 'orchestrator/inputs/scenario/generated/validate.cjs';

export function scenarioValidator(): string {
  const code = { source: true, lines: true };
  const ajv = new Ajv2020({ allErrors: true, verbose: true, useDefaults: true, inlineRefs: false, code });
  ajv.addVocabulary(['errorMessage']);
  const source = standalone.default(ajv, ajv.compile(JSON.parse(scenarioSchema())));
  // The whole schema is the first one in the code.
  const [, schema] = /\bconst (schema\d+) = /.exec(source)!;
  return `// Generated from ${SCENARIO_SCHEMA} by docs/generate.ts.\n${source}\nmodule.exports.schema = ${schema};\n`;
}
