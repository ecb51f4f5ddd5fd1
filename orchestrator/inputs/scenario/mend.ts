/**
 * Repairs a file that breaks the schema, so that its other mistakes can be reported too. It makes two readings, with
 * different placeholders for the invalid values. A problem that both readings have does not come from the
 * placeholders.
 */
import type { DefinedError, ValidateFunction } from 'ajv/dist/2020.js';
import { nearest } from '../../../basics/suggestion.ts';

interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly type?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly oneOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly minimum?: number;
  /** Two valid examples, for each text with a pattern. They serve as placeholders. */
  readonly examples?: readonly unknown[];
}

type Fields = Record<string, unknown>;
type Variant = 0 | 1;

/** One repair can reveal further errors, so repairs are repeated up to this many times. */
const ROUNDS_MAX = 8;

export class Mender<Source> {
  readonly #schema: Schema;
  readonly #validate: ValidateFunction<Source>;
  constructor(schema: object, validate: ValidateFunction<Source>) {
    this.#schema = schema;
    this.#validate = validate;
  }

  /** Returns both readings, or none if the file cannot be repaired. */
  readings(value: unknown): Source[] {
    const both = ([0, 1] as const).flatMap((variant) => this.#reading(value, variant) ?? []);
    return both.length === 2 ? both : [];
  }

  #reading(value: unknown, variant: Variant): Source | undefined {
    const copy: unknown = structuredClone(value);
    if (!isFields(copy)) return undefined;
    for (let round = 0; round < ROUNDS_MAX; round += 1) {
      if (this.#validate(copy)) return copy;
      for (const error of (this.#validate.errors ?? []) as DefinedError[]) this.#mend(copy, error, variant);
    }
    return undefined;
  }

  #mend(root: Fields, error: DefinedError, variant: Variant): void {
    // Errors within a `oneOf`, an `if` or `propertyNames` are repaired through the error of their parent.
    if (/\/oneOf\/\d/.test(error.schemaPath) || error.keyword === 'if' || error.propertyName !== undefined) return;
    const path = error.instancePath.split('/').slice(1);
    const value = path.reduce<unknown>((parent, key) => (isFields(parent) ? parent[key] : undefined), root);
    if (isFields(value) && this.#mendFields(value, path, error, variant)) return;
    const parent = path.slice(0, -1).reduce<unknown>((above, key) => (isFields(above) ? above[key] : undefined), root);
    const name = path.at(-1);
    if (name === undefined || !isFields(parent)) return;
    if (error.keyword === 'not') delete parent[name];
    else parent[name] = this.#placeholder(this.#at(path), variant);
  }

  /** Repairs unknown and missing fields of an object. Returns false if the error is about the value as a whole. */
  #mendFields(value: Fields, path: readonly string[], error: DefinedError, variant: Variant): boolean {
    const choices = (error.parentSchema as Schema).oneOf?.map(({ required = [] }) => required) ?? [];
    let missing: readonly string[] = [];
    if (error.keyword === 'additionalProperties') rename(value, error, variant);
    else if (error.keyword === 'propertyNames') delete value[error.params.propertyName];
    else if (error.keyword === 'required') missing = [error.params.missingProperty];
    else if (error.keyword === 'oneOf' && choices.flat().length > 0) {
      for (const name of choices.flat()) delete value[name];
      missing = choices[variant]!;
    } else return false;
    for (const name of missing) value[name] = this.#placeholder(this.#at([...path, name]), variant);
    return true;
  }

  #at(path: readonly string[]): Schema {
    return path.reduce<Schema>((schema, key) => {
      const { items, properties, additionalProperties } = this.#resolved(schema);
      return properties?.[key] ?? items ?? (typeof additionalProperties === 'object' ? additionalProperties : {});
    }, this.#schema);
  }

  #resolved(schema: Schema): Schema {
    const name = schema.$ref?.split('/').at(-1);
    return name === undefined ? schema : { ...this.#schema.$defs?.[name], ...schema };
  }

  #placeholder(schema: Schema, variant: Variant): unknown {
    const { type, examples, enum: values, minimum = 0 } = this.#resolved(schema);
    if (examples !== undefined) return examples[variant];
    if (values !== undefined) return values[variant] ?? values[0];
    if (type === 'integer') return minimum + variant;
    if (type === 'boolean') return variant === 0;
    // The next round adds the object's required fields.
    if (type === 'object') return {};
    return type === 'array' ? [] : `a${variant}`;
  }
}

/** Removes an unknown field. The first reading keeps its value under the most similar known name. */
function rename(
  value: Fields,
  error: DefinedError & { readonly keyword: 'additionalProperties' },
  variant: Variant,
): void {
  const { additionalProperty: name } = error.params;
  const meant = nearest(name, Object.keys((error.parentSchema as Schema).properties ?? {}));
  if (variant === 0 && meant !== undefined && value[meant] === undefined) value[meant] = value[name];
  delete value[name];
}

/** True for arrays too, whose indices serve as keys. */
function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}
