/** Histories of a database of lists whose transactions interleave step by step. */
import type { Prng } from '../../../basics/prng.ts';
import type { ListStep, Transaction } from '../../types/transactions.ts';

export interface Simulation {
  /**
   * `serial` runs a transaction at its commit. `snapshot` reads from its start, and the first committer wins. `committed`
   * reads the latest commits, and locks a list at an append. `none` appends in place at once. `stale` is `snapshot` from
   * an older state, without any conflict.
   */
  readonly engine: 'serial' | 'snapshot' | 'committed' | 'none' | 'stale';
  readonly transactions: number;
  readonly clients: number;
  /** The lists in use at one time. Each is retired after `appendsMax` appends. */
  readonly keys: number;
  readonly appendsMax: number;
  readonly stepsMax: number;
  /** The share of transactions that abort, and of those whose outcome the client does not learn. */
  readonly aborted: number;
  readonly unknown: number;
}

interface Running {
  readonly start: number;
  /** The time of the state that it reads. */
  readonly snapshot: number;
  readonly steps: ListStep[];
  done: number;
  isDoomed: boolean;
}

interface StoredList {
  elements: number[];
  /** When each element was committed. */
  readonly times: number[];
  lockedBy: Running | null;
}

const STALE_TICKS_MAX = 30;

export function simulate(random: Prng, simulation: Simulation): Transaction[] {
  const database = new Database(random, simulation);
  const running: (Running | undefined)[] = [];
  const history: Transaction[] = [];
  for (let now = 0, begun = 0; history.length < simulation.transactions; now++) {
    const process = random.integer(0, simulation.clients);
    const transaction = running[process];
    if (transaction === undefined) {
      if (begun++ < simulation.transactions) running[process] = database.begin(now);
    } else if (transaction.done < transaction.steps.length) database.step(transaction, now);
    else {
      const hasCommitted = database.end(transaction, now);
      const outcome = random.float() < simulation.unknown ? 'unknown' : hasCommitted ? 'ok' : 'refused';
      const { start, steps } = transaction;
      history.push({ process, outcome, start, end: outcome === 'unknown' ? null : now, steps });
      running[process] = undefined;
    }
  }
  return history;
}

class Database {
  readonly #random: Prng;
  readonly #simulation: Simulation;
  readonly #lists: StoredList[] = [];
  readonly #active: { key: number; appends: number }[];

  constructor(random: Prng, simulation: Simulation) {
    this.#random = random;
    this.#simulation = simulation;
    this.#active = Array.from({ length: simulation.keys }, () => this.#newList());
  }

  begin(now: number): Running {
    const { engine, stepsMax, aborted } = this.#simulation;
    return {
      start: now,
      snapshot: engine === 'stale' ? now - this.#random.integer(0, STALE_TICKS_MAX) : now,
      steps: Array.from({ length: 1 + this.#random.integer(0, stepsMax) }, () => this.#newStep()),
      done: 0,
      isDoomed: this.#random.float() < aborted,
    };
  }

  step(transaction: Running, now: number): void {
    const { engine } = this.#simulation;
    const index = transaction.done++;
    const [kind, key, element] = transaction.steps[index]!;
    const list = this.#lists[key as number]!;
    if (kind === 'read') {
      if (engine !== 'serial') this.#read(transaction, index, engine === 'committed' ? now : transaction.snapshot);
    } else if (engine === 'none') list.elements.push(element as number);
    else if (engine === 'committed') {
      list.lockedBy ??= transaction;
      if (list.lockedBy !== transaction) transaction.isDoomed = true;
    }
  }

  /** Returns whether it has committed. */
  end(transaction: Running, now: number): boolean {
    const { engine } = this.#simulation;
    const { steps, snapshot } = transaction;
    if (engine === 'serial')
      for (const [index, [kind]] of steps.entries()) if (kind === 'read') this.#read(transaction, index, now);
    const appends = steps
      .filter(([kind]) => kind === 'append')
      .map(([, key, element]) => ({ list: this.#lists[key as number]!, element: element as number }));
    const conflicts = engine === 'snapshot' && appends.some(({ list }) => (list.times.at(-1) ?? -1) > snapshot);
    const commits = !transaction.isDoomed && !conflicts;
    for (const { list, element } of appends) {
      if (list.lockedBy === transaction) list.lockedBy = null;
      if (engine === 'none' && !commits) list.elements = list.elements.filter((other) => other !== element);
      if (engine === 'none' || !commits) continue;
      list.elements.push(element);
      list.times.push(now);
    }
    return commits;
  }

  #read({ steps }: Running, index: number, time: number): void {
    const key = steps[index]![1];
    const { elements, times } = this.#lists[key as number]!;
    if (this.#simulation.engine === 'none') {
      steps[index] = ['read', key, [...elements]];
      return;
    }
    const own = steps.slice(0, index).filter((step) => step[0] === 'append' && step[1] === key);
    const committed = elements.slice(0, times.findLastIndex((committedAt) => committedAt <= time) + 1);
    steps[index] = ['read', key, committed.concat(own.map(([, , element]) => element as number))];
  }

  #newStep(): ListStep {
    const slot = this.#random.integer(0, this.#active.length);
    const list = this.#active[slot]!;
    if (this.#random.float() < 0.5) return ['read', list.key, null];
    if (++list.appends === this.#simulation.appendsMax) this.#active[slot] = this.#newList();
    return ['append', list.key, list.appends];
  }

  #newList(): { key: number; appends: number } {
    return { key: this.#lists.push({ elements: [], times: [], lockedBy: null }) - 1, appends: 0 };
  }
}
