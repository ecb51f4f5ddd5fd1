/**
 * Recovers from the reads in which order the appends to each list happened (Elle, section 4), and finds the anomalies
 * that one list shows. Every element has one writer, and every read has to be a prefix of the list's one order.
 */
import { FINAL_READER } from '../history/final_reads.ts';
import type { AnomalyExample, AnomalyType, ListItem } from '../types/transactions.ts';
import type { Cases } from './cases.ts';
import { NONE, type Steps } from './steps.ts';
import type { Words } from './words.ts';

/** The state of one list while its reads are processed. */
interface List {
  readonly appendOf: ReadonlyMap<ListItem, number>;
  /** The appends that reads have shown, in their order. */
  readonly order: number[];
  /** The read that has shown most of `order`. */
  longest: number;
  isOrdered: boolean;
}

export class Versions {
  /** For each key, the appends that were read, in their order; null if the reads contradict each other. */
  readonly orders: (readonly number[] | null)[] = [];
  /** For each append, its index in its key's order; `NONE` if nobody read it. */
  readonly positions: Int32Array;
  /** For each read, the last append that it shows, and how many; `NONE` if no dependency follows from the read. */
  readonly lastSeen: Int32Array;
  readonly lengthSeen: Int32Array;
  /** For each append, the one before and the one after it by the same transaction to the same key. */
  readonly earlierOwn: Int32Array;
  readonly laterOwn: Int32Array;
  /** 1 for each transaction that was acknowledged, or whose outcome is unknown and whose append was read. */
  readonly isCommitted: Uint8Array;
  /** 1 for each acknowledged append that a final read lacks. */
  readonly isLost: Uint8Array;
  /** An append of an element that another append also has. Nothing is concluded from its list. */
  ambiguous = NONE;

  readonly #steps: Steps;
  readonly #cases: Cases;
  readonly #words: Words;
  readonly #allowsDirtyReads: boolean;
  /** For each append, the latest read that showed it. */
  readonly #seenBy: Int32Array;

  /** @param allowsDirtyReads whether a transaction may have aborted although its append was read */
  constructor(steps: Steps, cases: Cases, words: Words, allowsDirtyReads: boolean) {
    this.#steps = steps;
    this.#cases = cases;
    this.#words = words;
    this.#allowsDirtyReads = allowsDirtyReads;
    const column = () => new Int32Array(steps.count).fill(NONE);
    this.positions = column();
    this.lastSeen = column();
    this.lengthSeen = column();
    this.earlierOwn = column();
    this.laterOwn = column();
    this.#seenBy = column();
    this.isLost = new Uint8Array(steps.count);
    this.isCommitted = Uint8Array.from(steps.transactions, ({ outcome }) => (outcome === 'ok' ? 1 : 0));
    for (let key = 0; key < steps.keyCount; key++) this.orders.push(this.#orderOf(steps.ofKey(key)));
  }

  #orderOf(ofKey: Int32Array): readonly number[] | null {
    const steps = this.#steps;
    const appendOf = this.#appendsOf(ofKey);
    if (appendOf === null) return null;
    const list: List = { appendOf, order: [], longest: NONE, isOrdered: true };
    let owner = NONE;
    let own: number[] = [];
    let earlier = { read: NONE, foreign: 0 };
    for (const step of ofKey) {
      if (steps.owners[step] !== owner) {
        owner = steps.owners[step]!;
        own = [];
        earlier = { read: NONE, foreign: 0 };
      }
      if (steps.isAppend(step)) {
        own.push(step);
        continue;
      }
      if (!this.#read(list, step, own)) continue;
      const foreign = steps.list(step).length - own.length;
      const before = earlier.read;
      if (before !== NONE && foreign !== earlier.foreign)
        this.#found('non-repeatable-read', step, () => this.#words.changedBetween(before, step));
      earlier = { read: step, foreign };
    }
    this.#checkOwnOrder(list);
    return list.isOrdered ? list.order : null;
  }

  /** Returns the append of each element, or null if an element has two. An aborted append may be repeated. */
  #appendsOf(ofKey: Int32Array): Map<ListItem, number> | null {
    const steps = this.#steps;
    const appendOf = new Map<ListItem, number>();
    let previous = NONE;
    for (const step of ofKey) {
      if (!steps.isAppend(step)) continue;
      if (previous !== NONE && steps.owners[previous] === steps.owners[step]) {
        this.earlierOwn[step] = previous;
        this.laterOwn[previous] = step;
      }
      previous = step;
      const rival = appendOf.get(steps.element(step));
      if (rival === undefined || steps.transactionOf(rival).outcome === 'refused') {
        appendOf.set(steps.element(step), step);
      } else if (steps.transactionOf(step).outcome !== 'refused') {
        this.ambiguous = step;
        return null;
      }
    }
    return appendOf;
  }

