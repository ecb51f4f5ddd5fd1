/** Ties a schema to the type that the code uses, so that the compiler reports a difference between them. */
import type { z } from 'zod';

/** The paths of all fields, such as `nodes.url`. Arrays add nothing to a path, and the keys of a record are `*`. */
type Paths<T> = T extends readonly (infer Element)[]
  ? Paths<Element>
  : T extends object
    ? string extends keyof T
      ? `*.${Paths<T[keyof T]>}`
      : { [Key in keyof T & string]-?: Key | `${Key}.${Paths<T[Key]>}` }[keyof T & string]
    : never;

type Mutable<T> = T extends object ? { -readonly [Key in keyof T]: Mutable<T[Key]> } : T;

type Differences<Real, Described> =
  | `the schema lacks ${Exclude<Paths<Real>, Paths<Described>>}`
  | `the code lacks ${Exclude<Paths<Described>, Paths<Real>>}`
  | (Mutable<Real> extends Described ? never : 'a field has another type');

/**
 * `mirror<Real>()(schema)` returns the schema. It compiles only if the schema has exactly the fields of `Real`, and accepts
 * all its values.
 */
export function mirror<Real>() {
  return <Schema extends z.ZodType>(
    schema: Schema &
      ([Differences<Real, z.output<Schema>>] extends [never]
        ? unknown
        : { error: Differences<Real, z.output<Schema>> }),
  ): Schema => schema;
}
