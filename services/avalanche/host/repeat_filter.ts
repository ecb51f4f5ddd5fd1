import { authorOf, heightOf, idOf, type SignedStatement } from '../core/statements.ts';
import type { Height, Id, NodeIndex } from '../core/types.ts';

/** Vertices are known by their id everywhere. */
export type RepeatableStatement = Exclude<SignedStatement, { type: 'vertex' }>;

/** A statement with a valid signature, and the places of the nodes that have received it. */
interface Known {
  readonly statement: RepeatableStatement;
  readonly taken: Set<number>;
}

/** Progress of a node: the last final checkpoint that it knows, and its view at the next height. */
export interface Standing {
  readonly height: Height;
  readonly view: number;
}

/**
 * An honest node signs at most four statements in a view. Those of a node that is more views ahead are ignored for now: it repeats them from the first
 * view on.
 */
const OF_VIEW_MAX = 4;
const VIEWS_AHEAD_MAX = 64;

/**
 * Nodes repeat their statements when there is no progress: thousands a second. No message is lost inside a process, so a repeat is passed only to nodes
 * that could not use the statement when it came first.
 */
export class RepeatFilter {
  readonly #standingOf: (place: number) => Standing;
  readonly #known = new Map<Height, Map<Id, Known>>();
  /** Statements by signer. */
  readonly #counts = new Map<Height, Map<NodeIndex, number>>();

  constructor(standingOf: (place: number) => Standing) {
    this.#standingOf = standingOf;
  }

  /** The statement as it came first, with a valid signature. The signature of the repeat may be wrong. */
  recall(repeat: RepeatableStatement): RepeatableStatement | undefined {
    return this.#known.get(heightOf(repeat))?.get(idOf(repeat))?.statement;
  }

  /** @returns the nodes that can use the statement and have not received it. They count as having received it from here on. */
  lacking(statement: RepeatableStatement, places: readonly number[]): readonly number[] {
    const height = heightOf(statement);
    const isNext = (place: number) => this.#standingOf(place).height === height - 1;
    // A node keeps only some statements for the height after its next one, so these may be passed to it again.
    const isEarly = (place: number) => this.#standingOf(place).height === height - 2;
    const able = places.filter((place) => isNext(place) || isEarly(place));
    if (able.length === 0 || !this.#isPlausible(height, statement, able)) return [];
    const { taken } = this.#entryOf(height, statement);
    const lacking = able.filter((place) => !taken.has(place));
    for (const place of lacking) if (isNext(place)) taken.add(place);
    return lacking;
  }

  /** @param slowest the lowest height of the nodes of this process: statements for it are no longer needed */
  forget(slowest: Height): void {
    for (const kept of [this.#known, this.#counts])
      for (const height of kept.keys()) if (height <= slowest) kept.delete(height);
  }

  /** False if its author has signed more for this height than an honest node does. */
  #isPlausible(height: Height, statement: RepeatableStatement, able: readonly number[]): boolean {
    if (this.recall(statement) !== undefined) return true;
    const counts = this.#counts.get(height) ?? new Map<NodeIndex, number>();
    this.#counts.set(height, counts);
    const author = authorOf(statement);
    const count = (counts.get(author) ?? 0) + 1;
    const view = Math.max(...able.map((place) => this.#standingOf(place).view));
    // A joint ballot counts for its first signer alone, but is remembered for each.
    if (
      statement.type === 'ballot' &&
      statement.ballot.signers !== undefined &&
      statement.ballot.view > view + VIEWS_AHEAD_MAX
    )
      return false;
    if (count > OF_VIEW_MAX * (view + VIEWS_AHEAD_MAX)) return false;
    counts.set(author, count);
    return true;
  }

  #entryOf(height: Height, statement: RepeatableStatement): Known {
    const ofHeight = this.#known.get(height) ?? new Map<Id, Known>();
    this.#known.set(height, ofHeight);
    const id = idOf(statement);
    const known = ofHeight.get(id) ?? { statement, taken: new Set() };
    ofHeight.set(id, known);
    return known;
  }
}
