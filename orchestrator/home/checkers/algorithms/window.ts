/** Shrinks a violation to a minimal set of operations that cannot be ordered, for the report. */

import type { Violation } from '../../../model/checkers.ts';
import { processName } from '../../../model/record.ts';
import { ABSENT, CREATE, DELETE, type History, NONE, OK, operationAt, READ, UNKNOWN } from '../history/history.ts';
import { sortBy } from './order.ts';
import type { Search } from './search.ts';

/** The step limit for the search of one candidate set. A set that needs more counts as one that can be ordered. */
const STEPS_MAX = 200_000;
/** A window that could not be shrunk in time is cut to this many operations, to stay readable. */
const SHOWN_MAX = 40;

type Before = Violation['before'];

export class WindowFinder {
  readonly #history: History;
  readonly #search: Search;
  readonly #deadline: number;

  /** @param deadline on the clock of `performance.now()`; then the smallest window so far is taken */
  constructor(history: History, search: Search, deadline: number) {
    this.#history = history;
    this.#search = search;
    this.#deadline = deadline;
  }

  /**
   * @param all rows of one key, which is not linearizable
   * @param conflict some of them, which may be enough to show it
   */
  find(key: number, all: Int32Array, conflict: readonly number[]): Violation {
    const history = this.#history;
    const shown = this.#cannotBeOrdered(all, conflict) ? Int32Array.from(conflict) : all.slice();
    sortBy(shown, shown.length, history.starts);
    const rows = this.#shrink(all, [...shown]);
    const impossible = this.#impossible(rows);
    const first = Math.max(0, Math.min(impossible - SHOWN_MAX / 2, rows.length - SHOWN_MAX));
    return {
      key: history.keyNames[key]!,
      reason:
        rows.length > SHOWN_MAX
          ? `${rows.length} operations are not possible in any order, of which ${SHOWN_MAX} are shown; the smallest set was not found in time`
          : this.#reason(all, rows, rows[impossible]!),
      window: rows.slice(first, first + SHOWN_MAX).map((row) => operationAt(history, row)),
      impossible: impossible - first,
      before: this.#before(all, rows) ?? 'absent',
    };
  }

