/** Builds schemas in code, for values such as a manifest, which hold functions. The compiler knows the type that each one accepts. */

import type { ValidateFunction } from 'ajv/dist/2020.js';
import { compile, mistakesOf, type Path } from './validation.ts';

export interface Schema<T = unknown> {
  /** Only the compiler sees this. */
  readonly accepted?: { readonly value: T };
  readonly isOptional?: true;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly else?: Schema;
  readonly [keyword: string]: unknown;
}

export type TypeOf<S> = S extends Schema<infer T> ? T : never;

type Fields = Readonly<Record<string, Schema>>;
type OptionalKey<F extends Fields> = { [K in keyof F]: F[K] extends { isOptional: true } ? K : never }[keyof F];
type ObjectOf<F extends Fields> = { [K in Exclude<keyof F, OptionalKey<F>>]: TypeOf<F[K]> } & {
  [K in OptionalKey<F>]?: TypeOf<F[K]>;
};

/**
 * Returns a function that gives one sentence for each mistake in a value.
 * @param title what the reader calls the value, such as `the manifest`
 */
export function validatorOf(schema: Schema, title: string): (value: unknown) => string[] {
  const compiled = new Map<string, ValidateFunction>();
  const nameOf = (path: Path) => (path.length === 0 ? title : `\`${path.map(accessor).join('').replace(/^\./, '')}\``);
  return (value) => {
    // Compiling takes far longer than validating, and a manifest has few of the possible fields.
    const fields = Object.entries(schema.properties ?? {});
    const absent = fields.flatMap(([name]) => (Object(value)[name] === undefined ? name : []));
    const properties = { ...schema.properties, ...Object.fromEntries(absent.map((name) => [name, true])) };
    const validate = compiled.getOrInsertComputed(absent.join(), () =>
      compile({ ...schema, ...(absent.length > 0 && { properties }) }),
    );
    return validate(value) ? [] : mistakesOf(validate.errors ?? [], nameOf).map(({ message }) => message);
  };
}

function accessor(key: string | number): string {
  return typeof key === 'string' && /^[\w$]+$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;
}

/** @param what says what is expected, such as `a number above 0` */
export function custom<T>(what: string, accepts: (value: unknown) => boolean): Schema<T> {
  return { accepts, errorMessage: what };
}

export function text(what = 'a text', pattern: { test(value: string): boolean } = /./s): Schema<string> {
  return custom(what, (value) => typeof value === 'string' && pattern.test(value));
}

export function callable(signature: string): Schema<() => never> {
  return custom(`a function ${signature}`, (value) => typeof value === 'function');
}

export function whole(least: number, most: number): Schema<number> {
  const isInRange = (value: unknown) => Number.isInteger(value) && Number(value) >= least && Number(value) <= most;
  return custom(`a whole number from ${least} to ${most}`, isInRange);
}

export const BOOLEAN: Schema<boolean> = { type: 'boolean', errorMessage: 'true or false' };

export function oneOf<const T extends readonly (string | number)[]>(values: T): Schema<T[number]> {
  return { enum: values };
}

export function optional<T>(schema: Schema<T>): Schema<T | undefined> & { readonly isOptional: true } {
  return { ...schema, isOptional: true };
}

export function list<T>(items: Schema<T>, minItems = 0): Schema<T[]> {
  return { type: 'array', items, minItems };
}

export function record<T>(
  values: Schema<T>,
  what = 'a name',
  name: Pick<RegExp, 'test'> = /./s,
): Schema<Record<string, T>> {
  return { type: 'object', propertyNames: text(what, name), additionalProperties: values };
}

export function object<F extends Fields>(properties: F): Schema<ObjectOf<F>> {
  const required = Object.keys(properties).filter((name) => !properties[name]!.isOptional);
  return { type: 'object', properties, required, additionalProperties: false };
}

/** The first form is for a text, a number or a function, and the second for an object or a list. */
export function either<Short, Long>(short: Schema<Short>, long: Schema<Long>): Schema<Short | Long> {
  return choice({ accepts: (value: unknown) => typeof value !== 'object' }, short, long);
}

/** Adds a rule for the values that the schema accepts. */
export function refined<T>(schema: Schema<T>, what: string, accepts: (value: T) => boolean): Schema<T> {
  return choice(schema, { accepts, errorMessage: what }, schema);
}

function choice<T>(condition: Schema, fulfilled: Schema, otherwise: Schema): Schema<T> {
  // biome-ignore lint/suspicious/noThenProperty: JSON Schema has this keyword.
  return { if: condition, then: fulfilled, else: otherwise };
}
