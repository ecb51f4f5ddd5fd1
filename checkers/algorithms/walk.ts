/**
 * A depth-first walk through the orders of one register's operations: Wing and Gong, "Testing and Verifying Concurrent
 * Objects" (J. Parallel Distrib. Comput. 17, 1993), with a memory of configurations as in Lowe, "Testing for
 * Linearizability" (Concurrency Computat.: Pract. Exper. 29(4), 2017), which Porcupine uses, too.
 *
 * An operation is *ready* if no remaining one ended before it started. Five things make the walk short without
 * changing its answer:
 *
 * 1. An observation that fits is taken at once. It changes nothing, so an order in which it comes later stays one when
 *    it is moved to the front.
 * 2. A state that a remaining operation needs is not left when nothing can bring it back in time.
 * 3. Of ready operations that do the same, only the one that ends first is tried: the two can change places.
 * 4. Operations of unknown outcome are taken only on a detour to a ready operation that does not fit without them.
 * 5. A dead end is remembered with the shortage of those that caused it, and so holds for many ways of using them.
 */
import { DeadEnds } from './dead_ends.ts';
import { LinkedLists } from './linked_lists.ts';
import { type Detours, joined, NO_SHORTAGE, NOT_YET, OpenOperations, type Shortage } from './open_operations.ts';
import { ascending } from './order.ts';
import { ANYTHING, holds, KEEP, OPEN, type Transitions } from './transitions.ts';
import { zeroedFloat64s, zeroedInt32s } from './zeroed.ts';

export interface WalkOptions {
  /** The state before the first operation. */
  readonly state: number;
  readonly bytesMax: number;
  /** Lets each open operation happen any number of times. Then only the answer `false` is reliable. */
  readonly isLenient?: boolean;
}

/** A configuration on the current path, and the moves that have been tried from it. */
interface Fork {
  readonly depth: number;
  readonly state: number;
  /** The rank of the last operation that was tried. */
  tried: number;
  detours: Detours | undefined;
  shortage: Shortage;
}

/** The words of a configuration: the state, the first operation that is not taken, and the lanes. */
const STATE = 0;
const FIRST = 1;
const LANES = 2;
/** This many lookups of dead ends take about as long as one step. */
const LOOKUPS_PER_STEP = 16;
/** Before the walk leaves a state, it checks this many of the operations that need the state. */
const DEPENDENTS_MAX = 16;

export class Walk {
  /** The operations with an end, numbered in the order of their ends. The number `#count` is the head of the list. */
  readonly #count: number;
  readonly #guards: Int32Array;
  readonly #effects: Int32Array;
  readonly #starts: Float64Array;
  readonly #ends: Float64Array;
  /** Operations that overlap have different lanes. A configuration has a bit for each: is its operation taken? */
  readonly #lanes: Int32Array;
  /** The remaining operations, as a list in the order of their starts. */
  readonly #remaining: LinkedLists;
  readonly #isTaken: Int32Array;
  /**
   * For each state: the remaining operations that need it, ordered by end, and those that produce it, ordered by start.
   */
  readonly #dependents: LinkedLists;
  readonly #sources: LinkedLists;
  readonly #open: OpenOperations;
  readonly #deadEnds: DeadEnds;
  readonly #configuration: Int32Array;
  /** The taken operations, in their order. */
  readonly #path: Int32Array;
  readonly #forks: Fork[] = [];
  #depth = 0;
  #state: number;
  #first = 0;
  #furthest = 0;
  #steps = 0;
  /** The reason why the last move failed. It is undefined if the walk has just advanced. */
  #failure: Shortage | undefined;

