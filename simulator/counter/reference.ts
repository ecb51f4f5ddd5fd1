import { type NodeNumber, violated } from '../types.ts';

const BASE = 4n;
/** The highest base-4 digit of an amount that a double holds exactly. Many operations of a counter may have it. */
export const TOP_DIGIT = 26;

/** An operation of a client. `new`: no node was asked; `open`: it may have been counted; `acknowledged`: it must have been. */
export interface OperationRecord {
  readonly counter: number;
  /** Null for a read. */
  readonly digit: number | null;
  state: 'new' | 'open' | 'acknowledged';
  /** The node that acknowledged it. */
  by: NodeNumber;
}

/**
 * The reference model that checks counter values. An operation has its own base-4 digit, so a value shows how often
 * each operation was counted.
 */
export class Reference {
  readonly #operations = new Map<number, OperationRecord[]>();
  /** By sequence: the state that all replicas have there. */
  readonly #hashes = new Map<number, string>();
  reads = 0;
  acknowledgements = 0;

  begin(counter: number, digit: number | null): OperationRecord {
    const record: OperationRecord = { counter, digit, state: 'new', by: 0 };
    if (digit !== null) this.#of(counter).push(record);
    return record;
  }

  /** Odd counters go down. */
  amountOf(counter: number, digit: number): number {
    const amount = 4 ** digit;
    return counter % 2 === 0 ? amount : -amount;
  }

  acknowledged(record: OperationRecord, by: NodeNumber): void {
    record.state = 'acknowledged';
    record.by = by;
    this.acknowledgements += 1;
  }

  /** A node shows what it has acknowledged itself; of what others have, it may not know yet. */
  read({ counter }: OperationRecord, node: NodeNumber, value: bigint): void {
    this.reads += 1;
    this.#check(counter, value, `a read at node ${node}`, ({ by }) => by === node);
  }

  /** Everything is at rest: all that was ever acknowledged is there, once. */
  final(counter: number, value: bigint): void {
    this.#check(counter, value, 'the final value', () => true);
  }

  get counters(): Iterable<number> {
    return this.#operations.keys();
  }

  applied(node: NodeNumber, sequence: number, hash: string): void {
    const known = this.#hashes.get(sequence);
    if (known === undefined) this.#hashes.set(sequence, hash);
    else if (known !== hash) violated('equal-states', `at ${sequence} node ${node} has ${hash}, others had ${known}`);
  }

  #of(counter: number): OperationRecord[] {
    const known = this.#operations.get(counter);
    if (known !== undefined) return known;
    const operations: OperationRecord[] = [];
    this.#operations.set(counter, operations);
    return operations;
  }

  #check(counter: number, value: bigint, what: string, isSeen: (operation: OperationRecord) => boolean): void {
    const amount = counter % 2 === 0 ? value : -value;
    const fail = (invariant: string, why: string) => {
      violated(invariant, `${what} of c${counter} is ${value}: ${why}`);
    };
    if (amount < 0n) fail('exactly-once', 'on the wrong side of 0');
    let rest = amount;
    const all = this.#of(counter);
    for (const digit of new Set(all.map((each) => each.digit!))) {
      const operations = all.filter((each) => each.digit === digit);
      const unit = BASE ** BigInt(digit);
      const times = Number(digit === TOP_DIGIT ? amount / unit : (amount / unit) % BASE);
      rest -= BigInt(times) * unit;
      const sent = operations.filter(({ state }) => state !== 'new').length;
      const seen = operations.filter((each) => each.state === 'acknowledged' && isSeen(each)).length;
      if (times > 0 && sent === 0) fail('exactly-once', `operation ${digit} was counted, but no client sent it`);
      if (times > sent) fail('exactly-once', `operation ${digit} was counted ${times} times`);
      if (times < seen) fail('durability', `operation ${digit} was acknowledged, but is missing`);
    }
    if (rest !== 0n) fail('exactly-once', `${rest} of it comes from no operation`);
  }
}
