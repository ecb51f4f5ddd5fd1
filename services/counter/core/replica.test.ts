import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { Inbox } from './inbox.ts';
import { KeyTable, type KeyWords } from './key_table.ts';
import { type Change, type Delta, decodeMessage, encodeMessage, type Message } from './messages.ts';
import { Replica } from './replica.ts';
import { decodeSnapshot, encodeSnapshot } from './snapshot.ts';

const key = (number: number, what = 0): KeyWords => [number, number * 7, 1, what];
const change = (added: number, subtracted = 0, name = 'c'): Change => ({
  name,
  added: { high: 0, low: added },
  subtracted: { high: 0, low: subtracted },
});
const delta = (node: number, actor: number, batch: number, rest: Partial<Delta>): Delta => ({
  kind: 'delta',
  node,
  actor,
  batch,
  journal: null,
  changes: [],
  keyed: [],
  ...rest,
});

/** Applies messages one after the other; each result as a word. */
function play(replica: Replica, messages: readonly Message[], from = replica.sequence): string[] {
  return messages.map((message, place) => {
    const bytes = new Uint8Array(encodeMessage(message));
    return replica.apply(from + place + 1, decodeMessage(bytes)).result;
  });
}

const shown = (replica: Replica, name = 'c') => replica.counters.get(name)?.value();

describe('the state that a stream makes', () => {
  test('two nodes that are asked for the same count it once', () => {
    const replica = new Replica();
    const keyed = [{ key: key(1), change: 0, amount: 5 }];
    play(replica, [
      { kind: 'join', node: 0, life: 'a' },
      { kind: 'join', node: 1, life: 'b' },
      delta(0, 1, 1, { changes: [change(5)], keyed }),
    ]);
    const applied = replica.apply(4, delta(1, 2, 1, { changes: [change(5)], keyed }));
    expect(applied).toEqual({ result: 'counted', repeated: new Set([0]) });
    expect(shown(replica)).toBe(5n);
    // Its next totals still include what was taken back.
    replica.apply(5, delta(1, 2, 2, { changes: [change(7)] }));
    expect(shown(replica)).toBe(7n);
  });

  test('an actor that has retired stays in the sum, and says nothing any more', () => {
    const replica = new Replica();
    const results = play(replica, [
      { kind: 'join', node: 0, life: 'a' },
      delta(0, 1, 1, { changes: [change(5, 2)] }),
      { kind: 'retire', node: 0, actor: 1 },
      delta(0, 1, 2, { changes: [change(9, 2)] }),
      { kind: 'retire', node: 0, actor: 1 },
      { kind: 'join', node: 0, life: 'a' },
      delta(0, 1, 3, { changes: [change(9, 2)] }),
      delta(0, 6, 1, { changes: [change(1)] }),
    ]);
    expect(results).toEqual(['counted', 'counted', 'counted', 'refused', 'refused', 'counted', 'refused', 'counted']);
    expect(shown(replica)).toBe(4n);
  });

  test('a delta that comes twice is known, one that was lost is made up for by the next', () => {
    const replica = new Replica();
    play(replica, [{ kind: 'join', node: 0, life: 'a' }, delta(0, 1, 1, { changes: [change(5)] })]);
    expect(play(replica, [delta(0, 1, 1, { changes: [change(5)] })])).toEqual(['known']);
    replica.skip(4);
    play(replica, [delta(0, 1, 3, { changes: [change(11)] })]);
    expect(shown(replica)).toBe(11n);
  });

  test('how much of a journal is counted is remembered, whichever node had it', () => {
    const replica = new Replica();
    play(replica, [
      { kind: 'join', node: 0, life: 'a' },
      delta(0, 1, 1, { journal: { id: 'j', number: 7 } }),
      { kind: 'join', node: 0, life: 'b' },
      delta(0, 3, 1, { journal: { id: 'k', number: 3 } }),
    ]);
    const counted = ['j', 'k', 'l'].map((id) => [1, 3, 4, 7, 8].filter((number) => replica.hasCounted({ id, number })));
    expect(counted).toEqual([[1, 3, 4, 7], [1, 3], []]);
  });

  test('is the same after a snapshot, for whatever came before', async () => {
    const step = fc.record({
      node: fc.nat({ max: 3 }),
      what: fc.constantFrom('join', 'delta', 'delta', 'delta', 'retire'),
      name: fc.constantFrom('a', 'b', 'c/1'),
      amount: fc.integer({ min: 1, max: 2 ** 50 }),
      key: fc.nat({ max: 20 }),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const replica = new Replica(64);
        const totals = new Map<string, number>();
        for (const { node, what, name, amount, key: number } of steps) {
          const member = replica.members.get(node);
          const sequence = replica.sequence + 1;
          if (what === 'join') replica.apply(sequence, { kind: 'join', node, life: `${node}` });
          else if (member?.index === undefined) continue;
          else if (what === 'retire') replica.apply(sequence, { kind: 'retire', node, actor: member.actor });
          else {
            const id = `${member.actor} ${name}`;
            totals.set(id, (totals.get(id) ?? 0) + amount);
            const keyed = [{ key: key(number), change: 0, amount }];
            const changes = [change(totals.get(id)!, 0, name)];
            replica.apply(sequence, delta(node, member.actor, member.batch + 1, { changes, keyed }));
          }
        }
        const again = decodeSnapshot(new Uint8Array(encodeSnapshot(replica)), 64);
        expect(again.hash()).toBe(replica.hash());
        const next: Message = { kind: 'join', node: 9, life: 'new' };
        replica.apply(replica.sequence + 1, next);
        again.apply(again.sequence + 1, next);
        expect(again.hash()).toBe(replica.hash());
        for (const [name, counter] of replica.counters) expect(shown(again, name)).toBe(counter.value());
      }),
      { numRuns: 50 },
    );
  });
});

