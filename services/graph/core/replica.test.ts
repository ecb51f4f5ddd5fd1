import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { propose } from './author.ts';
import type { Entry, Operation } from './operation.ts';
import { seal, unseal, unsealReceived } from './operation.ts';
import { Replica } from './replica.ts';
import { entries, hashText, resolved } from './testing/operations.ts';

const KINDS = ['node', 'edge'] as const;
const IDS = ['a', 'b', 'c'];

function replicaOf(all: Iterable<Entry>): Replica {
  const replica = new Replica();
  for (const entry of all) replica.apply(entry);
  return replica;
}

describe('what a replica knows', () => {
  test('is what the operations make in their order, in whatever order they came, also twice', async () => {
    await fc.assert(
      fc.property(entries, fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }), (all, draws) => {
        const random = () => draws.next().value as number;
        const shuffled = [...all, ...all.slice(0, 5)]
          .map((entry) => ({ entry, at: random() }))
          .sort((a, b) => a.at - b.at);
        const replica = replicaOf(shuffled.map(({ entry }) => entry));
        for (const kind of KINDS)
          for (const id of IDS) {
            const own = all.filter(({ operation }) => operation.element === kind && operation.id === id);
            const state = replica.get(kind, id);
            const shown = state === null ? null : { ...state, written: undefined, characters: undefined };
            expect(shown).toEqual(resolved(own));
          }
        const straight = replicaOf(all);
        expect(replica.operations.root).toBe(straight.operations.root);
        expect(replica.hash()).toBe(straight.hash());
      }),
      { numRuns: 500 },
    );
  });

  test('is the same when only what another one has kept is heard of', async () => {
    await fc.assert(
      fc.property(entries, entries, (some, others) => {
        const one = replicaOf(some);
        const other = replicaOf(others);
        const both = replicaOf([...some, ...others]);
        for (const entry of [...other.operations.entries()]) one.apply(entry);
        expect(one.operations.root).toBe(both.operations.root);
        expect(one.hash()).toBe(both.hash());
      }),
    );
  });

  test('can be listed by type and ends, page by page, and edges without an end are counted', async () => {
    await fc.assert(
      fc.property(entries, (all) => {
        const replica = replicaOf(all);
        for (const kind of KINDS) {
          const there = IDS.filter((id) => replica.get(kind, id) !== null);
          const listed: string[] = [];
          for (let after: string | undefined; ; after = listed.at(-1)) {
            const page = replica.list(kind, { limit: 1, ...(after === undefined ? {} : { after }) });
            listed.push(...page.elements.map(({ id }) => id));
            if (!page.isCut) break;
          }
          expect(listed).toEqual(there);
          expect(replica.count(kind)).toBe(there.length);
        }
        const edges = replica.list('edge', { limit: 10 }).elements;
        const missing = edges
          .flatMap(({ state }) => [state.from!, state.to!])
          .filter((id) => replica.get('node', id) === null);
        expect(replica.endsMissing).toBe(missing.length);
        for (const from of IDS) {
          const found = replica.list('edge', { limit: 10, type: 't', from }).elements.map(({ id }) => id);
          expect(found).toEqual(edges.filter(({ state }) => state.from === from).map(({ id }) => id));
        }
      }),
    );
  });
});

const put = (id: string, time: number): Operation => ({
  element: 'node',
  id,
  life: '',
  time,
  written: 0,
  by: 'n',
  action: 'put',
  type: 't',
  properties: {},
});

describe('what was removed', () => {
  const remove = (time: number, life = ''): Operation => ({
    element: 'node',
    id: 'a',
    life,
    time,
    written: 0,
    by: 'n',
    action: 'remove',
  });

  test('stays removed when what made it comes late, or was written again by somebody who did not know, until it is forgotten', () => {
    const replica = replicaOf([seal(remove(5), hashText)]);
    for (const time of [3, 9]) expect(replica.apply(seal(put('a', time), hashText)).outcome).toBe('superseded');
    expect(replica.get('node', 'a')).toBeNull();
    expect([replica.prune(4), replica.prunedUntil, replica.operations.size]).toEqual([[], 0, 1]);
    expect(replica.prune(7)).toHaveLength(1);
    // `prunedUntil` is the time of the forgotten removal (5), not the limit passed to `prune` (7).
    expect([replica.prunedUntil, replica.operations.size]).toEqual([5, 0]);
    // The removal arrives again from a node that has not forgotten it yet.
    expect(replica.apply(seal(remove(5), hashText)).outcome).toBe('superseded');
    expect(replica.operations.size).toBe(0);
  });

  test('can be made again by whoever knows of it', () => {
    const removal = seal(remove(2), hashText);
    const again = seal({ ...put('a', 3), life: removal.hash }, hashText);
    const replica = replicaOf([again, removal, seal(put('a', 1), hashText)]);
    expect(replica.get('node', 'a')).toMatchObject({ type: 't' });
    expect(replica.prune(10)).toEqual([removal.hash]);
    expect(replica.get('node', 'a')).toMatchObject({ type: 't' });
    // Somebody who has not forgotten it yet tells of it again.
    expect(replica.apply(removal).outcome).toBe('superseded');
  });

  test('is not taken for news by what was made after it was forgotten', () => {
    const removal = seal(remove(2), hashText);
    const replica = replicaOf([removal]);
    replica.prune(10);
    replica.apply(seal(put('a', 20), hashText));
    replica.apply(removal);
    expect(replica.get('node', 'a')).toMatchObject({ type: 't' });
  });

  test('and made again and again takes no more room with time', () => {
    const replica = new Replica();
    const writing = (clockMs: number) => ({ clockMs, written: 0, by: 'n' });
    const action = { action: 'put', type: 't', properties: {} } as const;
    for (let round = 1; round < 300; round++) {
      for (const next of [action, { action: 'remove' } as const]) {
        const proposal = propose(replica, { element: 'node', id: 'a', action: next }, writing(round), hashText);
        for (const entry of proposal.kind === 'operations' ? proposal.entries : []) replica.apply(entry);
      }
      replica.prune((round - 10) * 1000);
    }
    expect(replica.operations.size).toBeLessThan(15);
  });

  test('is gone in every life that there was', () => {
    const lives = ['one', 'other'].map((life) => seal({ ...put('a', 3), life }, hashText));
    const replica = replicaOf(lives);
    const writing = { clockMs: 1, written: 0, by: 'n' };
    const proposal = propose(replica, { element: 'node', id: 'a', action: { action: 'remove' } }, writing, hashText);
    for (const entry of proposal.kind === 'operations' ? proposal.entries : []) replica.apply(entry);
    expect(replica.get('node', 'a')).toBeNull();
  });
});

