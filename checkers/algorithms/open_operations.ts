/**
 * Keeps the writes of unknown outcome, which a search uses where it needs them. They never end, so an order can delay
 * each until the operation right after it needs it, and those of one kind (the same guard and effect) are
 * interchangeable once they have started. Only the number that were used of each kind matters.
 */
import { holds, KEEP, OPEN, type Transitions } from './transitions.ts';

/**
 * The reason why a search failed, as pairs of a kind and a count. It fails again whenever at least that many of each of
 * these kinds are used up, however many of the others are left.
 */
export type Shortage = readonly number[];
export const NO_SHORTAGE: Shortage = [];

/** What {@link Detours} yield while they have nothing to try yet, so that the search can watch its limits. */
export const NOT_YET = -1;

/** Yields a state that was reached, is told why the search failed from there, and returns why all detours failed. */
export type Detours = Generator<number, Shortage, Shortage>;

interface Kind {
  readonly number: number;
  readonly guard: number;
  readonly effect: number;
  /** The starts of the operations of this kind, in ascending order. */
  readonly starts: number[];
}

/** Open operations that follow each other. */
type Path = readonly Kind[];

/** The search for paths from one state at one time. */
interface Query {
  readonly from: number;
  readonly now: number;
  shortage: Shortage;
}

export class OpenOperations {
  /** By kind: how many are used. */
  readonly used: number[] = [];
  readonly #isEndless: boolean;
  readonly #byEffect = new Map<number, Kind[]>();
  readonly #byGuard = new Map<number, Kind[]>();
  /** The kinds that need no particular state. */
  readonly #unguarded: Kind[] = [];

  /** @param isEndless whether each may happen any number of times, which allows more orders than there are */
  constructor({ guards, effects, starts, ends, stateCount }: Transitions, isEndless: boolean) {
    this.#isEndless = isEndless;
    const kinds = new Map<number, Kind>();
    for (let index = 0; index < ends.length; index++) {
      if (ends[index] !== OPEN || effects[index] === KEEP) continue;
      const name = guards[index]! * stateCount + effects[index]!;
      if (!kinds.has(name)) kinds.set(name, this.#newKind(guards[index]!, effects[index]!));
      kinds.get(name)!.starts.push(starts[index]!);
    }
    for (const kind of kinds.values()) kind.starts.sort((a, b) => a - b);
  }

  /**
   * Returns undefined if an operation that has started by `now` can produce the state, and otherwise the shortage that
   * prevents it.
   */
  shortageOf(state: number, now: number): Shortage | undefined {
    if (!this.#byEffect.has(state)) return NO_SHORTAGE;
    const query: Query = { from: state, now, shortage: NO_SHORTAGE };
    return this.#leadingTo(query, state).length > 0 ? undefined : query.shortage;
  }

  /**
   * Yields each way to make a guard hold that does not hold in the state `from`, using operations that have started by
   * `now`.
   */
  *detours(from: number, guard: number, now: number): Detours {
    const query: Query = { from, now, shortage: NO_SHORTAGE };
    if (guard >= 0) {
      const shortest = this.#shortest(query, guard);
      if (shortest === undefined) return query.shortage;
      const shortage = yield* this.#follow(shortest);
      // A compare-and-set that leads straight there is the best path: any other can stand in for it later.
      const isBest = shortest.length === 1 && shortest[0]!.guard === from;
      if (isBest || !shortest.some(({ number }) => countIn(shortage, number) > 0)) return without(shortage, shortest);
    }
    for (const path of this.#paths(query, guard, [], [guard])) {
      if (path === undefined) yield NOT_YET;
      else {
        const shortage = yield* this.#follow(path);
        query.shortage = joined(query.shortage, without(shortage, path));
      }
    }
    return query.shortage;
  }

  *#follow(path: Path): Detours {
    const count = this.#isEndless ? 0 : 1;
    for (const { number } of path) this.used[number]! += count;
    const shortage = yield path.at(-1)!.effect;
    for (const { number } of path) this.used[number]! -= count;
    return shortage;
  }

  /** Searches backwards from the guard, breadth first. */
  #shortest(query: Query, goal: number): Path | undefined {
    const rests = new Map<number, Path>([[goal, []]]);
    for (const [guard, rest] of rests) {
      const kinds = this.#leadingTo(query, guard);
      const first =
        kinds.find((kind) => kind.guard === query.from) ?? kinds.find((kind) => holds(kind.guard, query.from));
      if (first !== undefined) return [first, ...rest];
      for (const kind of kinds) if (!rests.has(kind.guard)) rests.set(kind.guard, [kind, ...rest]);
    }
    return undefined;
  }

  /**
   * Yields every path without a needless part that makes `guard` hold and continues with `rest`. Between paths it
   * yields undefined, so that the caller can watch its limits.
   */
  *#paths(query: Query, guard: number, rest: Path, met: readonly number[]): Generator<Path | undefined> {
    const kinds = this.#leadingTo(query, guard);
    for (const kind of kinds) if (holds(kind.guard, query.from)) yield [kind, ...rest];
    for (const kind of kinds) {
      if (holds(kind.guard, query.from) || met.includes(kind.guard)) continue;
      yield undefined;
      yield* this.#paths(query, kind.guard, [kind, ...rest], [...met, kind.guard]);
    }
  }

  /**
   * Returns the available kinds after which the guard holds. Kinds that are used up are added to the query's shortage.
   */
  #leadingTo(query: Query, guard: number): Kind[] {
    const { from, now } = query;
    const kinds =
      guard >= 0
        ? (this.#byEffect.get(guard) ?? [])
        : [...(this.#byGuard.get(from) ?? []), ...this.#unguarded].filter(
            (kind) => holds(kind.guard, from) && kind.effect !== from,
          );
    return kinds.filter(({ number, starts }) => {
      const used = this.used[number]!;
      if (used < starts.length && starts[used]! <= now) return true;
      if (used > 0) query.shortage = joined(query.shortage, [number, used]);
      return false;
    });
  }

  #newKind(guard: number, effect: number): Kind {
    const kind: Kind = { number: this.used.push(0) - 1, guard, effect, starts: [] };
    listFor(this.#byEffect, effect).push(kind);
    (guard >= 0 ? listFor(this.#byGuard, guard) : this.#unguarded).push(kind);
    return kind;
  }
}

function listFor(lists: Map<number, Kind[]>, state: number): Kind[] {
  return lists.get(state) ?? lists.set(state, []).get(state)!;
}

function countIn(shortage: Shortage, kind: number): number {
  for (let at = 0; at < shortage.length; at += 2) if (shortage[at] === kind) return shortage[at + 1]!;
  return 0;
}

/** Returns the shortage under which both failures happen. */
export function joined(one: Shortage, other: Shortage): Shortage {
  if (one.length === 0) return other;
  let both: number[] | undefined;
  for (let from = 0; from < other.length; from += 2) {
    let at = 0;
    while (at < one.length && one[at] !== other[from]) at += 2;
    if (at < one.length && one[at + 1]! >= other[from + 1]!) continue;
    both ??= [...one];
    if (at < one.length) both[at + 1] = other[from + 1]!;
    else both.push(other[from]!, other[from + 1]!);
  }
  return both ?? one;
}

/** Returns the shortage as it is before the path is taken. */
function without(shortage: Shortage, path: Path): Shortage {
  const before: number[] = [];
  for (let at = 0; at < shortage.length; at += 2) {
    const count = shortage[at + 1]! - (path.some(({ number }) => number === shortage[at]) ? 1 : 0);
    if (count > 0) before.push(shortage[at]!, count);
  }
  return before;
}