describe('bytes', () => {
  const message = delta(3, 17, 4, {
    journal: { id: 'j', number: 9 },
    changes: [{ name: 'ü', added: { high: 3, low: 2 ** 53 - 1 }, subtracted: { high: 0, low: 0 } }],
    keyed: [{ key: [1, 2, 3, 2 ** 32 - 1], change: 0, amount: -5 }],
  });
  const bytes = new Uint8Array(encodeMessage(message));

  test('hold what was written', () => expect(decodeMessage(bytes)).toEqual(message));

  test('are refused with any bit changed, cut off, or of a later format', () => {
    for (let bit = 8; bit < bytes.length * 8; bit++) {
      const damaged = bytes.with(bit >> 3, bytes[bit >> 3]! ^ (1 << (bit & 7)));
      expect(() => decodeMessage(damaged)).toThrow('the checksum is wrong');
    }
    for (let length = 0; length < bytes.length; length++)
      expect(() => decodeMessage(bytes.subarray(0, length))).toThrow();
    expect(() => decodeMessage(bytes.with(0, 2))).toThrow(
      'written in format 2, but this node reads 1: upgrade this node',
    );
    const snapshot = new Uint8Array(encodeSnapshot(new Replica()));
    expect(() => decodeSnapshot(snapshot.with(0, 9))).toThrow('written in format 9');
    expect(() => decodeSnapshot(snapshot.with(3, snapshot[3]! ^ 1))).toThrow('the checksum is wrong');
  });
});

test('the table of keys forgets the oldest, whatever the hashes are', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat({ max: 300 }), { maxLength: 400 }), (numbers) => {
      const table = new KeyTable(64);
      const known: number[] = [];
      for (const number of numbers) {
        // Few different slots: long runs of occupied ones.
        const words: KeyWords = [number % 5, number, 0, 0];
        expect(table.look(words)).toBe(known.includes(number) ? 'same' : 'unknown');
        if (known.includes(number)) expect(table.look([number % 5, number, 0, 1])).toBe('other');
        else {
          table.add(words);
          known.push(number);
          if (known.length > 64) known.shift();
        }
      }
      expect([...table.keys()].map(([, number]) => number)).toEqual(known);
      const same = new KeyTable(128);
      for (const number of known) same.add([number % 5, number, 0, 0]);
      expect(same.hash).toBe(table.hash);
    }),
  );
});

test('an inbox hands everything on once and in order', () => {
  const inbox = new Inbox<string>(4);
  const take = (sequence: number) => [...inbox.take(sequence, `m${sequence}`)].map(([, message]) => message);
  expect(take(4)).toEqual([]);
  expect(take(6)).toEqual([]);
  expect(take(8)).toEqual([]);
  expect(inbox.missing).toBe(5);
  expect(take(5)).toEqual(['m5', 'm6']);
  expect(take(5)).toEqual([]);
  expect(take(7)).toEqual(['m7', 'm8']);
  expect(inbox.missing).toBeNull();
});

// Nodes compare their hashes, also nodes of different versions.
test.each([1, 7, 430])('the hash of a state is the same when it is taken after every %d messages', (every) => {
  const replica = new Replica();
  play(replica, [{ kind: 'join', node: 0, life: 'a' }]);
  for (let batch = 1; batch <= 430; batch++) {
    play(replica, [delta(0, 1, batch, { changes: [change(batch, 0, `c${batch % 150}`)] })]);
    if (batch % every === 0) replica.hash();
  }
  expect(replica.hash()).toBe('be1e0a963bd1d7bf');
});