test('a change stays when the element was made again by two who did not know of each other', () => {
  const lives = ['one', 'other'].map((life, place) => seal({ ...put('a', 4 + place), life }, hashText));
  const change = seal({ ...put('a', 9), life: 'one', action: 'change', properties: { v: 7 } } as Operation, hashText);
  expect(replicaOf([...lives, change]).get('node', 'a')!.properties).toEqual({ v: 7 });
});

test('a creation that is sent again to a node that has not heard of it takes nothing back, whatever the clocks say', () => {
  const ahead = seal(put('a', 3_600_000_000), hashText);
  const again = seal(put('a', 10), hashText);
  const change = seal({ ...put('a', 20), action: 'change', properties: { value: 2 } } as Operation, hashText);
  expect(replicaOf([again, change, ahead]).get('node', 'a')!.properties).toEqual({ value: 2 });
});

test('properties that come and go do not make an element grow without end', () => {
  const replica = replicaOf([seal(put('a', 1), hashText)]);
  const change = (properties: Record<string, number | null>) =>
    propose(
      replica,
      { element: 'node', id: 'a', action: { action: 'change', properties } },
      { clockMs: 1, written: 0, by: 'n' },
      hashText,
    );
  for (let i = 0; ; i++) {
    const proposal = change({ [`p${i}`]: i % 2 === 0 ? null : 1 });
    if (proposal.kind !== 'operations') {
      expect([i, proposal]).toEqual([256, { kind: 'refused', reason: 'too-large' }]);
      return;
    }
    replica.apply(proposal.entries[0]!);
  }
});

test('ids that mean something to GUN are ids like others', () => {
  const ids = ['#', 'a>b', '~user', '_', '.', 'ä'];
  const replica = replicaOf(ids.map((id, place) => seal(put(id, place + 1), hashText)));
  expect(replica.list('node', { limit: 10 }).elements.map(({ id }) => id)).toEqual(ids.toSorted());
});

test.each([
  'nothing',
  '[]',
  '{}',
  '{"element":"node","id":"a","life":"","time":1,"written":0,"by":"n","action":"explode","properties":{}}',
  '{"element":"node","id":"a","life":"","time":1.5,"written":0,"by":"n","action":"remove"}',
  '{"element":"node","id":"a","life":"","time":9007199254740991,"written":0,"by":"n","action":"remove"}',
  '{"element":"node","id":"a","life":"","time":1,"written":1e300,"by":"n","action":"remove"}',
  '{"element":"edge","id":"a","life":"","time":1,"written":0,"by":"n","action":"put","type":"t","properties":{}}',
  '{"element":"node","id":"a","life":"","time":1,"written":0,"by":"n","action":"put","type":"t","properties":{"x":{"#":"soul"}}}',
])('%s is no operation', (text) => {
  expect(unseal(text, hashText)).toBeNull();
  expect(unsealReceived(text, hashText)).toBeNull();
});

const removal = (fields: string) =>
  `{"element":"node","id":"a","life":"","time":1,"by":"n","action":"remove",${fields}}`;
const DEEP = '['.repeat(20_000) + ']'.repeat(20_000);

test.each([
  ['a time that is an object', '"written":{"toString":1,"valueOf":1}'],
  ['a time that is a deep list', `"written":${DEEP}`],
])('an operation of another node with %s is refused, and throws nothing', (_, fields) => {
  expect(unsealReceived(removal(fields), hashText)).toBeNull();
});

test.each([
  ['a time that is a text', '"written":"0"'],
  ['a deep field', `"written":0,"more":${DEEP}`],
  ['half of a surrogate pair that is not escaped', '"written":0,"more":"\ud800"'],
])('an operation with %s is refused from another node, and opens if it was stored', (_, fields) => {
  expect(unsealReceived(removal(fields), hashText)).toBeNull();
  expect(unseal(removal(fields), hashText)).not.toBeNull();
});

test('another node may send a field that is unknown here, and half of a pair as earlier releases wrote it', () => {
  expect(unsealReceived(removal('"written":0,"more":["\\ud800"]'), hashText)).not.toBeNull();
});
