/**
 * A change, as it is sent to all nodes. An operation never changes: it is identified by the hash of its text, and is sent and stored as that text. The graph
 * follows from the order of all operations (`compare`), not from the order in which they arrive.
 */

import { assert } from '../../../basics/assert.ts';

/** As in other property graphs: one value, or a list of them. */
export type PropertyValue = string | number | boolean | readonly (string | number | boolean)[];
export type Properties = Readonly<Record<string, PropertyValue>>;

/** The kinds of element in a graph. Nodes and edges have separate ids: a node and an edge may both be called `a`. */
export type ElementKind = 'node' | 'edge';

/** Makes the element. */
export interface PutAction {
  readonly action: 'put';
  readonly type: string;
  readonly properties: Properties;
  /** `from` and `to` are the ids of an edge's end nodes. Only edges have them. */
  readonly from?: string;
  readonly to?: string;
}

export type Action =
  | PutAction
  /** Changed properties; null removes one. */
  | { readonly action: 'change'; readonly properties: Readonly<Record<string, PropertyValue | null>> }
  | { readonly action: 'remove' };

export interface About {
  readonly element: ElementKind;
  readonly id: string;
  /** Hash of the last removal of this element that its author knew of; empty when it knew of none. See `Element`. */
  readonly life: string;
  /** By the hybrid clock of its author or of the client, in microseconds: later than all that the author knew of the element. */
  readonly time: number;
  /** By the author's wall clock, in milliseconds since the epoch. For people and latencies: nothing is decided by it. */
  readonly written: number;
  /** Name of the node that wrote it; for people. */
  readonly by: string;
}

export type Operation = About & Action;

/** An operation with its text, and the hash of that. */
export interface Entry {
  /** 32 hexadecimal digits. */
  readonly hash: string;
  readonly text: string;
  readonly operation: Operation;
}

/** Hash of a text: 32 hexadecimal digits, unique to it. Given by the driver, because a core has no cryptography. */
export type HashText = (text: string) => string;

export const LIMITS = { idCharacters: 256, typeCharacters: 128, properties: 256, textCharacters: 65_536 } as const;

/** The one order: by time, and where clocks agree by hash. Negative when `a` comes first. */
export function compare(a: Entry, b: Entry): number {
  return a.operation.time - b.operation.time || (a.hash < b.hash ? -1 : a.hash > b.hash ? 1 : 0);
}

/** The latest time of an operation: in the year 2112. Later ones would leave no room for what comes after them. */
const TIME_MAX = 2 ** 52;
/** The latest time that a JavaScript date can hold, in milliseconds. */
const WRITTEN_MAX = 8.64e15;

export function seal(operation: Operation, hashText: HashText): Entry {
  assert(isOperation(operation), 'an operation that other nodes would refuse');
  const text = JSON.stringify(operation);
  return { hash: hashText(text), text, operation };
}

/** Reads a stored operation; null if it is none, or has a later format. */
export function unseal(text: string, hashText: HashText): Entry | null {
  const operation = parsed(text);
  return isOperation(operation) ? { hash: hashText(text), text, operation } : null;
}

/**
 * Reads an operation of another node. It is also null if this node could not store or show it as it is. What earlier
 * releases have stored need not meet that.
 */
export function unsealReceived(text: string, hashText: HashText): Entry | null {
  const operation = text.isWellFormed() ? parsed(text) : undefined;
  return isPlain(operation) && isOperation(operation) ? { hash: hashText(text), text, operation } : null;
}

/** Undefined if the text is too long, or not JSON. */
function parsed(text: string): unknown {
  if (text.length > 2 * LIMITS.textCharacters) return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Whether `written` is a number, and nothing is nested more deeply than a property, not even in an unknown field. */
function isPlain(it: unknown): boolean {
  if (!isRecord(it) || typeof it.written !== 'number') return false;
  const isFlat = (value: unknown) => value === null || isPropertyValue(value);
  return Object.values(it).every((value) => isFlat(value) || (isRecord(value) && Object.values(value).every(isFlat)));
}

function isOperation(it: unknown): it is Operation {
  if (!isRecord(it)) return false;
  const { element, id, life, time, written, by, action, properties } = it;
  const isAbout =
    (element === 'node' || element === 'edge') &&
    isName(id, LIMITS.idCharacters) &&
    typeof life === 'string' &&
    Number.isSafeInteger(time) &&
    (time as number) >= 0 &&
    (time as number) < TIME_MAX &&
    Math.abs(Number(written)) <= WRITTEN_MAX &&
    typeof by === 'string';
  if (!isAbout) return false;
  if (action === 'remove') return true;
  if (!isRecord(properties)) return false;
  const values = Object.values(properties);
  if (action === 'change') return values.every((value) => value === null || isPropertyValue(value));
  return (
    action === 'put' &&
    isName(it.type, LIMITS.typeCharacters) &&
    values.every(isPropertyValue) &&
    (element === 'node' || (isName(it.from, LIMITS.idCharacters) && isName(it.to, LIMITS.idCharacters)))
  );
}

export function isPropertyValue(it: unknown): it is PropertyValue {
  return isScalar(it) || (Array.isArray(it) && it.every(isScalar));
}

function isScalar(it: unknown): boolean {
  return typeof it === 'string' || typeof it === 'boolean' || Number.isFinite(it);
}

function isName(it: unknown, charactersMax: number): it is string {
  if (typeof it !== 'string' || it.length === 0) return false;
  // Characters as JSON Schema counts them, and not halves of them.
  return it.length <= charactersMax || (it.length <= 2 * charactersMax && [...it].length <= charactersMax);
}

export function isRecord(it: unknown): it is Readonly<Record<string, unknown>> {
  return typeof it === 'object' && it !== null && !Array.isArray(it);
}
