import type { Memory } from './memory.ts';
import { isRecord } from './operation.ts';

/** The messages between nodes. Lost ones are sent again, and duplicates do no harm. */
export type Message =
  /** Texts of operations, for everybody; with the traceparent of each traced request that made some of them. */
  | { readonly kind: 'operations'; readonly texts: readonly string[]; readonly traces?: readonly string[] }
  /** Said every second, for everybody: what the sender has (`HashTree.root`), and what it remembers. */
  | { readonly kind: 'hello'; readonly root: string; readonly memory: Memory }
  /** Which operations are under these prefixes? */
  | { readonly kind: 'ask'; readonly to: string; readonly prefixes: readonly string[] }
  /** By prefix: the sums of its 256 children, or, where there are few, the hashes themselves, without anything between them. */
  | {
      readonly kind: 'answer';
      readonly to: string;
      readonly sums: Readonly<Record<string, string>>;
      readonly hashes: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'want'; readonly to: string; readonly hashes: readonly string[] }
  /** The wanted operations that were not sent: `left` must be requested again, and the sender no longer has `gone`. */
  | {
      readonly kind: 'unsent';
      readonly to: string;
      readonly left: readonly string[];
      readonly gone: readonly string[];
    };

export type Letter = Message & { readonly from: string };

/** Parses a message from a peer; null when it is not a valid letter, or has a later format. */
export function readLetter(text: string): Letter | null {
  let it: unknown;
  try {
    it = JSON.parse(text);
  } catch {
    return null;
  }
  return isLetter(it) ? it : null;
}

function isLetter(it: unknown): it is Letter {
  if (!isRecord(it) || typeof it.from !== 'string') return false;
  switch (it.kind) {
    case 'operations':
      return isTexts(it.texts) && (it.traces === undefined || isTexts(it.traces));
    case 'hello':
      return (
        typeof it.root === 'string' &&
        isRecord(it.memory) &&
        [it.memory.prunedUntil, it.memory.completeUntil].every(Number.isSafeInteger)
      );
    case 'ask':
      return typeof it.to === 'string' && isTexts(it.prefixes);
    case 'want':
      return typeof it.to === 'string' && isTexts(it.hashes);
    case 'unsent':
      return typeof it.to === 'string' && isTexts(it.left) && isTexts(it.gone);
    case 'answer':
      return (
        typeof it.to === 'string' && [it.sums, it.hashes].every((by) => isRecord(by) && isTexts(Object.values(by)))
      );
    default:
      return false;
  }
}

function isTexts(it: unknown): it is readonly string[] {
  return Array.isArray(it) && it.every((each) => typeof each === 'string');
}
