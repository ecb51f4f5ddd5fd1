import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { PnCounter } from './pn_counter.ts';

/** The amount of an operation: an increment, or a decrement if negative. Includes the extreme safe integers. */
const amount = fc.oneof(
  fc.integer({ min: -1000, max: 1000 }),
  fc.constantFrom(Number.MAX_SAFE_INTEGER, -Number.MAX_SAFE_INTEGER, Number.MAX_SAFE_INTEGER - 1),
);
const operation = fc.record({ actor: fc.nat({ max: 6 }), amount });
const operations = fc.array(operation, { maxLength: 40 });

function add(counter: PnCounter, actor: number, by: number): void {
  if (by >= 0) counter.increment(actor, by);
  else counter.decrement(actor, -by);
}

function stateOf(all: readonly { readonly actor: number; readonly amount: number }[]): PnCounter {
  const counter = new PnCounter();
  for (const { actor, amount } of all) add(counter, actor, amount);
  return counter;
}

function joined(...states: readonly PnCounter[]): PnCounter {
  const result = new PnCounter();
  for (const state of states) result.merge(state);
  return result;
}

const parts = (counter: PnCounter) => counter.partsBeyond();
const isWithin = (one: PnCounter, other: PnCounter) => one.partsBeyond(other).length === 0;

describe('a PN-Counter', () => {
  test('joins are commutative, associative and idempotent', async () => {
    await fc.assert(
      fc.property(operations, operations, operations, (a, b, c) => {
        const x = stateOf(a);
        const y = stateOf(b);
        const z = stateOf(c);
        expect(parts(joined(x, y))).toEqual(parts(joined(y, x)));
        expect(parts(joined(joined(x, y), z))).toEqual(parts(joined(x, joined(y, z))));
        expect(parts(joined(x, x))).toEqual(parts(x));
      }),
    );
  });

  test('a state only grows, by operations and by joins', async () => {
    await fc.assert(
      fc.property(operations, operation, operations, (before, next, others) => {
        const state = stateOf(before);
        const after = joined(state);
        add(after, next.actor, next.amount);
        expect(isWithin(state, after)).toBe(true);
        expect(isWithin(state, joined(state, stateOf(others)))).toBe(true);
      }),
    );
  });

  test('the parts beyond another state are what it lacks, and none of them is redundant', async () => {
    await fc.assert(
      fc.property(operations, operations, (a, b) => {
        const x = stateOf(a);
        const y = stateOf(b);
        const delta = x.partsBeyond(y);
        const made = joined(y);
        for (const part of delta) expect(made.join(part)).toBe(true);
        expect(parts(made)).toEqual(parts(joined(x, y)));
      }),
    );
  });

  test('replicas that write at once, and whose deltas are lost, repeated and reordered, end with the sum of all operations', async () => {
    const step = fc.record({
      replica: fc.nat({ max: 3 }),
      amount,
      to: fc.nat({ max: 3 }),
      fate: fc.constantFrom('arrives', 'lost', 'twice', 'late'),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const replicas = Array.from({ length: 4 }, () => new PnCounter());
        const late: [number, ReturnType<typeof parts>][] = [];
        let sum = 0n;
        for (const { replica, amount, to, fate } of steps) {
          const author = replicas[replica]!;
          add(author, replica, amount);
          sum += BigInt(amount);
          const delta = author.partsBeyond(replicas[to]!);
          if (fate === 'late') late.push([to, delta]);
          for (let times = { arrives: 1, lost: 0, twice: 2, late: 0 }[fate]; times > 0; times--)
            for (const part of delta) replicas[to]!.join(part);
        }
        const all = joined(...replicas);
        for (const [to, delta] of late.reverse()) for (const part of delta) replicas[to]!.join(part);
        for (const replica of replicas) {
          replica.merge(all);
          expect(replica.value()).toBe(sum);
        }
      }),
    );
  });

  test('is exact at the border of what a double can hold, and beyond', () => {
    const counter = new PnCounter();
    const most = Number.MAX_SAFE_INTEGER;
    counter.increment(2, most);
    expect(counter.value()).toBe(2n ** 53n - 1n);
    counter.increment(2, 1);
    expect(counter.value()).toBe(2n ** 53n);
    counter.increment(2, 1);
    expect(counter.value()).toBe(2n ** 53n + 1n);
    for (let i = 0; i < 1000; i++) counter.increment(9, most);
    expect(counter.value()).toBe(1000n * (2n ** 53n - 1n) + 2n ** 53n + 1n);
    counter.fold(9, 0);
    counter.decrement(1, 3);
    expect(counter.value()).toBe(1000n * (2n ** 53n - 1n) + 2n ** 53n - 2n);
    const copy = new PnCounter();
    copy.merge(counter);
    expect(copy.value()).toBe(counter.value());
    for (const wrong of [-1, 0.5, 2 ** 53, Number.NaN])
      expect(() => counter.increment(0, wrong)).toThrow('an amount of');
  });
});
