import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from '@jest/globals';
import type { Journal } from '../../context/journal.ts';
import { askedClauses } from '../../model/asked.ts';
import type { RunRecord } from '../../model/record.ts';
import { noteAsked } from './note_asked.ts';

const READER = 900_001;
const path = mkdtempSync(join(tmpdir(), 'gameday-asked-'));
afterEach(() => rmSync(path, { recursive: true, force: true }));

const answered = (operation: string, start: number, more = {}) => ({
  process: 1,
  operation,
  start,
  end: start + 10,
  node: 1,
  ...more,
});
const failed = (kind: string, failure: string, start: number, process = 1) => ({
  timed: 'call',
  process,
  node: 1,
  kind,
  start,
  end: start + 2000,
  failure,
});

/** Returns what node 1 was asked while it was cut off, from 10 s to 20 s. */
async function askedOf(lines: readonly object[], { load = {}, fault = {}, ...rest }: Record<string, object> = {}) {
  mkdirSync(join(path, 'history'), { recursive: true });
  const all = [{ timed: 'write', start: 0, ms: 1, outcome: 'ok' }, ...lines];
  writeFileSync(join(path, 'history/0.ndjson'), all.map((line) => `${JSON.stringify(line)}\n`).join(''));
  const record = {
    scenario: { load: { workload: 'register', sendTo: 'any', durationMs: 30_000, ...load } },
    load: { from: 0, to: 31_000 },
    nodes: [{}, {}],
    faults: [{ name: 'cut', kind: 'partition', node: 1, injectedAt: 10_000, healedAt: 20_000, ...fault }],
    ...rest,
  } as unknown as RunRecord;
  await noteAsked({
    record,
    directory: { path },
    update: (change: object) => Object.assign(record, change),
  } as unknown as Journal);
  return record.faults[0]!.asked?.[0];
}

test('only what the struck node was asked during the fault counts, and an answer after the heal is none', async () => {
  const asked = await askedOf([
    answered('read', 9000),
    answered('read', 11_000),
    answered('transaction', 11_500, { steps: [['read', 'a', []]] }),
    answered('read', 12_000, { node: 0 }),
    failed('write', 'unanswered', 12_000),
    failed('read', 'unsent', 15_000),
    answered('update', 19_000, { end: 20_500 }),
  ]);
  expect(askedClauses([asked!])).toEqual([
    'node 1 answered 2 reads and no write (2 writes got no answer, 1 read found no connection)',
  ]);
  expect(asked!.reading).toEqual({ neededMs: 10_000, coveredMs: 1510 });
});

test("a node that holds its reader's connections was asked, and one whose reader never had one was not", async () => {
  const unsent = [12, 14, 16, 18].map((second) => failed('read', 'unsent', second * 1000, READER));
  const held = await askedOf([failed('read', 'unanswered', 10_000, READER), ...unsent]);
  expect([held!.reading!.coveredMs, (await askedOf(unsent))!.reading!.coveredMs]).toEqual([10_000, 0]);
});

const LEADS_FOR_3_S = [
  {},
  {
    states: [
      { at: 0, state: 'running', role: 'leader' },
      { at: 13_000, state: 'running', role: 'follower' },
    ],
  },
];
/** Node 1 holds the shards a and b, and the load uses a. */
const leading = (shard: string) => ({
  load: { sendTo: 'leader' },
  shards: { nodes: [{}, { held: { a: {}, b: {} } }], used: { a: {} } },
  members: [{}, { states: [{ at: 0, state: 'running', role: 'leader', leads: [shard] }] }],
});
const isolation = (level: string) => ({
  load: { workload: 'list-append' },
  checkers: { claims: { isolation: level } },
});

test.each<[Record<string, object>, number | undefined]>([
  [{ load: { sendTo: 'leader' }, members: LEADS_FOR_3_S }, 3000],
  [{ members: LEADS_FOR_3_S }, 10_000],
  [leading('a'), 10_000],
  [leading('b'), undefined],
  [{ fault: { kind: 'kill' } }, undefined],
  [{ fault: { healedAt: undefined } }, 20_000],
  [{ load: { workload: 'set' } }, undefined],
  [{ load: { mix: { read: 0, write: 1 } } }, undefined],
  [{ load: { mix: { scan: 1 }, readingWays: ['scan'] } }, 10_000],
  [isolation('strict-serializable'), 10_000],
  [isolation('serializable'), undefined],
])('with %j, reads are needed for %s ms', async (given, neededMs) => {
  expect((await askedOf([], given))!.reading?.neededMs).toBe(neededMs);
});

test("a script's failed requests have no kind", async () => {
  const lines = ['refused', 'timeout', 'rejected'].map((outcome) => ({
    timed: 'attempt',
    end: 11_000,
    node: 1,
    outcome,
  }));
  expect(askedClauses([(await askedOf(lines, { load: { workload: undefined } }))!])).toEqual([
    'node 1 answered nothing (1 request got no answer, 1 request found no connection)',
  ]);
});

test('what a node answered while the fault was being injected does not count', async () => {
  const asked = await askedOf([answered('update', 10_100)], { fault: { inForceAt: 10_200 } });
  expect([asked!.writes.answered, asked!.reading!.neededMs]).toEqual([0, 9800]);
});

test('nothing is said of nodes if the driver chooses them', async () => {
  expect(await askedOf([answered('read', 11_000, { node: -1 })])).toBeUndefined();
});

test('no read is needed while the clients are idle', async () => {
  const asked = await askedOf([answered('read', 11_000)], { load: { idle: [{ atMs: 12_000, forMs: 15_000 }] } });
  expect(asked!.reading!.neededMs).toBe(2000);
});
