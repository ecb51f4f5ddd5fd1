import { authorOf, heightOf, idOf, type SignedStatement } from '../core/statements.ts';
import type { Height, Id, NodeIndex } from '../core/types.ts';
import { type Environment, PRODUCTION } from './environment.ts';

/** Vertices are known by their id everywhere. */
export type RepeatableStatement = Exclude<SignedStatement, { type: 'vertex' }>;

/** A statement with a valid signature. */
interface Known {
  readonly statement: RepeatableStatement;
  /** The core has had it when it could use it. */
  isTaken: boolean;
}

/** Progress of the core: the last final checkpoint that it knows, and its view at the next height. */
export interface Standing {
  readonly height: Height;
  readonly view: number;
}

/**
 * An honest node signs at most four statements in a view. Those of a node that is more than `signedViewsAhead` views ahead are ignored for now: it repeats them from the first
 * view on.
 */
const OF_VIEW_MAX = 4;

/** Nodes repeat their statements when there is no progress. A repeat is passed to the core only if that could not use the statement when it came first. */
export class RepeatFilter {
  readonly #limits: Environment['limits'];
  readonly #standing: Standing;
  readonly #known = new Map<Height, Map<Id, Known>>();
  /** Statements by signer. */
  readonly #counts = new Map<Height, Map<NodeIndex, number>>();

  /** @param standing is read anew each time */
  constructor(standing: Standing, { limits } = PRODUCTION) {
    this.#limits = limits;
    this.#standing = standing;
  }

  /** The statement as it came first, with a valid signature. The signature of the repeat may be wrong. */
  recall(repeat: RepeatableStatement): RepeatableStatement | undefined {
    return this.#known.get(heightOf(repeat))?.get(idOf(repeat))?.statement;
  }

  /** Whether the core can use the statement and has not had it. It counts as having had it from here on. */
  isLacking(statement: RepeatableStatement): boolean {
    const height = heightOf(statement);
    const ahead = height - this.#standing.height;
    if (ahead < 1 || ahead > 2 || !this.#isPlausible(height, statement)) return false;
    const known = this.#entryOf(height, statement);
    if (known.isTaken) return false;
    // The core keeps only some statements for the height after its next one, and none for views far ahead, so these may be passed to it again.
    known.isTaken = ahead === 1 && viewOf(statement) <= this.#standing.view + this.#limits.viewsAhead;
    return true;
  }

  /** @param reached the height of the core: statements for it are no longer needed */
  forget(reached: Height): void {
    for (const kept of [this.#known, this.#counts])
      for (const height of kept.keys()) if (height <= reached) kept.delete(height);
  }

  /** False if its author has signed more for this height than an honest node does. */
  #isPlausible(height: Height, statement: RepeatableStatement): boolean {
    if (this.recall(statement) !== undefined) return true;
    const counts = this.#counts.get(height) ?? new Map<NodeIndex, number>();
    this.#counts.set(height, counts);
    const author = authorOf(statement);
    const count = (counts.get(author) ?? 0) + 1;
    const { view } = this.#standing;
    // A joint ballot counts for its first signer alone, but is remembered for each.
    if (
      statement.type === 'ballot' &&
      statement.ballot.signers !== undefined &&
      statement.ballot.view > view + this.#limits.signedViewsAhead
    )
      return false;
    if (count > OF_VIEW_MAX * (view + this.#limits.signedViewsAhead)) return false;
    counts.set(author, count);
    return true;
  }

  #entryOf(height: Height, statement: RepeatableStatement): Known {
    const ofHeight = this.#known.get(height) ?? new Map<Id, Known>();
    this.#known.set(height, ofHeight);
    const id = idOf(statement);
    const known = ofHeight.get(id) ?? { statement, isTaken: false };
    ofHeight.set(id, known);
    return known;
  }
}

function viewOf(statement: RepeatableStatement): number {
  if (statement.type === 'report') return 0;
  return statement.type === 'ballot' ? statement.ballot.view : statement.proposal.view;
}
