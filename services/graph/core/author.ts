import type { Element } from './element.ts';
import {
  type Action,
  type ElementKind,
  type Entry,
  type HashText,
  LIMITS,
  type Operation,
  type PutAction,
  seal,
} from './operation.ts';
import type { Replica } from './replica.ts';

/** A client's request to change one element. */
export interface ChangeRequest {
  readonly element: ElementKind;
  readonly id: string;
  readonly action: Action;
}

/** The author and the time of a write. */
export interface Writing {
  /** Milliseconds since the epoch by the clock that orders operations. */
  readonly clockMs: number;
  /** By the wall clock. */
  readonly written: number;
  readonly by: string;
}

export type Proposal =
  /** More than one where an element is removed that several had made without knowing of each other. */
  | { readonly kind: 'operations'; readonly entries: readonly Entry[] }
  /** The element already exists with the same content: the request is a repeat. */
  | { readonly kind: 'repeated' }
  | { readonly kind: 'refused'; readonly reason: 'exists' | 'absent' | 'too-large' };

/**
 * Turns a request into operations, given the replica's current state. Changes nothing: the operations are applied once
 * they are durable.
 */
export function propose(
  replica: Replica,
  { element: kind, id, action }: ChangeRequest,
  { clockMs, written, by }: Writing,
  hashText: HashText,
): Proposal {
  const element = replica.element(kind, id);
  const creation = element?.creation?.operation;
  if (action.action === 'put') {
    if (creation !== undefined)
      return creation.action === 'put' && isSame(creation, action)
        ? { kind: 'repeated' }
        : { kind: 'refused', reason: 'exists' };
  } else if (creation === undefined) return { kind: 'refused', reason: 'absent' };
  if (action.action === 'change' && hasTooMany(element!, Object.keys(action.properties)))
    return { kind: 'refused', reason: 'too-large' };
  const entries = livesOf(element, action).map((life) => {
    const time = replica.clock.next(clockMs);
    return seal({ element: kind, id, life, time, written, by, ...action } as Operation, hashText);
  });
  return entries.some(({ text }) => text.length > LIMITS.textCharacters)
    ? { kind: 'refused', reason: 'too-large' }
    : { kind: 'operations', entries };
}

function livesOf(element: Element | undefined, { action }: Action): readonly string[] {
  if (element === undefined) return [''];
  if (action === 'put') return [element.nextLife];
  return action === 'remove' ? element.lives : element.lives.slice(0, 1);
}

/** Removed properties count, too: they are kept, because some nodes may not know yet that they were removed. */
function hasTooMany(element: Element, names: readonly string[]): boolean {
  const all = new Set([...element.propertyNames, ...names]);
  return all.size > LIMITS.properties;
}

function isSame(a: PutAction, b: PutAction): boolean {
  const text = ({ type, from, to, properties }: PutAction) =>
    JSON.stringify([type, from, to, Object.entries(properties).sort(([x], [y]) => (x < y ? -1 : 1))]);
  return text(a) === text(b);
}
