import { beforeEach, describe, expect, test } from '@jest/globals';
import { Author, type Operation, type Publication } from './author.ts';
import type { KeyWords } from './key_table.ts';
import { decodeMessage, type Message } from './messages.ts';
import { Replica } from './replica.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot.ts';

let replica: Replica;
let author: Author<Operation>;
let settled: string[];

beforeEach(() => {
  replica = new Replica();
  settled = [];
  author = new Author<Operation>({
    node: 0,
    life: 'a',
    replica,
    settle: ({ amount }, outcome) => settled.push(`${amount} ${outcome}`),
  });
  store(decodeMessage(author.next()!.bytes));
});

/** The stream takes a message, and the node reads it. */
function store(message: Message): number {
  const sequence = replica.sequence + 1;
  author.applied(sequence, message, replica.apply(sequence, message));
  return sequence;
}

const isJoin = (publication: Publication | null) => decodeMessage(publication!.bytes).kind === 'join';

// Otherwise the operations of the delta under way are acknowledged and never counted.
test('a delta that was given up and is stored late is not taken for the one under way', () => {
  store({ kind: 'join', node: 1, life: 'b' });

  const key: KeyWords = [1, 2, 3, 4];
  author.submit({ name: 'c', amount: 5, key });
  const given = author.next()!;
  // Another node was asked for the same, and was faster: the server knows the id.
  const changes = [{ name: 'c', added: { high: 0, low: 5 }, subtracted: { high: 0, low: 0 } }];
  const keyed = [{ key, change: 0, amount: 5 }];
  const sequence = store({ kind: 'delta', node: 1, actor: 2, batch: 1, journal: null, changes, keyed });
  author.answered(given, { kind: 'dropped', sequence });
  expect(author.next()).toBeNull();
  expect(settled).toEqual(['5 repeated']);

  author.submit({ name: 'c', amount: 3 });
  author.next();
  // It had been sent twice, and the other copy arrives once the id is forgotten.
  store(decodeMessage(given.bytes));
  expect(settled).toEqual(['5 repeated']);
  store(decodeMessage(author.next()!.bytes));
  expect(settled).toEqual(['5 repeated', '3 counted']);
  expect(replica.counters.get('c')!.value()).toBe(8n);
});

describe('a server that takes less in one message', () => {
  test('gets deltas that it takes, and all operations', () => {
    for (let i = 1; i <= 1500; i++) author.submit({ name: `${'n'.repeat(100)}${i}`, amount: 1, key: [i, i, i, i] });
    const sizes: number[] = [];
    for (let next = author.next(10_000); next !== null; next = author.next(10_000)) {
      sizes.push(next.bytes.length);
      store(decodeMessage(next.bytes));
    }
    expect(Math.max(...sizes)).toBeLessThanOrEqual(10_000);
    expect(Math.max(...sizes)).toBeGreaterThan(5000);
    expect(settled).toHaveLength(1500);
  });

  test.each(['the delta', 'the join'])(
    'is told to take a join when a larger delta was lost; %s is stored',
    (stored) => {
      for (let i = 0; i < 100; i++) author.submit({ name: `counter ${i}`, amount: 1 });
      const delta = author.next()!;
      author.lost(delta);
      const join = author.next(1000)!;
      expect([isJoin(join), join.after]).toEqual([true, delta.after]);
      // Nobody knows yet whether they count.
      expect(author.withdrawAll()).toEqual([]);
      store(decodeMessage((stored === 'the join' ? join : delta).bytes));
      for (let next = author.next(1000); next !== null; next = author.next(1000)) store(decodeMessage(next.bytes));
      expect(settled).toHaveLength(100);
      expect([...replica.counters.values()].every((counter) => counter.value() === 1n)).toBe(true);
    },
  );
});

test('what a server has rejected can be taken back, unless an earlier copy may still be stored', () => {
  const rejected = { kind: 'rejected', reason: 'full' } as const;
  author.submit({ name: 'c', amount: 1 });
  author.answered(author.next()!, rejected);
  expect(author.withdrawAll()).toEqual([{ name: 'c', amount: 1 }]);
  // Until the server takes a join, nothing else is sent, and not before somebody says so.
  expect(author.next()).toBeNull();
  author.lost();
  store(decodeMessage(author.next()!.bytes));

  author.submit({ name: 'c', amount: 2 });
  const delta = author.next()!;
  author.lost(delta);
  author.answered(author.next()!, rejected);
  expect(author.withdrawAll()).toEqual([]);
  author.lost();
  expect(isJoin(author.next())).toBe(true);
  store(decodeMessage(delta.bytes));
  expect(settled).toEqual(['2 counted']);
  expect(replica.counters.get('c')!.value()).toBe(2n);
});

test('a request with the key of another one is refused, also if the node learns of it from a snapshot', () => {
  author.submit({ name: 'c', amount: 1, key: [7, 7, 7, 1] });
  store(decodeMessage(author.next()!.bytes));
  author.submit({ name: 'c', amount: 2, key: [7, 7, 7, 2] });
  author.submit({ name: 'c', amount: 3, key: [8, 8, 8, 3] });
  replica.apply(replica.sequence + 1, decodeMessage(author.next()!.bytes));
  author.rebase(replica);
  expect(settled).toEqual(['1 counted', '2 reused', '3 counted']);
});

describe('operations from a journal that share a key', () => {
  const keyOf = (amount: number): KeyWords => [7, 7, 7, amount];
  const value = () => (replica.counters.get('c')?.value() ?? 0n) + (author.promised('c') ?? 0n);

  function acknowledge(...amounts: number[]): void {
    for (const [place, amount] of amounts.entries())
      author.submit({ name: 'c', amount, key: keyOf(amount), journal: { id: 'own', number: place + 1 } });
  }

  /** A node of release 0.5.0 publishes 1 and 10 under the one key. */
  function storeOfOlderNode(): void {
    const actor = store({ kind: 'join', node: 1, life: 'b' });
    const changes = [{ name: 'c', added: { high: 0, low: 11 }, subtracted: { high: 0, low: 0 } }];
    const keyed = [1, 10].map((amount) => ({ key: keyOf(amount), change: 0, amount }));
    store({ kind: 'delta', node: 1, actor, batch: 1, journal: { id: 'other', number: 2 }, changes, keyed });
  }

  test('count once each, and are known in the journal, in the stream and in a snapshot', () => {
    const keys = [1, 10, 100].map(keyOf);
    const uses = ['same', 'same', 'other'];
    acknowledge(1, 10, 10, 1);
    expect(keys.map((key) => author.look(key))).toEqual(uses);
    store(decodeMessage(author.next()!.bytes));
    expect(settled).toEqual(['1 counted', '10 counted', '10 repeated', '1 repeated']);
    expect(value()).toBe(11n);
    const restored = decodeSnapshot(encodeSnapshot(replica));
    expect(keys.map((key) => restored.keys.look(key))).toEqual(uses);
    expect(restored.hash()).toBe(replica.hash());
  });

  test('stay in reads when another node is first with the key', () => {
    acknowledge(10);
    storeOfOlderNode();
    expect(value()).toBe(11n);
    author.rebase(replica);
    expect(value()).toBe(11n);
    store(decodeMessage(author.next()!.bytes));
    expect(value()).toBe(11n);
  });

  test('give the state that they gave before, if an older release has published them', () => {
    storeOfOlderNode();
    expect(value()).toBe(1n);
  });
});