  /** Removes operations until each remaining one is needed. Observations go first, since writes explain a violation better. */
  #shrink(all: Int32Array, operations: readonly number[]): number[] {
    const { kinds, outcomes, starts } = this.#history;
    const isObservation = (row: number) => kinds[row] === READ || outcomes[row] === ABSENT;
    let observations = operations.filter(isObservation);
    let writes = operations.filter((row) => !isObservation(row));
    for (let before = Number.POSITIVE_INFINITY; observations.length + writes.length < before; ) {
      before = observations.length + writes.length;
      observations = this.#minimize(all, observations, writes);
      writes = this.#minimize(all, writes, observations);
    }
    return [...observations, ...writes].sort((a, b) => starts[a]! - starts[b]! || a - b);
  }

  /** Leaves ever smaller pieces out of `operations`, beside others that stay: Zeller and Hildebrandt's delta debugging. */
  #minimize(all: Int32Array, operations: readonly number[], others: readonly number[]): number[] {
    let kept = [...operations];
    for (let size = kept.length; size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
      for (let from = 0; from < kept.length && performance.now() < this.#deadline; ) {
        const rest = kept.toSpliced(from, size);
        if (this.#cannotBeOrdered(all, [...rest, ...others])) kept = rest;
        else from += size;
      }
    }
    return kept;
  }

  /** Whether the kept operations alone prove that the key's operations have no order. */
  #cannotBeOrdered(all: Int32Array, kept: ArrayLike<number> & Iterable<number>): boolean {
    if (kept.length === 0) return false;
    const before = this.#before(all, kept);
    if (before === undefined) return false;
    return this.#search.run(kept, before, { deadline: this.#deadline, stepsMax: STEPS_MAX }) === false;
  }

  /**
   * The register's state before the kept operations. Undefined if they prove nothing without the others.
   *
   * Removing the others from a valid order of all operations must leave a valid order. That holds for observations,
   * then for updates that no kept read saw, then for deletes if no kept operation saw absence, then for creates if no
   * kept operation needs presence. An operation that began after all kept ones ended cannot affect them. Any other
   * must have ended before all kept ones began, so that it only set their initial state.
   */
  #before(all: Int32Array, kept: ArrayLike<number> & Iterable<number>): Before | undefined {
    const { kinds, outcomes, values, starts, ends } = this.#history;
    const isKept = new Set(kept);
    const read = new Set<number>();
    let begin = Number.POSITIVE_INFINITY;
    let end = Number.NEGATIVE_INFINITY;
    let seesAbsence = false;
    let needsPresence = false;
    for (const row of isKept) {
      if (starts[row]! < begin) begin = starts[row]!;
      if (outcomes[row] !== UNKNOWN && ends[row]! > end) end = ends[row]!;
      if (outcomes[row] === ABSENT) seesAbsence = true;
      else if (kinds[row] === READ) read.add(values[row]!);
      else if (kinds[row] !== CREATE) needsPresence = true;
    }
    let before: Before = 'absent';
    for (const row of all) {
      if (starts[row]! > end || isKept.has(row) || outcomes[row] === ABSENT || kinds[row] === READ) continue;
      const canGo =
        kinds[row] === DELETE ? !seesAbsence : !read.has(values[row]!) && !(kinds[row] === CREATE && needsPresence);
      if (canGo) continue;
      if (ends[row]! >= begin) return undefined;
      before = 'anything';
    }
    return before;
  }

  /**
   * The index of the operation to blame: the last observation, or else the last write. Without any one operation, the
   * rest has an order.
   */
  #impossible(rows: readonly number[]): number {
    const { kinds, outcomes, starts } = this.#history;
    const weight = (row: number) => {
      if (kinds[row] === READ || outcomes[row] === ABSENT) return 2;
      return outcomes[row] === OK && kinds[row] !== CREATE ? 1 : 0;
    };
    let best = 0;
    for (const [index, row] of rows.entries()) {
      const ahead = weight(row) - weight(rows[best]!);
      if (ahead > 0 || (ahead === 0 && starts[row]! >= starts[rows[best]!]!)) best = index;
    }
    return best;
  }

  #reason(all: Int32Array, rows: readonly number[], impossible: number): string {
    const { kinds, outcomes, values, starts, ends, processes, nodes } = this.#history;
    const by = (row: number) => processName(processes[row]!);
    const said = `${by(impossible)} at node ${nodes[impossible]} ${this.#did(impossible)}`;
    const isRead = kinds[impossible] === READ && outcomes[impossible] === OK;
    const isWrite = (row: number) => kinds[row]! < DELETE && outcomes[row] !== ABSENT;
    const writes = all.filter((row) => isWrite(row) && values[row] === values[impossible]);
    if (isRead && writes.length === 0) return `${said}, which nobody wrote`;
    if (isRead && writes.every((row) => starts[row]! > ends[impossible]!)) return `${said} before its write began`;
    // Name the last operation that ended before the impossible one began.
    const earlier = rows.filter((row) => ends[row]! < starts[impossible]!).sort((a, b) => ends[b]! - ends[a]!);
    const after = earlier.map((row) => ` after ${by(row)} ${this.#did(row)}`).slice(0, 1);
    const these =
      rows.length === 1
        ? 'it is not possible in any order'
        : `these ${rows.length} operations are not possible in any order`;
    return `${said}${after.join('')}: ${these}`;
  }

  #did(row: number): string {
    const { kinds, outcomes, values, valueNames } = this.#history;
    const value = values[row] === NONE ? '' : ` ${JSON.stringify(valueNames[values[row]!])}`;
    if (outcomes[row] === ABSENT) return 'found no entry';
    return kinds[row] === DELETE ? 'deleted the entry' : `${PAST_TENSE[kinds[row]!]}${value}`;
  }
}

/** The verb for each kind of operation, indexed by its number. */
const PAST_TENSE = ['created it as', 'wrote', 'deleted', 'read'];
