/** Shrinks a violation to a minimal set of operations that cannot be ordered, for the report. */

import { type History, operationAt } from '../history/history.ts';
import type { Violation } from '../types/findings.ts';
import { Excerpts } from './excerpts.ts';
import { ascending } from './order.ts';
import type { Search } from './search.ts';
import { findWitnesses, KEEP, type Transitions, tightened } from './transitions.ts';
import { blamedIndex, explainViolation } from './window_words.ts';

/** The step limit for the search of one candidate set. A set that needs more counts as one that can be ordered. */
const STEPS_MAX = 200_000;
/** A longer window is cut to this many operations, to stay readable. */
const SHOWN_MAX = 40;

/** Finds the window of one key. Operations are given by their index in the key's rows. */
export class WindowFinder {
  readonly #history: History;
  readonly #rows: Int32Array;
  readonly #search: Search;
  readonly #deadline: number;
  readonly #transitions: Transitions;
  readonly #excerpts: Excerpts;

  /**
   * @param rows all of one key, which is not linearizable
   * @param deadline on the clock of `performance.now()`; then the smallest window so far is taken
   */
  constructor(history: History, rows: Int32Array, search: Search, deadline: number) {
    this.#history = history;
    this.#rows = rows;
    this.#search = search;
    this.#deadline = deadline;
    this.#transitions = search.translator.translate(rows);
    this.#excerpts = new Excerpts(this.#transitions);
  }

  /** @param conflict some rows that may be enough to show the violation */
  find(conflict: readonly number[]): Violation {
    const history = this.#history;
    const kept = this.#shrink(this.#firstProof(conflict.map((row) => this.#rows.indexOf(row))));
    const rows = kept.map((operation) => this.#rows[operation]!);
    const impossible = blamedIndex(history, rows);
    const first = Math.max(0, Math.min(impossible - SHOWN_MAX / 2, rows.length - SHOWN_MAX));
    return {
      key: history.keyNames[history.keys[this.#rows[0]!]!]!,
      reason:
        rows.length > SHOWN_MAX
          ? `${rows.length} operations are not possible in any order, of which ${SHOWN_MAX} are shown${this.#hasTime ? '' : '; the smallest set was not found in time'}`
          : explainViolation(history, this.#rows, rows, rows[impossible]!),
      window: rows.slice(first, first + SHOWN_MAX).map((row) => operationAt(history, row)),
      ...(rows.length > SHOWN_MAX && { omitted: rows.length - SHOWN_MAX }),
      impossible: impossible - first,
      before: this.#excerpts.of(kept).before,
    };
  }

  /**
   * Finds a first set of operations that cannot be ordered. It tries the conflict, and then ever more operations around
   * the place where a search is stuck.
   */
  #firstProof(conflict: readonly number[]): number[] {
    const known = this.#completed(conflict);
    if (this.#cannotBeOrdered(known)) return known;
    const transitions = tightened(this.#transitions);
    const { ends } = transitions;
    this.#search.run(this.#rows, 'absent', { deadline: this.#deadline, stepsMax: STEPS_MAX + 2 * ends.length });
    const { stuckAt } = this.#search;
    const byEnd = [...ascending(ends)];
    const place = byEnd.findLastIndex((operation) => ends[operation]! <= stuckAt);
    for (let reach = 1; reach < ends.length && this.#hasTime; reach *= 2) {
      const near = byEnd.slice(Math.max(0, place - reach), place + reach);
      const around = this.#completed([...near, ...findWitnesses(transitions, ends[near.at(-1)!]!)]);
      if (this.#cannotBeOrdered(around)) return around;
    }
    return byEnd;
  }

  /** Returns the operations with the writes that they may depend on. */
  #completed(operations: readonly number[]): number[] {
    let kept = [...operations];
    while (this.#hasTime) {
      const { missing } = this.#excerpts.of(kept);
      if (missing.length === 0) break;
      kept = kept.concat(missing);
    }
    return kept;
  }

  /** Removes operations until each remaining one is needed. Observations go first, since writes explain a violation better. */
  #shrink(operations: readonly number[]): number[] {
    const { effects, starts } = this.#transitions;
    const byStart = (a: number, b: number) => starts[a]! - starts[b]! || a - b;
    let observations = operations.filter((operation) => effects[operation] === KEEP).sort(byStart);
    let writes = operations.filter((operation) => effects[operation] !== KEEP).sort(byStart);
    for (let before = Number.POSITIVE_INFINITY; observations.length + writes.length < before;) {
      before = observations.length + writes.length;
      observations = this.#minimize(observations, writes);
      writes = this.#minimize(writes, observations);
    }
    return [...observations, ...writes].sort(byStart);
  }

  /**
   * Removes ever smaller pieces of `operations` while `others` stay, as in Zeller and Hildebrandt's delta debugging.
   */
  #minimize(operations: readonly number[], others: readonly number[]): number[] {
    let kept = [...operations];
    for (let size = kept.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let from = 0; from < kept.length && this.#hasTime;) {
        const rest = kept.toSpliced(from, size);
        if (this.#cannotBeOrdered([...rest, ...others])) kept = rest;
        else from += size;
      }
    }
    return kept;
  }

  /** Whether the kept operations alone prove that the key's operations have no order. */
  #cannotBeOrdered(kept: readonly number[]): boolean {
    if (kept.length === 0) return false;
    const { missing, before } = this.#excerpts.of(kept);
    if (missing.length > 0) return false;
    const rows = kept.map((operation) => this.#rows[operation]!);
    return this.#search.run(rows, before, { deadline: this.#deadline, stepsMax: STEPS_MAX }) === false;
  }

  get #hasTime(): boolean {
    return performance.now() < this.#deadline;
  }
}
