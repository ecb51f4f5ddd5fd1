/**
 * Filters what passes between GUN and the network. GUN merges whatever is written under a key. Here the key of a text is its hash, and everything else is
 * left out, so no node can change what another one has written, and nothing is ever merged.
 */

import { hash } from 'node:crypto';
import { isRecord } from '../core/operation.ts';

/** A message of GUN: https://gun.eco/docs/DAM. */
export interface Frame {
  readonly '#': string;
  readonly put: Graph;
}

/** One text, under its soul. */
type Graph = Readonly<Record<string, { readonly _: object; readonly text: string }>>;

export interface Frames {
  readonly admitted: readonly Frame[];
  /** Number of messages that have another form. */
  readonly refused: number;
}

const PREFIX = 'gameday/';
/** GUN keeps what it has heard under the ids of messages in a plain object, where names like `__proto__` mean something. */
const ID = /^[A-Za-z0-9]{1,64}$/;
/**
 * GUN's version of a value. Always the same: a time in the future would make GUN hold the value back until then, and of two versions one would win.
 */
const STATE = 1;

/** The only key under which GUN may keep a text. */
function soulOf(text: string): string {
  return PREFIX + hash('sha256', text);
}

/** A text as a piece of GUN's graph. */
export function graphOf(text: string, soul = soulOf(text)): Graph {
  // Without a prototype V8 keeps it as a table. For a literal it would make a hidden class for each soul.
  const graph: Record<string, Graph[string]> = Object.create(null);
  graph[soul] = { _: { '#': soul, '>': { text: STATE } }, text };
  return graph;
}

export function textOf({ put }: Frame): string {
  return Object.values(put)[0]!.text;
}

/** One message, or several in an array. */
export function readFrames(raw: string): Frames {
  let parsed: unknown;
  try {
    parsed = JSON.parse(raw);
  } catch {
    return { admitted: [], refused: 1 };
  }
  const all: readonly unknown[] = Array.isArray(parsed) ? parsed : [parsed];
  const admitted = all.map(admit).filter((it) => it !== null);
  return { admitted, refused: all.filter((it) => !isGreeting(it)).length - admitted.length };
}

/** The message without anything but what is known here; null if it has another form. */
function admit(it: unknown): Frame | null {
  if (!isRecord(it) || typeof it['#'] !== 'string' || !ID.test(it['#']) || it['#'] in {} || !isRecord(it.put))
    return null;
  const souls = Object.keys(it.put);
  if (souls.length !== 1) return null;
  const soul = souls[0]!;
  const node = it.put[soul];
  if (!isRecord(node)) return null;
  const { text } = node;
  if (typeof text !== 'string' || soul !== soulOf(text)) return null;
  return { '#': it['#'], put: graphOf(text, soul) };
}

/** Peers of GUN introduce themselves; nothing depends on it here. */
function isGreeting(it: unknown): boolean {
  return isRecord(it) && (it.dam === '?' || it.dam === 'hi');
}
