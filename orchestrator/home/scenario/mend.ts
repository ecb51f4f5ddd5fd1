/**
 * What else is wrong in a file that breaks the schema? It is read twice, each time with other values in the place of the wrong ones: a problem
 * that both readings have does not come from them.
 */
import type { DefinedError, ValidateFunction } from 'ajv/dist/2020.js';
import { nearest } from '../../model/problems.ts';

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
  /** Two, for each value whose text has a form. */
  readonly examples?: readonly unknown[];
}

type Fields = Record<string, unknown>;
type Variant = 0 | 1;

/** What is wrong may show only after something else was mended. */
const ROUNDS_MAX = 8;

export class Mender<Source> {
  readonly #schema: Schema;
  readonly #validate: ValidateFunction<Source>;
  constructor(schema: object, validate: ValidateFunction<Source>) {
    this.#schema = schema;
    this.#validate = validate;
  }

  /** Both readings; none where too much is wrong. */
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
    // The parts of a choice are mended with the choice.
    if (/\/oneOf\/\d/.test(error.schemaPath) || error.keyword === 'if' || error.propertyName !== undefined) return;
    const path = error.instancePath.split('/').slice(1);
    const value = path.reduce<unknown>((parent, key) => (isFields(parent) ? parent[key] : undefined), root);
    if (isFields(value) && this.#mendFields(value, path, error, variant)) return;
    const parent = path.slice(0, -1).reduce<unknown>((above, key) => (isFields(above) ? above[key] : undefined), root);
    const name = path.at(-1);
    if (name === undefined || !isFields(parent)) return;
    if (error.keyword === 'not') delete parent[name];
    else parent[name] = this.#standIn(this.#at(path), variant);
  }

  /** Whether it is the fields that are wrong, and not the value as a whole. */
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
    for (const name of missing) value[name] = this.#standIn(this.#at([...path, name]), variant);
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

  #standIn(schema: Schema, variant: Variant): unknown {
    const { type, examples, enum: values, minimum = 0 } = this.#resolved(schema);
    if (examples !== undefined) return examples[variant];
    if (values !== undefined) return values[variant] ?? values[0];
    if (type === 'integer') return minimum + variant;
    if (type === 'boolean') return variant === 0;
    // What it needs is missing, and filled in the next round.
    if (type === 'object') return {};
    return type === 'array' ? [] : `a${variant}`;
  }
}

/** The nearest field is what was meant, or none. */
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

/** Lists as well: their indices are names. */
function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}
