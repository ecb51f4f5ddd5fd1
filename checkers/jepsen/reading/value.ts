/** The values of EDN and JSON. */

/**
 * A string of JavaScript holds an atom as EDN spells it: `:read`, `"text"`, `1/2`, `9007199254740993`. So a keyword
 * never equals a text, and a large integer keeps its digits. An array is a vector or a list. Tags are dropped.
 */
export type Value = null | boolean | number | string | readonly Value[] | SetValue | MapValue;

export interface SetValue {
  readonly elements: readonly Value[];
}

export interface MapValue {
  readonly entries: readonly (readonly [Value, Value])[];
}

export function isVector(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

export function isPair(value: Value | undefined): value is readonly [Value, Value] {
  return isVector(value) && value.length === 2;
}

export function isMap(value: Value | undefined): value is MapValue {
  return typeof value === 'object' && value !== null && 'entries' in value && !isVector(value);
}

/** Returns the elements of a vector, a list or a set, or undefined for any other value. */
export function elementsOf(value: Value): readonly Value[] | undefined {
  if (isVector(value)) return value;
  return typeof value === 'object' && value !== null && 'elements' in value ? value.elements : undefined;
}

/** Returns the value in EDN. Equal values have equal texts. */
export function textOf(value: Value): string {
  if (typeof value === 'string') return value;
  if (value === null) return 'nil';
  if (typeof value !== 'object') return String(value);
  if (isVector(value)) return `[${value.map(textOf).join(' ')}]`;
  if ('elements' in value) return `#{${value.elements.map(textOf).sort().join(' ')}}`;
  const entries = value.entries.map(([key, item]) => `${textOf(key)} ${textOf(item)}`);
  return `{${entries.sort().join(', ')}}`;
}

const SHOWN_LENGTH_MAX = 80;

/** Like {@link textOf}, but shortens the text for a message. The end stays, since names often differ only there. */
export function shownValue(value: Value): string {
  const text = textOf(value);
  const half = SHOWN_LENGTH_MAX / 2;
  return text.length <= SHOWN_LENGTH_MAX ? text : `${text.slice(0, half)}…${text.slice(-half)}`;
}

/**
 * Returns `read` for `:read` and `:my.test/read`, and for `"read"` and `":read"`, which is how JSON writes keywords.
 */
export function nameOf(value: Value): string {
  if (typeof value !== 'string') return textOf(value);
  const bare = value.startsWith('"') ? value.slice(1, -1) : value;
  return bare.slice(Math.max(bare.lastIndexOf('/') + 1, bare.startsWith(':') ? 1 : 0));
}

/** Returns the engine's one copy of a text, as it keeps for the names of properties. Such copies are compared by address. */
export function interned(text: string): string {
  return Object.keys({ [text]: true })[0]!;
}