  constructor(transitions: Transitions, { state, bytesMax, isLenient = false }: WalkOptions) {
    const byEnd = ascending(transitions.ends);
    let count = byEnd.length;
    while (count > 0 && transitions.ends[byEnd[count - 1]!] === OPEN) count--;
    this.#count = count;
    this.#guards = zeroedInt32s(count);
    this.#effects = zeroedInt32s(count);
    this.#starts = zeroedFloat64s(count + 1);
    this.#ends = zeroedFloat64s(count + 1);
    this.#lanes = zeroedInt32s(count);
    this.#remaining = new LinkedLists(count, 1);
    this.#isTaken = zeroedInt32s(count + 1);
    this.#path = zeroedInt32s(count);
    this.#dependents = new LinkedLists(count, transitions.stateCount);
    this.#sources = new LinkedLists(count, transitions.stateCount);
    this.#open = new OpenOperations(transitions, isLenient);
    this.#state = state;
    this.#copy(transitions, byEnd);
    const width = LANES + Math.ceil(this.#assignLanes() / 32);
    this.#configuration = new Int32Array(width);
    this.#deadEnds = new DeadEnds(width, bytesMax);
  }

  /** Returns the work so far. */
  get steps(): number {
    return this.#steps + this.#deadEnds.lookups / LOOKUPS_PER_STEP;
  }

  /** Returns the end of the first operation that no order has got past. */
  get stuckAt(): number {
    return this.#ends[this.#furthest]!;
  }

  /** Takes at most this many steps. Returns whether an order exists, or undefined if that is not known yet. */
  advance(steps: number): boolean | 'out of memory' | undefined {
    for (const last = this.steps + steps; this.steps < last; this.#steps++) {
      if (this.#failure === undefined && this.#arrive()) return true;
      const fork = this.#forks[this.#forks.length - 1];
      if (fork === undefined) return false;
      while (this.#depth > fork.depth) this.#undo();
      this.#state = fork.state;
      if (this.#moveOn(fork)) continue;
      this.#forks.pop();
      this.#failure = fork.shortage;
      if (!this.#deadEnds.add(this.#current(), fork.shortage)) return 'out of memory';
    }
    return undefined;
  }

  /**
   * Takes the observations that fit, and opens a fork unless this is a dead end. Returns whether every operation is
   * taken.
   */
  #arrive(): boolean {
    const state = this.#state;
    for (let at = this.#remaining.first(0); this.#isReady(at); at = this.#remaining.after(at))
      if (this.#effects[at] === KEEP && holds(this.#guards[at]!, state)) this.#take(at);
    if (this.#first === this.#count) return true;
    if (this.#first > this.#furthest) this.#furthest = this.#first;
    this.#failure = this.#deadEnds.find(this.#current(), this.#open.used);
    if (this.#failure === undefined)
      this.#forks.push({ depth: this.#depth, state, tried: -1, detours: undefined, shortage: NO_SHORTAGE });
    return false;
  }

  /** Makes the fork's next move. Returns false if none is left. */
  #moveOn(fork: Fork): boolean {
    const failure = this.#failure ?? NO_SHORTAGE;
    if (fork.detours === undefined) {
      fork.shortage = joined(fork.shortage, failure);
      const operation = this.#choose(fork);
      if (operation >= 0) {
        this.#apply(operation);
        return true;
      }
      if (this.#open.used.length === 0 || !this.#canLeave(fork, -1)) return false;
      fork.detours = this.#detours(fork.state);
    }
    const { done, value } = fork.detours.next(failure);
    if (done) fork.shortage = joined(fork.shortage, value);
    return !done;
  }

  /** Returns the next ready operation that fits, in the order of their ranks, or -1 if there is none. */
  #choose(fork: Fork): number {
    const { state } = fork;
    for (;;) {
      let best = -1;
      let bestRank = Number.POSITIVE_INFINITY;
      for (let at = this.#remaining.first(0); this.#isReady(at); at = this.#remaining.after(at)) {
        const guard = this.#guards[at]!;
        if (state !== ANYTHING && !holds(guard, state)) continue;
        const rank = this.#rankOf(at);
        if (rank <= fork.tried || rank >= bestRank) continue;
        best = at;
        bestRank = rank;
      }
      fork.tried = bestRank;
      if (best < 0) return best;
      if (this.#canLeave(fork, best)) {
        if (!this.#hasEarlierTwin(best)) return best;
      } else if (this.#guards[best] !== state) return -1;
    }
  }

  /** Ranks operations by their end. A compare-and-set comes before all writes, because it may not fit again later. */
  #rankOf(operation: number): number {
    return operation + (this.#guards[operation]! >= 0 ? 0 : this.#count);
  }

  /** Tries every detour to each ready operation that does not fit the state. */
  *#detours(state: number): Detours {
    const now = this.#ends[this.#first]!;
    const blocked: number[] = [];
    for (let at = this.#remaining.first(0); this.#isReady(at); at = this.#remaining.after(at))
      if (state !== ANYTHING && !holds(this.#guards[at]!, state) && !this.#hasEarlierTwin(at)) blocked.push(at);
    let shortage = NO_SHORTAGE;
    for (const operation of blocked.sort((a, b) => a - b)) {
      const detours = this.#open.detours(state, this.#guards[operation]!, now);
      let step = detours.next(NO_SHORTAGE);
      for (; !step.done; step = detours.next(yield step.value)) {
        this.#failure = NO_SHORTAGE;
        if (step.value === NOT_YET) continue;
        this.#state = step.value;
        this.#apply(operation);
      }
      shortage = joined(shortage, step.value);
    }
    return shortage;
  }

  /**
   * Whether the state can come back in time for the operations that need it, other than the one that leaves it. Each
   * that changes it needs a write of its own. Observations can share the first.
   */
  #canLeave(fork: Fork, leaving: number): boolean {
    const { state } = fork;
    const firstSource = this.#sources.first(state);
    let source = firstSource;
    let dependent = this.#dependents.first(state);
    for (
      let lookups = 0;
      dependent < this.#count && lookups < DEPENDENTS_MAX;
      lookups++, dependent = this.#dependents.after(dependent)
    ) {
      const isObservation = this.#effects[dependent] === KEEP;
      if (dependent === leaving || (isObservation && source !== firstSource)) continue;
      const end = this.#ends[dependent]!;
      if (source >= this.#count || this.#starts[source]! > end) {
        const shortage = this.#open.shortageOf(state, end);
        if (shortage === undefined) return true;
        fork.shortage = joined(fork.shortage, shortage);
        return false;
      }
      if (!isObservation) source = this.#sources.after(source);
    }
    return true;
  }

  #hasEarlierTwin(operation: number): boolean {
    const guard = this.#guards[operation];
    const effect = this.#effects[operation];
    for (let at = this.#remaining.first(0); this.#isReady(at); at = this.#remaining.after(at))
      if (at < operation && this.#guards[at] === guard && this.#effects[at] === effect) return true;
    return false;
  }

  #isReady(operation: number): boolean {
    return this.#starts[operation]! <= this.#ends[this.#first]!;
  }

  #current(): Int32Array {
    this.#configuration[STATE] = this.#state;
    this.#configuration[FIRST] = this.#first;
    return this.#configuration;
  }

  #apply(operation: number): void {
    const effect = this.#effects[operation]!;
    if (effect !== KEEP) this.#state = effect;
    else if (this.#state === ANYTHING) this.#state = this.#guards[operation]!;
    this.#take(operation);
    this.#failure = undefined;
  }

  #take(operation: number): void {
    this.#path[this.#depth++] = operation;
    this.#remaining.remove(operation);
    if (this.#guards[operation]! >= 0) this.#dependents.remove(operation);
    if (this.#effects[operation] !== KEEP) this.#sources.remove(operation);
    this.#isTaken[operation] = 1;
    this.#flipLane(operation);
    while (this.#isTaken[this.#first] === 1) this.#flipLane(this.#first++);
  }

  #undo(): void {
    const operation = this.#path[--this.#depth]!;
    while (this.#first > operation) this.#flipLane(--this.#first);
    this.#flipLane(operation);
    this.#isTaken[operation] = 0;
    this.#remaining.restore(operation);
    if (this.#guards[operation]! >= 0) this.#dependents.restore(operation);
    if (this.#effects[operation] !== KEEP) this.#sources.restore(operation);
  }

  #flipLane(operation: number): void {
    const lane = this.#lanes[operation]!;
    this.#configuration[LANES + (lane >> 5)]! ^= 1 << (lane & 31);
  }

  #copy({ guards, effects, starts, ends }: Transitions, byEnd: Int32Array): void {
    for (let operation = 0; operation < this.#count; operation++) {
      const index = byEnd[operation]!;
      this.#guards[operation] = guards[index]!;
      this.#effects[operation] = effects[index]!;
      this.#starts[operation] = starts[index]!;
      this.#ends[operation] = ends[index]!;
      if (guards[index]! >= 0) this.#dependents.append(guards[index]!, operation);
    }
    // The head of the list is never ready, and no operation is ready once all are taken.
    this.#starts[this.#count] = Number.POSITIVE_INFINITY;
    this.#ends[this.#count] = Number.NEGATIVE_INFINITY;
  }

  /** Links the operations, and gives each a lane. Returns the number of lanes. */
  #assignLanes(): number {
    const byStart = ascending(this.#starts);
    const free: number[] = [];
    let lanes = 0;
    let ended = 0;
    for (let rank = 0; rank < this.#count; rank++) {
      const operation = byStart[rank]!;
      this.#remaining.append(0, operation);
      if (this.#effects[operation] !== KEEP) this.#sources.append(this.#effects[operation]!, operation);
      while (this.#ends[ended]! < this.#starts[operation]!) free.push(this.#lanes[ended++]!);
      this.#lanes[operation] = free.pop() ?? lanes++;
    }
    return lanes;
  }
}
