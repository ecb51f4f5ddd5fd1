/** Validates what people write against a JSON Schema, and words each mistake as one sentence. `errorMessage` says what a schema expects. */

import { createRequire } from 'node:module';
import type { DefinedError, ErrorObject, ValidateFunction } from 'ajv/dist/2020.js';
import { nearest, suggestion } from '../suggestion.ts';

export type Path = readonly (string | number)[];

export interface Mistake {
  readonly path: Path;
  /** Whether the path's last key is wrong, and not its value. */
  readonly isAboutKey: boolean;
  readonly message: string;
}

const TYPE_NAMES: Readonly<Record<string, string>> = { 'must be object': 'an object', 'must be array': 'a list' };

/**
 * Loads Ajv on the first call, so that a command which validates nothing does not. The keyword `accepts` is a function that
 * tests the value.
 */
export function compile<T>(schema: object): ValidateFunction<T> {
  const { Ajv2020 }: typeof import('ajv/dist/2020.js') = createRequire(import.meta.url)('ajv/dist/2020.js');
  // A test validates the scenario's schema itself, and optimizing a schema's code takes longer than running it.
  const compilation = { inlineRefs: false, meta: false, validateSchema: false, code: { optimize: false } };
  const ajv = new Ajv2020({ allErrors: true, verbose: true, useDefaults: true, ...compilation });
  ajv.addVocabulary(['errorMessage', 'isOptional']);
  ajv.addKeyword({
    keyword: 'accepts',
    errors: false,
    validate: (accepts: (value: unknown) => boolean, value: unknown) => accepts(value),
  });
  return ajv.compile<T>(schema);
}

/** @param nameOf returns what the reader calls the value at a path */
export function mistakesOf(errors: readonly ErrorObject[], nameOf: (path: Path) => string): Mistake[] {
  const all = errors as readonly DefinedError[];
  // A misspelt field that is required is one mistake, not two.
  const meant = new Set(all.flatMap((error) => (error.keyword === 'additionalProperties' ? [meantField(error)] : [])));
  const own = all
    // The errors in a branch of `oneOf` and inside `propertyNames` are dropped, because their parent's error has a
    // better message.
    .filter((error) => !/\/(oneOf\/\d|propertyNames\/)/.test(error.schemaPath) && error.propertyName === undefined)
    // Errors in the branch of an `if` are reported separately.
    .filter((error) => error.keyword !== 'if')
    .filter(
      (error) => error.keyword !== 'required' || !meant.has(`${error.instancePath}/${error.params.missingProperty}`),
    );
  const mistyped = new Set(own.flatMap(({ keyword, instancePath }) => (keyword === 'type' ? [instancePath] : [])));
  return (
    own
      // A value of the wrong type gets no further errors, such as missing fields.
      .filter(({ keyword, instancePath }) => keyword === 'type' || !mistyped.has(instancePath))
      .map((error) => {
        const path = pointerToPath(error.instancePath);
        const key = wrongKey(error);
        const message = describe(error, nameOf(path));
        return { path: key === undefined ? path : [...path, key], isAboutKey: key !== undefined, message };
      })
  );
}

function wrongKey(error: DefinedError): string | undefined {
  if (error.keyword === 'additionalProperties') return error.params.additionalProperty;
  return error.keyword === 'propertyNames' ? error.params.propertyName : undefined;
}

function meantField(error: DefinedError & { readonly keyword: 'additionalProperties' }): string {
  return `${error.instancePath}/${nearest(error.params.additionalProperty, allowedFields(error))}`;
}

function allowedFields(error: DefinedError): string[] {
  return Object.keys((error.parentSchema as { properties?: object } | undefined)?.properties ?? {});
}

function describe(error: DefinedError, name: string): string {
  const expected = expectationOf(error.parentSchema);
  const found = () => `${name} is ${show(error.data)}`;
  switch (error.keyword) {
    case 'additionalProperties': {
      const key = error.params.additionalProperty;
      const allowed = allowedFields(error);
      return `unknown field "${key}" in ${name}${suggestion(key, allowed) || `; expected ${expected ?? allowed.join(', ')}`}`;
    }
    case 'required':
      return `${name} has no field "${error.params.missingProperty}", which is required`;
    case 'propertyNames':
      return `"${error.params.propertyName}" in ${name} is not ${expectationOf(error.schema) ?? 'a valid name'}`;
    case 'enum': {
      const allowed: readonly unknown[] = error.params.allowedValues;
      const names = allowed.filter((each) => typeof each === 'string');
      const hint = typeof error.data === 'string' ? suggestion(error.data, names) : '';
      return `${found()}: expected ${allowed.join(' or ')}${hint}`;
    }
    case 'const':
      return `${found()}: expected ${show(error.params.allowedValue)}`;
    case 'oneOf':
      return `${name}: expected ${expected ?? 'one of several shapes'}`;
    default: {
      if (expected !== undefined) return `${found()}: expected ${expected}`;
      if (error.keyword === 'minItems')
        return `${name} has ${(error.data as unknown[]).length} entries: expected at least ${error.params.limit}`;
      const { message = '' } = error;
      return `${found()}: expected ${TYPE_NAMES[message] ?? message.replace(/^must be /, '')}`;
    }
  }
}

function expectationOf(schema: unknown): string | undefined {
  return (schema as { errorMessage?: string } | undefined)?.errorMessage;
}

function show(value: unknown): string {
  const text = typeof value === 'function' ? 'a function' : (JSON.stringify(value) ?? 'nothing');
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

function pointerToPath(pointer: string): Path {
  return pointer
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'))
    .map((part) => (/^\d+$/.test(part) ? Number(part) : part));
}
