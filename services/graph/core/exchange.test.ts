import { expect, test } from '@jest/globals';
import { Exchange } from './exchange.ts';
import type { Letter, Message } from './messages.ts';
import { readLetter } from './messages.ts';
import { type Entry, type Operation, seal } from './operation.ts';
import { Replica } from './replica.ts';
import { hashText } from './testing/operations.ts';

function entry(id: string, time: number): Entry {
  return seal(
    {
      element: 'node',
      id,
      life: '',
      time,
      written: 0,
      by: 'n',
      action: 'put',
      type: 't',
      properties: { text: 'x'.repeat(20) },
    },
    hashText,
  );
}

const MEMORY = { prunedUntil: 0, completeUntil: 0 };

class Side {
  readonly name: string;
  readonly replica = new Replica();
  readonly exchange: Exchange;

  constructor(name: string, all: readonly Entry[]) {
    this.name = name;
    for (const each of all) this.replica.apply(each);
    this.exchange = new Exchange(name, this.replica.operations);
  }

  hear(letter: Letter, nowMs: number): readonly Message[] {
    if (letter.kind !== 'operations') return this.exchange.receive(letter, nowMs);
    const hashes = letter.texts.map(hashText);
    for (const text of letter.texts) this.replica.apply({ hash: hashText(text), text, operation: JSON.parse(text) });
    return this.exchange.applied(hashes, nowMs);
  }
}

/** Everything that both say until they are silent. @returns how many characters that took, and rounds */
function talk(sides: readonly [Side, Side], nowMs: number): { characters: number; rounds: number } {
  let letters: Letter[] = sides.map((side) => ({
    from: side.name,
    ...side.exchange.hello(MEMORY),
  }));
  let characters = 0;
  let rounds = 0;
  while (letters.length > 0) {
    rounds += 1;
    letters = letters.flatMap((letter) => {
      const text = JSON.stringify(letter);
      characters += text.length;
      const to = sides.find(({ name }) => name !== letter.from)!;
      return to.hear(readLetter(text)!, nowMs).map((message) => ({ from: to.name, ...message }));
    });
  }
  return { characters, rounds };
}

test.each([
  ['nothing', 0, 0, 0],
  ['the same', 5000, 0, 0],
  ['one lacks one', 9000, 1, 0],
  ['each has something of its own', 1000, 500, 3000],
  ['one has nothing', 0, 4500, 0],
])('%s: both end with everything', (_, common, ofOne, ofOther) => {
  const shared = Array.from({ length: common }, (__, i) => entry(`common ${i}`, i + 1));
  const one = Array.from({ length: ofOne }, (__, i) => entry(`one ${i}`, i + 1));
  const other = Array.from({ length: ofOther }, (__, i) => entry(`other ${i}`, i + 1));
  const sides = [new Side('one', [...shared, ...one]), new Side('other', [...shared, ...other])] as const;
  const { characters } = talk(sides, 0);
  for (const { replica } of sides) expect(replica.operations.size).toBe(common + ofOne + ofOther);
  expect(sides[0].replica.operations.root).toBe(sides[1].replica.operations.root);
  // Sums of one branch and a few hashes, not 9,000 of them.
  if (ofOne === 1) expect(characters).toBeLessThan(30_000);
  talk(sides, 1000);
  for (const { exchange } of sides) {
    expect(exchange.completeMs).toBe(1000);
    expect(exchange.missing(1000)).toEqual({ count: 0, seconds: 0 });
    expect(exchange.peers(1000)).toHaveLength(1);
    expect(exchange.peers(7000)).toEqual([]);
  }
});

test('a peer to which the last operations are still on their way is asked nothing, unless it has something else', () => {
  const all = Array.from({ length: 100 }, (_, i) => entry(`e${i}`, i + 1));
  const behind = all.filter((_, i) => i !== 96 && i !== 98);
  const answerTo = (theirs: readonly Entry[]) => {
    const { exchange } = new Side('one', all);
    const messages = exchange.receive({ from: 'other', ...new Side('other', theirs).exchange.hello(MEMORY) }, 5);
    return [messages.map(({ kind }) => kind), exchange.completeMs];
  };
  expect(answerTo(behind)).toEqual([[], 5]);
  expect(answerTo([...behind, entry('else', 1)])).toEqual([['ask'], null]);
});

test('what others have and nobody sends is missing, and asked for again', () => {
  const sides = [new Side('one', [entry('a', 1)]), new Side('other', [])] as const;
  const [one, other] = sides;
  const round = (nowMs: number): readonly Message[] => {
    const [ask] = other.exchange.receive({ from: 'one', ...one.exchange.hello(MEMORY) }, nowMs);
    const [answer] = one.exchange.receive({ from: 'other', ...(ask as Extract<Message, { kind: 'ask' }>) }, nowMs);
    return other.exchange.receive({ from: 'one', ...(answer as Extract<Message, { kind: 'answer' }>) }, nowMs);
  };
  expect(round(0)).toMatchObject([{ kind: 'want', hashes: [entry('a', 1).hash] }]);
  expect(round(1000)).toEqual([]);
  expect(round(3000)).toMatchObject([{ kind: 'want' }]);
  expect(other.exchange.missing(4000)).toEqual({ count: 1, seconds: 4 });
  expect(other.exchange.completeMs).toBeNull();
});

test.each([
  '',
  '{}',
  '{"kind":"hello"}',
  '{"kind":"want","to":"a","hashes":[1],"from":"b"}',
  '{"kind":"new","from":"a"}',
])('%s is no letter', (text) => expect(readLetter(text)).toBeNull());

// Otherwise two nodes ask each other for the same operation without end.
test('what the other one has and something later has replaced here is asked for once, not again and again', () => {
  const later = seal({ element: 'node', id: 'a', life: '', time: 2, written: 0, by: 'n', action: 'remove' }, hashText);
  const sides = [new Side('one', [entry('a', 1)]), new Side('other', [later])] as const;
  expect(talk(sides, 0).rounds).toBeLessThan(10);
  expect(sides[0].replica.operations.root).toBe(sides[1].replica.operations.root);
});

test('what a node that has died was asked for is asked of the others', () => {
  const all = Array.from({ length: 100 }, (_, i) => entry(`e${i}`, i));
  const joiner = new Side('joiner', []);
  const dead = new Side('dead', all);
  const healthy = new Side('healthy', all);
  for (let nowMs = 0; nowMs < 10_000; nowMs += 500) {
    // The dead one answers for a moment, and never sends anything.
    const peers = nowMs < 500 ? [dead, healthy] : [healthy];
    let letters: Letter[] = peers.map(({ name, exchange }) => ({ from: name, ...exchange.hello(MEMORY) }));
    while (letters.length > 0) {
      letters = letters.flatMap((letter) => {
        const to = letter.from === 'joiner' ? peers.find(({ name }) => 'to' in letter && letter.to === name) : joiner;
        if (to === undefined || (to === dead && letter.kind === 'want')) return [];
        return to.hear(letter, nowMs).map((message) => ({ from: to.name, ...message }));
      });
    }
  }
  expect(joiner.replica.operations.size).toBe(100);
});

test('operations that are too large for one answer come in several', () => {
  const large = Array.from({ length: 300 }, (_, i) =>
    seal({ ...entry(`e${i}`, i).operation, properties: { text: 'x'.repeat(30_000) } } as Operation, hashText),
  );
  const sides = [new Side('one', large), new Side('other', [])] as const;
  talk(sides, 0);
  expect(sides[1].replica.operations.size).toBe(300);
});
