import { Queue } from '../../../kit/queue.ts';
import type { Input, NodeIndex } from '../core/types.ts';

/** Milliseconds for which nodes work before sockets and timers are served. It is longer when those took longer, so that nodes get half of the time. */
const SLICE_MS = 5;
/** For this long the nodes wait while new connections keep coming. */
const ACCEPT_MS = 30;

interface Turn {
  /** Places among the hosted nodes, from 0. */
  readonly to: readonly number[];
  readonly input: Input;
  readonly sinceMs: number;
  readonly onDone: () => void;
}

const TICK: Input = { type: 'tick' };

/**
 * Gives inputs to the nodes of this process, in the order in which they came. Queries of other nodes come last, in turn for each of those nodes, and are
 * dropped when they are too old. It works in slices, so that the process answers its clients and peers under any load.
 */
export class InputScheduler {
  readonly #step: (place: number, input: Input) => void;
  readonly #everybody: readonly number[];
  readonly #queryMsMax: number;
  readonly #now: () => number;
  readonly #own = new Line();
  /** By the node that asks; the next one comes first. */
  readonly #queries = new Map<NodeIndex, Line>();
  #isScheduled = false;
  #scheduledMs = 0;
  #isClosed = false;
  #isAccepting = false;
  #isTickWaiting = false;
  #waitedMs = 0;
  /** Queries that were dropped because they were too old. */
  late = 0;
  /** Called when all nodes that an input was for have had it. */
  onTurn = () => {};

  /**
   * @param step gives one node an input
   * @param queryMsMax milliseconds after which a query is dropped: the node that asked no longer waits for an answer
   * @param now milliseconds of a clock that never steps back
   */
  constructor(
    count: number,
    step: (place: number, input: Input) => void,
    queryMsMax = 1000,
    now = () => performance.now(),
  ) {
    this.#step = step;
    this.#queryMsMax = queryMsMax;
    this.#now = now;
    this.#everybody = Array.from({ length: count }, (_, place) => place);
  }

  /** How long the current input has waited, in milliseconds. Queries do not count. */
  get backlogMs(): number {
    return this.#own.isEmpty ? 0 : this.#waitedMs;
  }

  /** @param to every node unless given @param onDone called when all of them have had it, or when it is dropped */
  deliver(input: Input, to: readonly number[] = this.#everybody, onDone = () => {}): void {
    if (this.#isClosed || to.length === 0) onDone();
    else {
      this.#lineOf(input).push({ to, input, sinceMs: this.#now(), onDone });
      this.#schedule();
    }
  }

  /**
   * Lets time pass at all nodes, but no faster than they work. Otherwise a node whose inputs wait here would conclude that others are silent.
   */
  tick(): void {
    if (this.#isTickWaiting) return;
    this.#isTickWaiting = true;
    this.deliver(TICK);
  }

  /** A client has connected. libuv accepts one connection in each turn of the loop, so with a slice in each, a crowd would wait for seconds. */
  connected(): void {
    this.#isAccepting = true;
  }

  /** Drops all inputs that are left. */
  close(): void {
    this.#isClosed = true;
    this.#own.clear();
    this.#queries.clear();
  }

  #lineOf(input: Input): Line {
    if (input.type !== 'message' || input.message.type !== 'query') return this.#own;
    const line = this.#queries.get(input.from) ?? new Line();
    this.#queries.set(input.from, line);
    return line;
  }

  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#scheduledMs = this.#now();
    setImmediate(() => this.#slice());
  }

  #slice(): void {
    const begunMs = this.#now();
    const isAccepting = this.#isAccepting && begunMs < this.#scheduledMs + ACCEPT_MS;
    this.#isAccepting = false;
    if (isAccepting) {
      setImmediate(() => this.#slice());
      return;
    }
    this.#isScheduled = false;
    const endMs = begunMs + Math.max(SLICE_MS, begunMs - this.#scheduledMs);
    while (this.#now() < endMs && this.#takeOwn(begunMs)) {}
    while (this.#now() < endMs && this.#takeQuery(begunMs)) {}
    if (!this.#own.isEmpty || this.#queries.size > 0) this.#schedule();
  }

  #takeOwn(nowMs: number): boolean {
    const turn = this.#own.first;
    if (turn === undefined) return false;
    this.#waitedMs = Math.max(0, nowMs - turn.sinceMs);
    const place = this.#own.next();
    if (turn.input === TICK && this.#own.first !== turn) this.#isTickWaiting = false;
    this.#step(place, turn.input);
    if (this.#own.first !== turn) this.onTurn();
    return true;
  }

  #takeQuery(nowMs: number): boolean {
    const next = this.#queries.entries().next().value;
    if (next === undefined) return false;
    const [from, line] = next;
    const turn = line.first!;
    const place = line.next();
    if (nowMs - turn.sinceMs > this.#queryMsMax) this.late += 1;
    else this.#step(place, turn.input);
    if (line.first === turn) return true;
    this.#queries.delete(from);
    if (!line.isEmpty) this.#queries.set(from, line);
    this.onTurn();
    return true;
  }
}

/** Inputs in their order. Each is for several nodes, which get it one after the other. */
class Line {
  readonly #turns = new Queue<Turn>();
  /** Position of the next node in the first turn. */
  #node = 0;

  get isEmpty(): boolean {
    return this.#turns.isEmpty;
  }

  get first(): Turn | undefined {
    return this.#turns.first;
  }

  push(turn: Turn): void {
    this.#turns.push(turn);
  }

  /** Takes the next node of the first turn; there has to be one. */
  next(): number {
    const { to, onDone } = this.#turns.first!;
    const place = to[this.#node++]!;
    if (this.#node < to.length) return place;
    onDone();
    this.#node = 0;
    this.#turns.shift();
    return place;
  }

  clear(): void {
    this.#turns.clear();
    this.#node = 0;
  }
}
