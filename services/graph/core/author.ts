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
  /**
   * When the client first sent it, in microseconds. All its attempts are ordered at this time, so one that a node takes
   * up late cannot undo what the client did next.
   */
  readonly sent?: number;
  /** The id was made for this request, so an element that had it and was removed came from an earlier attempt. */
  readonly isCreatedOnce?: boolean;
}

/** The author and the time of a write. */
export interface Writing {
  /** Milliseconds since the epoch by the clock that orders operations. */
  readonly clockMs: number;
  /** By the wall clock. */
  readonly written: number;
  readonly by: string;
}

export type Refusal = 'exists' | 'absent' | 'too-large' | 'overtaken' | 'removed';

/** A request that was sent longer ago is refused: its removal would be forgotten too early. */
export const SENT_AGO_MS_MAX = 60_000;

export type Proposal =
  /** More than one where an element is removed that several had made without knowing of each other. */
  | { readonly kind: 'operations'; readonly entries: readonly Entry[] }
  /** The element exists with the same content, or an earlier attempt has arrived: the request is a repeat. */
  | { readonly kind: 'repeated' }
  | { readonly kind: 'refused'; readonly reason: Refusal };

/**
 * Turns a request into operations, given the replica's current state. Changes nothing: the operations are applied once
 * they are durable.
 */
export function propose(
  replica: Replica,
  { element: kind, id, action, sent, isCreatedOnce }: ChangeRequest,
  { clockMs, written, by }: Writing,
  hashText: HashText,
): Proposal {
  const element = replica.element(kind, id);
  const creation = element?.creation?.operation;
  if (sent !== undefined && element !== undefined && isMade(element, action, sent)) return { kind: 'repeated' };
  if (action.action === 'put') {
    if (creation !== undefined)
      return creation.action === 'put' && isSame(creation, action)
        ? { kind: 'repeated' }
        : { kind: 'refused', reason: 'exists' };
    if (isCreatedOnce && element?.hasRemovals) return { kind: 'refused', reason: 'removed' };
  } else if (creation === undefined) return { kind: 'refused', reason: 'absent' };
  if (action.action === 'change' && hasTooMany(element!, Object.keys(action.properties)))
    return { kind: 'refused', reason: 'too-large' };
  if (sent !== undefined) {
    const times = element?.entries.map(({ operation }) => operation.time) ?? [];
    const latest = Math.max(replica.prunedUntil, (written - SENT_AGO_MS_MAX) * 1000, ...times);
    if (sent <= latest) {
      // The clock tells a client that still waits which time would do.
      replica.clock.heard(Math.max(latest, written * 1000));
      return { kind: 'refused', reason: 'overtaken' };
    }
  }
  const entries = livesOf(element, action).map((life) => {
    const time = sent ?? replica.clock.next(clockMs);
    return seal({ element: kind, id, life, time, written, by, ...action } as Operation, hashText);
  });
  return entries.some(({ text }) => text.length > LIMITS.textCharacters)
    ? { kind: 'refused', reason: 'too-large' }
    : { kind: 'operations', entries };
}

/** Whether another attempt of a change or a removal has been applied. */
function isMade(element: Element, action: Action, sent: number): boolean {
  return element.entries.some(({ operation }) => {
    if (operation.time !== sent) return false;
    if (action.action === 'remove') return operation.action === 'remove' && element.creation === null;
    if (action.action !== 'change' || operation.action !== 'change') return false;
    return textOf(operation.properties) === textOf(action.properties);
  });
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
  return a.type === b.type && a.from === b.from && a.to === b.to && textOf(a.properties) === textOf(b.properties);
}

function textOf(properties: object): string {
  return JSON.stringify(Object.entries(properties).sort(([x], [y]) => (x < y ? -1 : 1)));
}
