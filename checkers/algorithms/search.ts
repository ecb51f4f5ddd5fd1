/**
 * Decides the linearizability of one register by search, for keys that `zones.ts` cannot decide.
 *
 * A walk (`walk.ts`) finds an order quickly where there is one. To show that there is none, it has to go back through
 * all that came before the place where it is stuck. So a walk that takes long takes turns with walks through ever
 * longer parts around that place: if a part has no order, the whole has none. Before that, the writes
 * are counted (`supply.ts`).
 */
import type { Columns } from '../history/history.ts';
import { type RowsByKey, rowsOf } from './order.ts';
import { exhaustedAt } from './supply.ts';
import { ANYTHING, between, NOTHING, OPEN, type Transitions, Translator, tightened } from './transitions.ts';
import { Walk } from './walk.ts';

export interface SearchLimits {
  /** The deadline, on the clock of `performance.now()`. */
  readonly deadline: number;
  /** The most steps that the search may take. */
  readonly stepsMax: number;
}

/** Whether an order exists, or the limit that ended the search before it knew. */
export type SearchResult = boolean | 'out of time' | 'out of memory';

const MEMORY_LIMIT_BYTES = 256 * 2 ** 20;
/** The share of the memory that a walk through a part may take. */
const PART_SHARE = 0.25;
const STEPS_PER_DEADLINE_CHECK = 1024;
/**
 * The first turn of a walk has this many steps, plus the next constant for each operation. Each further turn is twice
 * as long.
 */
const TURN_STEPS = 1024;
const TURN_STEPS_PER_OPERATION = 4;
/** In the first pass, a key gets the steps of this many first turns. */
const BRIEF_TURNS = 16;
/** The shortest part has this many operations on each side of the place where the walk is stuck. */
const REACH_MIN = 8;

export class Search {
  /** The time that the last search could not get past, if it found no order. */
  stuckAt = 0;
  readonly translator: Translator;
  readonly #bytesMax: number;
  #deadline = 0;
  #stepsLeft = 0;

  constructor(columns: Columns, bytesMax = MEMORY_LIMIT_BYTES) {
    this.translator = new Translator(columns);
    this.#bytesMax = bytesMax;
  }

  /** Searches the keys. Each is searched briefly at first, so that a hard one does not take the time of all. */
  runEach(keys: Iterable<number>, byKey: RowsByKey, deadline: number): Map<number, SearchResult> {
    const results = new Map<number, SearchResult>();
    for (const key of keys) {
      const rows = rowsOf(byKey, key);
      results.set(key, this.run(rows, 'absent', { deadline, stepsMax: BRIEF_TURNS * firstTurnSteps(rows) }));
    }
    for (const [key, result] of results)
      if (result === 'out of time')
        results.set(key, this.run(rowsOf(byKey, key), 'absent', { deadline, stepsMax: Number.POSITIVE_INFINITY }));
    return results;
  }

  /**
   * Decides whether the operations, which are all of one key, can be ordered.
   * @param before what the register held before them
   */
  run(rows: ArrayLike<number>, before: 'absent' | 'anything', limits: SearchLimits): SearchResult {
    this.#deadline = limits.deadline;
    this.#stepsLeft = limits.stepsMax;
    const translated = this.translator.translate(rows);
    const transitions = before === 'absent' ? tightened(translated) : translated;
    const state = before === 'absent' ? NOTHING : ANYTHING;
    const walk = new Walk(transitions, { state, bytesMax: this.#bytesMax * (1 - PART_SHARE) });
    const parts = { around: Number.NaN, reach: REACH_MIN };
    for (let steps = firstTurnSteps(rows); ; steps *= 2) {
      const result = this.#advance(walk, steps);
      this.stuckAt = walk.stuckAt;
      if (result !== undefined) return result;
      const exhausted = steps === firstTurnSteps(rows) ? exhaustedAt(transitions, state) : undefined;
      if (exhausted !== undefined) {
        this.stuckAt = exhausted;
        return false;
      }
      if (parts.around !== walk.stuckAt) Object.assign(parts, { around: walk.stuckAt, reach: REACH_MIN });
      for (; parts.reach < 4 * rows.length; parts.reach *= 4) {
        const part = this.#advance(this.#walkAround(transitions, state, parts.around, parts.reach), steps);
        if (part === false) return false;
        if (part !== true) break;
      }
    }
  }

  /** Starts a lenient walk through the operations around a time: `reach` ends before it, and as many after it. */
  #walkAround(transitions: Transitions, state: number, time: number, reach: number): Walk {
    const ends = transitions.ends.toSorted();
    const place = ends.indexOf(time);
    const from = ends[place - reach];
    return new Walk(between(transitions, from ?? Number.NEGATIVE_INFINITY, ends[place + reach] ?? OPEN), {
      state: from === undefined ? state : ANYTHING,
      bytesMax: this.#bytesMax * PART_SHARE,
      isLenient: true,
    });
  }

  /** Advances the walk. Returns undefined if it needs more steps and the limits allow them. */
  #advance(walk: Walk, steps: number): SearchResult | undefined {
    for (let left = steps; left > 0; left -= STEPS_PER_DEADLINE_CHECK) {
      const result = walk.advance(STEPS_PER_DEADLINE_CHECK);
      if (result !== undefined) return result;
      this.#stepsLeft -= STEPS_PER_DEADLINE_CHECK;
      if (this.#stepsLeft <= 0 || performance.now() > this.#deadline) return 'out of time';
    }
    return undefined;
  }
}

function firstTurnSteps(rows: ArrayLike<number>): number {
  return TURN_STEPS + TURN_STEPS_PER_OPERATION * rows.length;
}