  /**
   * Returns whether the read agrees with its own transaction.
   * @param own what that transaction has appended to the list before
   */
  #read(list: List, read: number, own: readonly number[]): boolean {
    const steps = this.#steps;
    const shown = this.#committedAppends(list, read);
    this.#extendOrder(list, read, shown);
    if (steps.transactionOf(read).process === FINAL_READER) this.#findLost(list, read);

    const reader = steps.owners[read]!;
    const future = shown.find((append) => append > read && steps.owners[append] === reader);
    const endsWithOwn = own.every((append, index) => shown[shown.length - own.length + index] === append);
    if (future !== undefined || !endsWithOwn) {
      this.#found('internal', read, () =>
        future === undefined ? this.#words.withoutOwn(read, own) : this.#words.ownFuture(read, future),
      );
      return false;
    }
    // After the transaction's own append, the read shows nothing that the order of the appends does not.
    if (own.length > 0) return true;
    const last = shown.at(-1) ?? NONE;
    this.lastSeen[read] = last;
    this.lengthSeen[read] = shown.length;
    if (last !== NONE && this.laterOwn[last] !== NONE)
      this.#found('G1b', read, () => this.#words.intermediate(read, last, this.laterOwn[last]!));
    return true;
  }

  /** Returns the appends behind a read's elements, without those that are no part of the list's order. */
  #committedAppends(list: List, read: number): number[] {
    const shown: number[] = [];
    let unwritten: ListItem | undefined;
    let duplicate: ListItem | undefined;
    let aborted = NONE;
    for (const element of this.#steps.list(read)) {
      const append = list.appendOf.get(element);
      if (append === undefined) unwritten ??= element;
      else if (this.#seenBy[append] === read) duplicate ??= element;
      else {
        this.#seenBy[append] = read;
        if (this.#commits(this.#steps.owners[append]!)) shown.push(append);
        else if (this.#steps.transactionOf(append).outcome === 'refused') aborted = append;
      }
    }
    if (unwritten !== undefined) this.#found('unwritten-element', read, () => this.#words.unwritten(read, unwritten));
    if (aborted !== NONE) this.#found('G1a', this.#ofClient(read, aborted), () => this.#words.aborted(read, aborted));
    if (duplicate !== undefined) {
      const witness = this.#ofClient(read, list.appendOf.get(duplicate)!);
      this.#found('duplicate-elements', witness, () => this.#words.duplicate(read, duplicate));
      list.isOrdered = false;
    }
    return shown;
  }

  /** Whether a transaction has committed, given that one of its appends was read. */
  #commits(writer: number): boolean {
    if (this.isCommitted[writer] === 1) return true;
    if (this.#allowsDirtyReads || this.#steps.transactions[writer]!.outcome === 'refused') return false;
    this.isCommitted[writer] = 1;
    return true;
  }

  #extendOrder(list: List, read: number, shown: readonly number[]): void {
    const { order, longest } = list;
    if (!list.isOrdered) return;
    for (let position = 0; position < shown.length; position++) {
      const append = shown[position]!;
      if (position === order.length) {
        order.push(append);
        this.positions[append] = position;
        list.longest = read;
      } else if (order[position] !== append) {
        list.isOrdered = false;
        this.#found('incompatible-order', this.#ofClient(read, order[position]!), () =>
          this.#words.incompatible(longest, read),
        );
        return;
      }
    }
  }

  /**
   * Checks that a transaction's appends to one list appear in the order in which it made them, and that none is
   * skipped.
   */
  #checkOwnOrder(list: List): void {
    if (!list.isOrdered) return;
    const early = list.order.find((append, position) => {
      const earlier = this.earlierOwn[append]!;
      return earlier !== NONE && (this.positions[earlier] === NONE || this.positions[earlier]! > position);
    });
    if (early === undefined) return;
    list.isOrdered = false;
    const { longest } = list;
    this.#found('incompatible-order', this.#ofClient(longest, early), () =>
      this.#words.outOfTurn(longest, this.earlierOwn[early]!, early),
    );
  }

  #findLost(list: List, finalRead: number): void {
    const { start } = this.#steps.transactionOf(finalRead);
    for (const append of list.appendOf.values()) {
      const { outcome, end } = this.#steps.transactionOf(append);
      if (outcome !== 'ok' || end === null || end >= start) continue;
      if (this.#seenBy[append] === finalRead || this.isLost[append] === 1) continue;
      this.isLost[append] = 1;
      this.#found('lost-append', append, () => this.#words.lost(append, finalRead));
    }
  }

  /** Returns the step that dates a case. A final read says nothing about the time, so the append stands for it. */
  #ofClient(read: number, append: number): number {
    return this.#steps.transactionOf(read).process === FINAL_READER ? append : read;
  }

  #found(type: AnomalyType, step: number, describe: () => AnomalyExample): void {
    this.#cases.add(type, this.#steps.owners[step]!, describe);
  }
}
